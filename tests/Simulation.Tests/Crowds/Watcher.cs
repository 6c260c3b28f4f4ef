using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

/// <summary>
/// Shows a <see cref="Walker"/>'s snapshots with the SDK's interpolation, and compares the picture with the servers' truth.
/// </summary>
internal sealed class Watcher(CrowdRig rig, PlayerId id)
{
    private const int NearestCount = 5;

    private readonly Surroundings _surroundings = Over(rig.Servers[0].Terrain.Field);
    private readonly PlaybackClock _clock = new();
    private readonly HashSet<PlayerId> _heard = [];
    private Dictionary<PlayerId, Vector3> _feet = [];
    private WorldPosition? _origin;
    private uint _followedTick;

    /// <summary>Null while it does not measure.</summary>
    public Picture? Picture { get; set; }

    /// <summary>Of both tiers.</summary>
    public AvatarView[] Avatars => [.. _surroundings.Avatars, .. _surroundings.FarAvatars];

    public ReadOnlySpan<BodyView> Bodies => _surroundings.Bodies;

    public void Follow()
    {
        _clock.Restart();
        _followedTick = rig.Tick;
    }

    public void Hear(SeenWorld world, uint snapshotTick, uint tick)
    {
        var time = _clock.Arrived(snapshotTick, tick);
        foreach (ref readonly var avatar in world.AvatarsMoved)
            _heard.Add(avatar.Id);
        _surroundings.Hear(world, time);

        // GameClient does this about as often.
        if (tick % 64 == 0 && tick - _followedTick > 2 * ProtocolLimits.TickRate)
            _surroundings.KeepOnly(world.Avatars, world.Bodies);
    }

    public void Frame(uint tick, WorldPosition place)
    {
        _clock.Advance(tick);
        _surroundings.Place(_clock.Shown, passed: 1, _origin ??= place);
        if (Picture is { } picture)
            Measure(picture, place, _origin.Value, tick);
        _heard.Clear();
    }

    private static Surroundings Over(VoxelField terrain)
    {
        var surroundings = new Surroundings(new KnownComponents(null));
        surroundings.Obstacles = new(terrain, surroundings.Structures);
        return surroundings;
    }

    private void Measure(Picture picture, WorldPosition place, WorldPosition origin, uint tick)
    {
        var shown = Avatars.ToDictionary(avatar => avatar.Id);
        var feet = shown.ToDictionary(avatar => avatar.Key, avatar => avatar.Value.Body.Position);
        picture.Frames++;
        picture.Shown += shown.Count;
        picture.Vanished += _feet.Keys.Count(other => !feet.ContainsKey(other));
        foreach (var (other, before) in _feet)
            picture.StepMetresMax = Math.Max(picture.StepMetresMax, Vector3.Distance(feet.GetValueOrDefault(other, before), before));
        _feet = feet;

        var others = rig.Walkers.Where(other => other.Id != id);
        foreach (var near in others.OrderBy(other => other.Place.DistanceMetres(place)).Take(NearestCount))
        {
            picture.NearUpdates += _heard.Contains(near.Id) ? (double)ProtocolLimits.TickRate / NearestCount : 0;
            picture.NearErrors.Add(ErrorOf(near.Id));
        }

        picture.Errors.AddRange(shown.Keys.Skip((int)(tick * 16 % Math.Max(shown.Count, 1))).Take(16).Select(ErrorOf));

        float ErrorOf(PlayerId other)
        {
            if (!shown.TryGetValue(other, out var avatar) || rig.Find(other) is not { } truth)
                return float.PositiveInfinity;

            var body = new Placement(truth.Place.RelativeTo(origin), Upright.Facing(truth.Place, truth.Yaw));
            return Vector3.Distance(avatar.Head.Position, AvatarView.Of(other, body, truth.Pose).Head.Position);
        }
    }
}

/// <summary>What watchers have seen, summed over their frames.</summary>
internal sealed class Picture
{
    public long Frames { get; set; }

    public long Shown { get; set; }

    /// <summary>Times that a player was shown in one frame and not in the next.</summary>
    public long Vanished { get; set; }

    /// <summary>The farthest that a player has moved from one frame to the next.</summary>
    public float StepMetresMax { get; set; }

    public double NearUpdates { get; set; }

    /// <summary>Metres between the heads of the nearest five and where their servers have them, so latency counts.</summary>
    public List<float> NearErrors { get; } = [];

    /// <summary>The same for a sample of all that are shown.</summary>
    public List<float> Errors { get; } = [];

    public double ShownMean => (double)Shown / Frames;

    /// <summary>The update rate of the nearest five.</summary>
    public double NearHertz => NearUpdates / Frames;

    public static float Quantile(List<float> values, double share) => values.Order().ElementAt((int)(share * values.Count));
}
