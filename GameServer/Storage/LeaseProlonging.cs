using Npgsql;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// While no coordinator leads, the database prolongs what a coordinator had permitted (rule L3): players go on playing without any coordinator, and a
/// take-over, which raises the fence first, still ends it within a third of a lease.
/// </summary>
internal sealed partial class LeaseProlonging(
    ServerIdentity identity, NpgsqlDataSource database, MigrationGate migrations, MeshLink mesh, MeshInbox inbox, Simulation.Simulation simulation,
    ILogger<LeaseProlonging> logger) : BackgroundService
{
    private readonly Lease _lease = mesh.Lease;
    private readonly FenceTable _fences = new(database, identity.Incarnation);
    private bool _isProlonging;

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            if (IsAlone())
                await ProlongAsync(stoppingToken);
            else if (_isProlonging)
                EndProlonging();
            var untilAlone = _lease.ProlongAfter - TimeSpan.FromMicroseconds(MonotonicClock.NowMicroseconds - mesh.LastAnswerMicroseconds);
            var pause = untilAlone > _lease.ProlongEvery ? untilAlone : _lease.ProlongEvery;
            await Task.Delay(pause, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private bool IsAlone() => mesh.Ticks && migrations.IsOpen &&
        mesh.LastAnswerMicroseconds is > 0 and var last && MonotonicClock.NowMicroseconds - last > _lease.ProlongAfter.TotalMicroseconds;

    private async Task ProlongAsync(CancellationToken cancellation)
    {
        var pairs = simulation.Status.Regions.Where(region => region.WasGranted).Select(region => (region.Region, region.Epoch)).ToArray();
        if (pairs.Length == 0)
            return;

        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(TimeSpan.FromMicroseconds(_lease.ProlongedMicroseconds));
        try
        {
            var sent = MonotonicClock.NowMicroseconds;
            var answers = await _fences.AskAsync(pairs, patience.Token);
            inbox.Add(map: null, [.. pairs.Select((pair, i) => new LeaseGrant(pair.Region, pair.Epoch, answers[i], sent, _lease.ProlongedMicroseconds))]);
            if (!_isProlonging)
                Log.Begun(logger, pairs.Length);
            _isProlonging = true;
        }
        catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException or OperationCanceledException)
        {
            // Neither a leader nor the database: permission runs out, and players are told to wait.
            if (!cancellation.IsCancellationRequested)
                Log.Failed(logger, exception.Message);
        }
    }

    private void EndProlonging()
    {
        _isProlonging = false;
        Log.Ended(logger);
    }

    private static partial class Log
    {
        [LoggerMessage(2240, LogLevel.Warning, "No coordinator leader is reachable. Renewing the leases of {Regions} regions through the database.")]
        public static partial void Begun(ILogger logger, int regions);

        [LoggerMessage(2241, LogLevel.Information, "Stopped renewing leases through the database: a coordinator leader is reachable again.")]
        public static partial void Ended(ILogger logger);

        [LoggerMessage(2242, LogLevel.Debug, "Cannot renew leases through a coordinator or the database: {Problem}")]
        public static partial void Failed(ILogger logger, string problem);
    }
}
