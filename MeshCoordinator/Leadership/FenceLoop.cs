using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Storage;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>
/// While this coordinator leads: raises the fence row of every epoch that is not known to have one, those that wait to open first. A new
/// leader asks for all of them once more, which finds what an older one could not write.
/// </summary>
internal sealed partial class FenceLoop(IMeshLog log, LeaderDesk desk, FenceStore store, ILogger<FenceLoop> logger) : BackgroundService
{
    /// <summary>An answer shows for this long that the database works. It is well below the silence after which an owner is replaced.</summary>
    public static readonly TimeSpan AnswerFreshFor = TimeSpan.FromSeconds(1);

    private const int FencesPerRoundMax = 256;
    private static readonly TimeSpan BetweenProbes = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(250);

    private readonly Pulse _pulse = new();
    private bool _failing;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        log.Changed += _pulse.Beat;
        try
        {
            while (true)
            {
                if (!await TryRaiseAsync(stoppingToken))
                    await Task.Delay(PauseAfterFailure, stoppingToken);

                await _pulse.WaitAsync(Idle, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The program stops.
        }
        finally
        {
            log.Changed -= _pulse.Beat;
        }
    }

    private async Task<bool> TryRaiseAsync(CancellationToken cancellation)
    {
        if (AskedFor() is not { } regions)
            return true;

        if (await TryWriteAsync(regions, cancellation) is not { } rows)
        {
            LearnFailure();
            _pulse.Beat();
            return false;
        }

        var learned = Learn(regions, rows);
        if (learned.Count > 0)
            await log.ProposeAsync(learned, cancellation);

        desk.Nudge();
        return true;
    }

    /// <summary>
    /// The regions whose rows are to be raised next; they count as asked for. Empty if the database only has to be probed: before a silent owner is
    /// replaced, after a failure, and every two seconds. Null if there is nothing to do.
    /// </summary>
    public List<RegionRecord>? AskedFor()
    {
        var regions = new List<RegionRecord>();
        var isProbeDue = false;
        desk.TryLead((state, memory, now) =>
        {
            var unfenced = state.Regions.Values.Where(r => !memory.Leases.IsFenced(r)).OrderBy(r => r.Open).Take(FencesPerRoundMax);
            foreach (var region in unfenced)
            {
                memory.Leases.AskFence(region.Id, region.Epoch, now);
                regions.Add(region);
            }

            var isFresh = now - memory.DatabaseAnsweredAt < AnswerFreshFor / 2;
            isProbeDue = !memory.Reports.FencesWritable || !(now - memory.DatabaseAnsweredAt < BetweenProbes) ||
                (!isFresh && state.Regions.Values.Any(region => !region.OwnerGone && state.Find(region.Owner.Incarnation) is not { IsLive: true }));
        });
        return regions.Count > 0 || isProbeDue ? regions : null;
    }

    /// <summary>Takes in the rows as they stand after they were raised, and returns what the log must know.</summary>
    public List<MeshCommand> Learn(List<RegionRecord> regions, IReadOnlyDictionary<RegionId, FenceRow> rows)
    {
        var learned = new List<MeshCommand>();
        desk.TryLead((state, memory, now) =>
        {
            memory.Reports.FencesWritable = true;
            memory.DatabaseAnsweredAt = now;
            foreach (var region in regions)
            {
                // A replica that was promoted meanwhile may have raised the row itself.
                if (!rows.TryGetValue(region.Id, out var row) || state.Regions.GetValueOrDefault(region.Id)?.Epoch > region.Epoch)
                    continue;

                if (row.Holder != new FormerOwner(region.Epoch, region.Owner.Incarnation))
                {
                    learned.Add(Overtake(region, row.Holder));
                    continue;
                }

                memory.Leases.RaiseFence(region.Id, region.Epoch, now);
                if (NobodyEarlier(state, region, row) is { } release)
                    learned.Add(release);
            }
        });
        return learned;
    }

    /// <summary>The database did not answer.</summary>
    public void LearnFailure() => desk.TryLead((_, memory, _) => memory.Reports.FencesWritable = false);

    private async Task<IReadOnlyDictionary<RegionId, FenceRow>?> TryWriteAsync(List<RegionRecord> regions, CancellationToken cancellation)
    {
        try
        {
            var rows = await store.RaiseAsync(log.Group, regions, cancellation);
            if (_failing)
                Log.Reachable(logger);

            _failing = false;
            return rows;
        }
        catch (Exception exception) when (FenceStore.IsUnreachable(exception, cancellation))
        {
            if (!_failing)
                Log.Unreachable(logger, exception, regions.Count(r => !r.Open), regions.Count(r => r is { Open: false, FormerOwners.Length: > 0 }));

            _failing = true;
            return null;
        }
    }

    // The database knows an epoch that this log does not: the log was lost, or the database was restored. The region
    // goes on above it, and waits for whoever held it.
    private MeshCommand.TakeOver Overtake(RegionRecord region, FormerOwner row)
    {
        Log.Overtaken(logger, region.Id.ToString(), region.Epoch, row.Epoch);
        return new MeshCommand.TakeOver(region.Id, Math.Max(row.Epoch, region.Reservation?.Epoch ?? 0) + 1, region.Owner.Incarnation, row);
    }

    // A region without a row, or with one of this generation, was held by nobody whom this log has forgotten: there is nobody to wait for. A row
    // that was raised before, by an answer that got lost, says nothing, and the region waits in full.
    private static MeshCommand.Release? NobodyEarlier(MeshState state, RegionRecord region, FenceRow row)
    {
        var earlier = region.FormerOwners.FirstOrDefault(former => former.Incarnation == IncarnationId.Earlier);
        var isKnown = row.Before is not { } before ||
            (before.Epoch < region.Epoch && before.Epoch >> MeshLimits.GenerationShift == state.Generation);
        return earlier.Incarnation == IncarnationId.Earlier && isKnown
            ? new MeshCommand.Release(IncarnationId.Earlier, [new RegionEpochPair(region.Id, earlier.Epoch)], Leaving: false, default)
            : null;
    }

    private static partial class Log
    {
        [LoggerMessage(3120, LogLevel.Error,
            "Cannot write fencing tokens: the database is unavailable. {Closed} regions are closed; {Waiting} of them cannot open until it returns.")]
        public static partial void Unreachable(ILogger logger, Exception exception, int closed, int waiting);

        [LoggerMessage(3121, LogLevel.Information, "The database is available again; fencing tokens are being written.")]
        public static partial void Reachable(ILogger logger);

        [LoggerMessage(3122, LogLevel.Warning,
            "Region {Region} has epoch {Row} in the database, which conflicts with the committed epoch {Epoch}. Continuing with a higher epoch.")]
        public static partial void Overtaken(ILogger logger, string region, ulong epoch, ulong row);
    }
}
