using Npgsql;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>The generation in the database.</summary>
internal sealed partial class GenerationStore(NpgsqlDataSource database, ILogger<GenerationStore> logger, MigrationGate? migrations = null) : IGenerations
{
    private bool _failing;

    public Task<ulong?> NextAsync(CancellationToken cancellation) => TryAsync<ulong?>(
        async () => (await database.ReadRowsAsync(FencesSql.NextGeneration, [], row => (ulong)row.GetInt64(0), cancellation)).Single(), null, cancellation);

    public Task<bool> TryBeginAsync(MeshGroup group, CancellationToken cancellation) => TryAsync(
        async () => await database.ChangeRowsAsync(FencesSql.BeginGeneration, [(long)group.Generation, group.Id], cancellation) == 1, false, cancellation);

    private async Task<T> TryAsync<T>(Func<Task<T>> ask, T otherwise, CancellationToken cancellation)
    {
        // Until then its tables may be missing. The migration logs why it is not done.
        if (migrations is { IsOpen: false })
            return otherwise;

        try
        {
            var answer = await ask();
            _failing = false;
            return answer;
        }
        catch (Exception exception) when (FenceStore.IsUnreachable(exception, cancellation))
        {
            if (!_failing)
                Log.Unreachable(logger, exception.Message);

            _failing = true;
            return otherwise;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(3200, LogLevel.Warning, "Cannot bootstrap the mesh until the database is available and migrated: {Problem}")]
        public static partial void Unreachable(ILogger logger, string problem);
    }
}
