using System.Diagnostics;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>
/// Makes one trace of each transfer, over both servers. The source's span <c>transfer</c> has the parts <c>prepare</c> (until the intent is safe) and
/// <c>commit</c> (until the answer); the target's span <c>arrive</c> lasts until the arrival is safe and the answer leaves.
/// </summary>
internal sealed partial class TransferTraces(ServerIdentity identity, SharedTraces traces, ILogger<TransferTraces> logger)
{
    /// <summary>Players feel a longer one: it is always kept.</summary>
    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(250);

    private static readonly ActivitySource Source = new("PlanetarySurvival.GameServer.Transfers");

    /// <summary>Tells of one that ended here.</summary>
    public void Tell(TransferEnded transfer, DateTimeOffset end)
    {
        var committed = end - Ticks.Time(transfer.Ticks);
        var began = committed - Ticks.Time(transfer.IntentTicks);
        using var whole = traces.Begin(Source, "transfer", SharedTraces.OfTransfer($"{transfer.Id}"), began, !transfer.Arrived || end - began > Slow);
        SharedTraces.AddPart(Source, "prepare", began, committed);
        SharedTraces.AddPart(Source, "commit", committed, end, ActivityKind.Client);

        if (transfer.Arrived)
            Log.HandedOver(logger, transfer.Player.ToString(), transfer.Id.Source.ToString(), transfer.TargetRegion.ToString(), transfer.TargetServer);
        else
            Log.Refused(logger, transfer.Player.ToString(), transfer.TargetRegion.ToString(), transfer.TargetServer);

        End(whole, transfer.Player.ToString(), transfer.Id, transfer.TargetRegion.ToString(), identity.Name, transfer.TargetServer, transfer.Arrived, end);
    }

    /// <summary>Tells of one that was answered here.</summary>
    public void Tell(TransferTaken transfer, DateTimeOffset end)
    {
        var began = end - Ticks.Time(transfer.Ticks);
        using var arrival = traces.Begin(
            Source, "arrive", SharedTraces.OfTransfer($"{transfer.Id}"), began, !transfer.Arrived || end - began > Slow, ActivityKind.Server);

        if (transfer.Arrived)
            Log.TakenOver(logger, transfer.Player.ToString(), transfer.TargetRegion.ToString(), transfer.SourceServer);

        End(arrival, transfer.Player.ToString(), transfer.Id, transfer.TargetRegion.ToString(), transfer.SourceServer, identity.Name, transfer.Arrived, end);
    }

    private static void End(
        Activity? activity, string player, TransferId id, string targetRegion, string from, string to, bool arrived, DateTimeOffset at)
    {
        if (activity is null)
            return;

        activity.SetTag("transfer.id", id.ToString());
        activity.SetTag("transfer.player", player);
        activity.SetTag("transfer.source.region", id.Source.ToString());
        activity.SetTag("transfer.source.server", from);
        activity.SetTag("transfer.target.region", targetRegion);
        activity.SetTag("transfer.target.server", to);
        activity.SetStatus(arrived ? ActivityStatusCode.Ok : ActivityStatusCode.Error, arrived ? null : "The target refused the transfer.");
        activity.SetEndTime(at.UtcDateTime);
    }

    private static partial class Log
    {
        [LoggerMessage(2380, LogLevel.Information, "Transferred player {Player} from region {Source} to region {Target} on {Server}.")]
        public static partial void HandedOver(ILogger logger, string player, string source, string target, string server);

        [LoggerMessage(2381, LogLevel.Information, "The transfer of player {Player} to region {Target} on {Server} was refused.")]
        public static partial void Refused(ILogger logger, string player, string target, string server);

        [LoggerMessage(2382, LogLevel.Information, "Accepted the transfer of player {Player} into region {Target} from {Server}.")]
        public static partial void TakenOver(ILogger logger, string player, string target, string server);
    }
}
