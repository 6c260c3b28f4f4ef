using System.Diagnostics;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Ownership;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>
/// Makes this server's part of the trace of a region that gets another owner: <c>hand over</c> where it was, <c>take over</c> where it goes on. The
/// coordinators tell of the same as <c>move</c> or <c>failover</c>.
/// </summary>
internal sealed partial class RegionTraces(ServerIdentity identity, SharedTraces traces, ILogger<RegionTraces> logger)
{
    private static readonly ActivitySource Source = new("PlanetarySurvival.GameServer.Regions");

    /// <summary>Tells of one that went.</summary>
    public void Tell(RegionHandedOver region, DateTimeOffset end)
    {
        using var span = Begin("hand over", region.Region.ToString(), region.Epoch + 1, end - Ticks.Time(region.Ticks));
        Log.HandedOver(logger, region.Region.ToString(), region.Players, region.To);
        End(span, identity.Name, region.To, region.Players, end);
    }

    /// <summary>Tells of one that came.</summary>
    public void Tell(RegionTakenOver region, DateTimeOffset end)
    {
        using var span = Begin("take over", region.Region.ToString(), region.Epoch, end - Ticks.Time(region.Ticks));
        var pause = region.PauseTicks is { } ticks ? Ticks.Time(ticks).TotalMilliseconds : (double?)null;
        if (pause is { } milliseconds)
            Log.TakenOver(logger, region.Region.ToString(), region.Players, region.From, milliseconds);
        else
            Log.Recovered(logger, region.Region.ToString(), region.From);
        span?.SetTag("region.pause_ms", pause);
        End(span, region.From, identity.Name, region.Players, end);
    }

    // There are few, and each is a story of its own: all are kept.
    private Activity? Begin(string name, string region, ulong epoch, DateTimeOffset began)
    {
        var span = traces.Begin(Source, name, SharedTraces.OfOwner(region, epoch), began, isNotable: true);
        span?.SetTag("region.id", region);
        span?.SetTag("region.epoch", (long)epoch);
        return span;
    }

    private static void End(Activity? span, string from, string? to, int players, DateTimeOffset at)
    {
        span?.SetTag("region.from", from);
        span?.SetTag("region.to", to);
        span?.SetTag("region.players", players);
        span?.SetEndTime(at.UtcDateTime);
    }

    private static partial class Log
    {
        [LoggerMessage(2360, LogLevel.Information, "Handed over region {Region} with {Players} players to {Server}.")]
        public static partial void HandedOver(ILogger logger, string region, int players, string? server);

        [LoggerMessage(2361, LogLevel.Information,
            "Took over region {Region} with {Players} players, {Milliseconds:0} ms after the last update from its previous owner {Server}.")]
        public static partial void TakenOver(ILogger logger, string region, int players, string server, double milliseconds);

        [LoggerMessage(2362, LogLevel.Information, "Recovered region {Region} from the database and journals; its previous owner was {Server}.")]
        public static partial void Recovered(ILogger logger, string region, string server);
    }
}
