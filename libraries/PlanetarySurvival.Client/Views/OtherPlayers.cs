using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Client.Views;

/// <summary>The players around, each in the exact or the far tier. One that changes tiers is blended from how it was shown.</summary>
internal sealed class OtherPlayers
{
    private const int Parts = 4;

    /// <summary>A far player who was not heard of for three of the server's longest rounds was a former server's.</summary>
    private const double FarTicksMax = 405;

    private readonly Dictionary<PlayerId, Other> _others = [];
    private readonly HashSet<PlayerId> _kept = [];

    // What is no longer needed is used again, so that a warm client allocates nothing.
    private readonly Stack<Other> _spares = new();
    private readonly Stack<Trail> _spareTrails = new();

    private readonly List<AvatarView> _exact = new(16);
    private readonly List<AvatarView> _far = [];
    private WorldPosition _origin;
    private double _moment;
    private double _farHeardAt = double.NegativeInfinity;

    /// <summary>As they were placed last.</summary>
    public ReadOnlySpan<AvatarView> Exact => CollectionsMarshal.AsSpan(_exact);

    /// <summary>As they were placed last.</summary>
    public ReadOnlySpan<AvatarView> Far => CollectionsMarshal.AsSpan(_far);

    /// <summary>Null unless the player is in the exact tier.</summary>
    public Trail? TrailOf(PlayerId player) => _others.GetValueOrDefault(player)?.Trail;

    public void Hear(in AvatarState avatar, double time)
    {
        var other = Find(avatar.Id, out var isNew);
        if (other.Trail is null)
        {
            if (!isNew && time < other.Far.Time)
                return;

            other.Trail = _spareTrails.TryPop(out var spare) ? spare : new Trail(Parts);
            other.ExactFrom = isNew ? double.NegativeInfinity : time;
        }

        if (avatar.IsAfterTeleport)
        {
            other.Trail.Clear();
            other.ExactFrom = double.NegativeInfinity;
        }

        Span<Placement> parts =
        [
            new Placement(Vector3.Zero, Upright.Facing(avatar.Place, avatar.Yaw)), Placement.From(avatar.Pose.Head),
            Placement.From(avatar.Pose.Left), Placement.From(avatar.Pose.Right),
        ];
        other.Trail.PlaceBehindMax = avatar.IsGhost ? Trail.GhostTicks : 1;
        other.Trail.Add(time, avatar.Place, parts, avatar.Pose.Fingers);
    }

    public void HearFar(in AvatarState avatar, double time, Obstacles? obstacles)
    {
        _farHeardAt = time;
        var other = Find(avatar.Id, out var isNew);
        if (isNew)
        {
            other.Far.Begin(avatar.Place, time, Vector3.Zero);
        }
        else if (time <= (other.Trail?.Newest.Time ?? other.Far.Time))
        {
            return;
        }
        else if (other.Trail is { Newest: var newest })
        {
            other.Far.Begin(newest.Place, newest.Time, newest.Velocity);
            other.HasChangedTier = true;
            DropTrail(other);
        }

        // The course fades the change of place itself.
        var before = other.Far.Standing;
        other.Far.Add(avatar, time, _moment, obstacles);
        if (!other.HasChangedTier)
            other.Blend.Begin(before, other.Far.Standing);
    }

    /// <summary>A player has left one of the tiers. It stays if it is in the other.</summary>
    public void Forget(PlayerId player, bool isFar)
    {
        if (!_others.TryGetValue(player, out var other) || (other.Trail is null) != isFar)
            return;

        _others.Remove(player);
        DropTrail(other);
        _spares.Push(other);
    }

    /// <summary>Forgets whom only former servers have shown.</summary>
    /// <param name="exact">The acting server's exact tier.</param>
    public void KeepOnly(ReadOnlySpan<AvatarState> exact)
    {
        foreach (ref readonly var avatar in exact)
            _kept.Add(avatar.Id);

        // The acting server may have a player in its far tier, and not have come to it yet.
        var patience = _moment - _farHeardAt < FarTicksMax ? FarTicksMax : double.NegativeInfinity;
        foreach (var (player, other) in _others)
        {
            if (!_kept.Contains(player) && _moment - (other.Trail?.Newest.Time ?? other.Far.Time) > patience)
                Forget(player, isFar: other.Trail is null);
        }

        _kept.Clear();
    }

    public void Place(double moment, double passed, WorldPosition origin, Obstacles? obstacles)
    {
        _exact.Clear();
        _far.Clear();
        var left = AvatarBlend.ShareLeft(passed);
        foreach (var (player, other) in _others)
        {
            var trail = moment >= other.ExactFrom ? other.Trail : null;
            var view = trail is null ? other.Far.Show(moment, origin, obstacles) : Show(player, trail, moment, passed, origin);
            if (other.HasChangedTier || other.IsShownExactly != (trail is not null))
            {
                other.Blend = default;
                if (other.Shown?.MovedBy(_origin.RelativeTo(origin)) is { } shown && CanWalk(shown, view, origin, obstacles))
                    other.Blend.Begin(shown, view);
            }

            other.HasChangedTier = false;
            other.IsShownExactly = trail is not null;
            other.Shown = view = other.Blend.Apply(view, left);
            (trail is null ? _far : _exact).Add(view);
        }

        _origin = origin;
        _moment = moment;
    }

    private static AvatarView Show(PlayerId player, Trail trail, double moment, double passed, WorldPosition origin)
    {
        Span<Placement> parts = stackalloc Placement[Parts];
        trail.Show(moment, passed, origin, parts, out var fingers);
        var body = parts[0];
        return new AvatarView(player, body, body.Of(parts[1]), body.Of(parts[2]), body.Of(parts[3]), fingers);
    }

    private static bool CanWalk(in AvatarView from, in AvatarView to, WorldPosition origin, Obstacles? obstacles) => FarCourse.Leads(
        DoubleVector.From(origin) + DoubleVector.From(from.Body.Position), DoubleVector.From(origin) + DoubleVector.From(to.Body.Position),
        obstacles);

    private Other Find(PlayerId player, out bool isNew)
    {
        isNew = !_others.TryGetValue(player, out var other);
        if (other is not null)
            return other;

        other = _spares.TryPop(out var spare) ? spare : new Other();
        other.Shown = null;
        other.HasChangedTier = true;
        return _others[player] = other;
    }

    private void DropTrail(Other other)
    {
        if (other.Trail is not { } trail)
            return;

        trail.Clear();
        _spareTrails.Push(trail);
        other.Trail = null;
    }

    private sealed class Other
    {
        public readonly FarTrail Far = new();

        /// <summary>Null in the far tier.</summary>
        public Trail? Trail;

        /// <summary>The time of its first exact state. It stays on its far course until then, as the server expects.</summary>
        public double ExactFrom;

        public bool IsShownExactly;

        public AvatarBlend Blend;

        /// <summary>In the last frame; null before its first.</summary>
        public AvatarView? Shown;

        /// <summary>Since the last frame.</summary>
        public bool HasChangedTier;
    }
}
