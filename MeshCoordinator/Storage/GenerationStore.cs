using Npgsql;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>The generation in the database.</summary>
internal sealed partial class GenerationStore(NpgsqlDataSource database, ILogger<GenerationStore> logger, MigrationGate? migrations = null) : IGenerations
{
    private bool _failing;

    public Task<ActiveMesh?> ReadAsync(CancellationToken cancellation) => TryAsync<ActiveMesh?>(
        async () => (await database.ReadRowsAsync(
            FencesSql.ReadActiveMesh, [],
            row => new ActiveMesh(row.IsDBNull(0) ? Guid.Empty : row.GetGuid(0), (ulong)row.GetInt64(2), TimeOf(row, 1)), cancellation))[0],
        null, cancellation);

    public Task<bool> TryBeginAsync(MeshGroup group, CancellationToken cancellation) => TryAsync(
        async () => await database.ChangeRowsAsync(FencesSql.BeginGeneration, [(long)group.Generation, group.Id], cancellation) == 1, false, cancellation);

    public static DateTime? TimeOf(NpgsqlDataReader row, int column) => row.IsDBNull(column) ? null : row.GetDateTime(column);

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
        [LoggerMessage(3200, LogLevel.Warning, "Cannot read from the database which mesh is active, so none is bootstrapped: {Problem}")]
        public static partial void Unreachable(ILogger logger, string problem);
    }
}
