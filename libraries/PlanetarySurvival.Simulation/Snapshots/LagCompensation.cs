using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// Finds where a player saw an entity when it acted. The past comes from the <see cref="Scene"/>, which is what clients were sent, so
/// ghosts and copies from beyond a border are rewound like everything else. A player of the far tier is where the client's
/// extrapolation had it.
/// </summary>
/// <remarks>
/// The rewind has two parts: the latency of the action, and the client's interpolation delay. A client may say how much it needs, but
/// gets no more than the server has measured for each part.
/// </remarks>
internal sealed class LagCompensation(TickContext context, Scene scene, Obstacles obstacles)
{
    private const double TicksPerMillisecond = ProtocolLimits.TickRate / 1000.0;
    private const double LatencyTicksMax = 250 * TicksPerMillisecond;
    private const double JitterTicksMax = 100 * TicksPerMillisecond;

    // A snapshot waits for the client's frame, the action for its next step, and the input for the server's tick.
    private const double FrameTicks = 2;
    private const double FrameTicksMax = 4;

    /// <summary>The SDK takes a longer gap between two updates for a standstill.</summary>
    private const double DelayTicksMax = 30;

    public Obstacles Obstacles => obstacles;

    /// <summary>
    /// The place of an entity as the player saw it at the input that is being applied. Without a past it is the present one.
    /// </summary>
    public WorldPosition PlaceOf(in Entity entity, Player by) =>
        scene.RowOf(entity.Id) is { } row && by.Client?.Feed.View?.UpdateTicksOf(row) is { } updates
            ? scene.PlaceAt(row, MomentsOf(entity.Id, by, updates).Place)
            : entity.Place;

    /// <summary>The same for another player, with its pose. Null if it has been teleported since.</summary>
    /// <param name="id">The other player.</param>
    /// <param name="now">As it is.</param>
    /// <param name="by">The player who acts.</param>
    /// <param name="ray">If there is one, the result is exact only where the ray may meet it.</param>
    public Appearance? Rewind(EntityId id, in Appearance now, Player by, in Beam? ray)
    {
        if (by.Client?.Feed.View is not { } view || scene.RowOf(id) is not { } row)
            return now;

        // A client shows a teleport as soon as it hears of it, without an interpolation delay.
        var updates = view.UpdateTicksOf(row);
        var moments = MomentsOf(id, by, updates ?? 0);
        var teleported = scene.TeleportTickOf(row);
        ref readonly var newest = ref scene.Before(row, 0);
        if (newest.TeleportCount != now.TeleportCount || teleported > moments.View)
            return null;
        if (updates is null)
            return now;

        var (far, last) = (view.Far?.Log, view.Far?.NewestOf(row) ?? 0);
        var promoted = far?.EndOf(last, moments.View);
        if ((updates == 0 || promoted > moments.View) && far!.Replay(last, moments.View, newest.Place, obstacles, ray) is var (shown, tick))
            return teleported > tick ? null : now.IsTracked ? shown : now with { Place = shown.Place };

        var place = scene.PlaceAt(row, Math.Max(moments.Place, teleported));
        if (promoted is { } end && far!.Replay(last, end, newest.Place, obstacles, ray: null) is var (left, sent) && teleported <= sent)
            place = Blended(place, left.Place, scene.PlaceAt(row, end - (moments.View - moments.Place)), moments.View - end);
        return Appearance.Of(place, scene.FrameAt(row, Math.Max(moments.Pose, teleported)));
    }

    // A client fades out the difference between the tiers, as it was when the player got its slot so many ticks ago.
    private WorldPosition Blended(WorldPosition place, WorldPosition far, WorldPosition exact, double ticks) =>
        FarCourse.Leads(DoubleVector.From(far), DoubleVector.From(exact), obstacles)
            ? WorldPosition.From(place, far.RelativeTo(exact) * (float)Math.Exp(-ticks / FarCourse.FadeTicks))
            : place;

    // The tick that the client showed. It shows an entity's place later than that, and its pose, which it never extrapolates, later still.
    private (double View, double Place, double Pose) MomentsOf(EntityId id, Player player, double updates)
    {
        var (client, claim) = (player.Client!, player.Inputs.View);
        var path = client.Path;
        var buffered = context.Tick - player.Inputs.ArrivedTick;
        var latency = Math.Min(path.RoundTripMilliseconds * TicksPerMillisecond + buffered, LatencyTicksMax);
        var jitter = Math.Clamp((client.RoundTripPeakMilliseconds - path.RoundTripMilliseconds) * TicksPerMillisecond, 0, JitterTicksMax);

        // One lost update doubles the delay.
        var most = latency + FrameTicksMax + jitter + Math.Min(2 * updates + 1, DelayTicksMax);
        var viewAge = claim.Tick > 0 ? Math.Max(context.Tick - claim.Tick, 0) : latency + FrameTicks + jitter / 2;
        var delay = claim.DelayOf(id.Value) ?? updates;
        return (Ago(viewAge), Ago(viewAge + delay), Ago(viewAge + Math.Max(delay, updates)));

        double Ago(double ticks) => context.Tick - Math.Min(ticks, most);
    }
}
