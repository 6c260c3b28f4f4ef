using System.Numerics;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Views;

/// <summary>
/// A player of the far tier, who is heard of about once a second. Waiting for the next state would show it metres behind, so its walk is
/// extrapolated instead (dead reckoning).
/// </summary>
internal sealed class FarTrail
{
    /// <summary>After so many ticks without a state the player stops. It is longer than the server's longest round.</summary>
    private const double BeyondTicksMax = 150;

    /// <summary>Over a shorter time, the 5 cm steps of positions would distort the velocity.</summary>
    private const double VelocityTicksMin = 20;

    private AvatarView _standing;
    private WorldPosition _place;
    private Vector3 _velocity;
    private (WorldPosition Place, double Time) _earlier;
    private bool _hasLeapt;

    /// <summary>Of its newest state, on the clock's line.</summary>
    public double Time { get; private set; }

    /// <param name="place">Where the player was last heard of.</param>
    /// <param name="time">When that was.</param>
    /// <param name="velocity">Metres a tick.</param>
    public void Begin(WorldPosition place, double time, Vector3 velocity)
    {
        _earlier = (place, time);
        _place = place;
        Time = time;
        _velocity = velocity;
        _hasLeapt = false;
    }

    public void Add(in AvatarState avatar, double time)
    {
        // One leap is a teleport, and two in a row are a flight.
        var leaps = (avatar.Place.RelativeTo(_place) - Walked(time)).Length() > AvatarBlend.MetresMax;
        if (leaps || time - _earlier.Time >= VelocityTicksMin)
        {
            var ticks = (float)Math.Max(time - _earlier.Time, VelocityTicksMin);
            _velocity = leaps && !_hasLeapt ? Vector3.Zero : avatar.Place.RelativeTo(_earlier.Place) / ticks;
            _earlier = (avatar.Place, time);
            _hasLeapt = leaps;
        }

        _place = avatar.Place;
        Time = time;
        _standing = AvatarView.Of(avatar.Id, new Placement(Vector3.Zero, Upright.Facing(avatar.Place, avatar.Yaw)), avatar.Pose);
    }

    public AvatarView Show(double moment, WorldPosition origin) => _standing.MovedBy(_place.RelativeTo(origin) + Walked(moment));

    private Vector3 Walked(double time) => _velocity * (float)Math.Min(time - Time, BeyondTicksMax);
}
