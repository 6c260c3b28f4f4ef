using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>
/// While this coordinator leads: notes each new owner of a region, behind the mesh and never in its way. Of a region that changes hands again before
/// that is done, the last owner is noted.
/// </summary>
internal sealed partial class OwnerJournal(IMeshLog log, OwnerStore store, ILogger<OwnerJournal> logger) : BackgroundService
{
    private const int RegionsPerWriteMax = 1000;
    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan BetweenWrites = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan BetweenDeletions = TimeSpan.FromHours(1);

    private readonly Pulse _pulse = new();
    private ImmutableSortedDictionary<RegionId, RegionRecord> _written = ImmutableSortedDictionary<RegionId, RegionRecord>.Empty;
    private bool _failing;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        log.Changed += _pulse.Beat;
        using var deletions = new PeriodicTimer(BetweenDeletions);
        var deletion = deletions.WaitForNextTickAsync(stoppingToken).AsTask();
        try
        {
            while (true)
            {
                await _pulse.WaitAsync(Idle, stoppingToken);
                if (log.Leading is not null)
                {
                    await TryWriteAsync(log.Applied.Regions, forget: deletion.IsCompleted, stoppingToken);
                    if (deletion.IsCompleted)
                        deletion = deletions.WaitForNextTickAsync(stoppingToken).AsTask();
                }

                await Task.Delay(BetweenWrites, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The program stops; the next leader notes what it finds.
        }
        finally
        {
            log.Changed -= _pulse.Beat;
        }
    }

    private async Task TryWriteAsync(ImmutableSortedDictionary<RegionId, RegionRecord> regions, bool forget, CancellationToken cancellation)
    {
        try
        {
            foreach (var some in regions.Values.Where(IsNew).Chunk(RegionsPerWriteMax))
                await store.WriteAsync(some, cancellation);
            if (forget)
                await store.ForgetAsync(cancellation);

            (_written, _failing) = (regions, false);
        }
        catch (Exception exception) when (FenceStore.IsUnreachable(exception, cancellation))
        {
            if (!_failing)
                Log.CannotWrite(logger, exception.Message);

            _failing = true;
        }

        bool IsNew(RegionRecord region) => !_written.TryGetValue(region.Id, out var written) || written.Epoch != region.Epoch;
    }

    private static partial class Log
    {
        [LoggerMessage(3220, LogLevel.Warning,
            "Cannot write the ownership history to the database; the current owners will be written when it returns. {Problem}")]
        public static partial void CannotWrite(ILogger logger, string problem);
    }
}
