using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// Finds where a player saw an entity when it acted. The past comes from the <see cref="Scene"/>, which is what clients were sent, so
/// ghosts and copies from beyond a border are rewound like everything else.
/// </summary>
/// <remarks>
/// The rewind has two parts: the latency of the action, and the client's interpolation delay. A client may say how much it needs, but
/// gets no more than the server has measured for each part.
/// </remarks>
internal sealed class LagCompensation(TickContext context, Scene scene)
{
    private const double TicksPerMillisecond = ProtocolLimits.TickRate / 1000.0;
    private const double LatencyTicksMax = 250 * TicksPerMillisecond;
    private const double JitterTicksMax = 100 * TicksPerMillisecond;

    // A snapshot waits for the client's frame, the action for its next step, and the input for the server's tick.
    private const double FrameTicks = 2;
    private const double FrameTicksMax = 4;

    /// <summary>The SDK takes a longer gap between two updates for a standstill.</summary>
    private const double DelayTicksMax = 30;

    /// <summary>
    /// The place of an entity as the player saw it at the input that is being applied. Without a past it is the present one.
    /// </summary>
    public WorldPosition PlaceOf(in Entity entity, Player player)
    {
        if (player.Client is not { Feed.View: { } view } client || scene.RowOf(entity.Id) is not { } row ||
            view.UpdateTicksOf(row) is not { } updates)
            return entity.Place;

        var (path, claim) = (client.Path, player.Inputs.View);
        var buffered = context.Tick - player.Inputs.ArrivedTick;
        var latency = Math.Min(path.RoundTripMilliseconds * TicksPerMillisecond + buffered, LatencyTicksMax);
        var jitter = Math.Clamp((client.RoundTripPeakMilliseconds - path.RoundTripMilliseconds) * TicksPerMillisecond, 0, JitterTicksMax);

        // One lost update doubles the delay.
        var most = latency + FrameTicksMax + jitter + Math.Min(2 * updates + 1, DelayTicksMax);
        var viewAge = claim.Tick > 0 ? context.Tick - claim.Tick : latency + FrameTicks + jitter / 2;
        var wanted = viewAge + (claim.DelayOf(entity.Id.Value) ?? updates);
        return scene.PlaceAt(row, context.Tick - Math.Min(wanted, most));
    }
}
