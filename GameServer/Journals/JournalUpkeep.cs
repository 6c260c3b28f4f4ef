using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>Deletes files of the journal that nobody will ever need: newer ones have it all, or the database has.</summary>
internal sealed partial class JournalUpkeep(
    ServerIdentity identity, JournalFiles files, Simulation.Simulation simulation, NpgsqlDataSource database, MigrationGate migrations, TimeProvider time,
    ILogger<JournalUpkeep> logger) : BackgroundService
{
    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!files.IsOn)
            return;

        using var timer = new PeriodicTimer(JournalLimits.BetweenUpkeeps, time);
        try
        {
            do
                await RemoveAsync(stoppingToken);
            while (await timer.WaitForNextTickAsync(stoppingToken));
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The server stops.
        }
    }

    private async Task RemoveAsync(CancellationToken cancellation)
    {
        try
        {
            files.NoteFormer(cancellation);
            var notes = await ReadNotesAsync(files.Undecided(), cancellation);
            var owned = simulation.Status.Regions.Select(region => (region.Region, region.Epoch)).ToHashSet();
            var removed = files.RemoveUnneeded(
                (region, epoch) => JournalNote.Settles(region, epoch, identity.Name, owned.Contains((region, epoch)), notes));
            if (removed > 0)
                Log.Removed(logger, removed);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Log.NotRemoved(logger, exception.Message);
        }
    }

    /// <summary>None while the database is away: then only newer files decide.</summary>
    private async Task<Dictionary<RegionId, JournalNote>> ReadNotesAsync(IReadOnlyList<RegionId> regions, CancellationToken cancellation)
    {
        if (regions.Count == 0 || !migrations.IsOpen)
            return [];

        try
        {
            return await JournalTable.ReadAsync(database, [.. regions.SelectMany(SharedSpace.Of).Distinct()], cancellation);
        }
        catch (Exception exception) when (exception is NpgsqlException or TimeoutException)
        {
            return [];
        }
    }

    private static partial class Log
    {
        [LoggerMessage(2080, LogLevel.Debug, "Deleted {Count} obsolete journal files.")]
        public static partial void Removed(ILogger logger, int count);

        [LoggerMessage(2081, LogLevel.Warning, "Cannot delete obsolete journal files: {Problem}")]
        public static partial void NotRemoved(ILogger logger, string problem);
    }
}
