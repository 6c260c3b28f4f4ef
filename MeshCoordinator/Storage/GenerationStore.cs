using Npgsql;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>The generation in the database.</summary>
internal sealed partial class GenerationStore(NpgsqlDataSource database, ILogger<GenerationStore> logger, MigrationGate? migrations = null) : IGenerations
{
    // Fences without a generation are those of a mesh from before there were any.
    private const string NextSql =
        """
        SELECT coalesce(
            (SELECT generation + 1 FROM mesh_generation WHERE id = 1),
            (SELECT CASE WHEN EXISTS (SELECT 1 FROM region_fences) THEN 1 ELSE 0 END))
        """;

    private const string BeginSql =
        """
        INSERT INTO mesh_generation (id, generation, mesh, begun_at) VALUES (1, $1, $2, now())
        ON CONFLICT (id) DO UPDATE SET generation = excluded.generation, mesh = excluded.mesh, begun_at = excluded.begun_at
        WHERE mesh_generation.generation = excluded.generation - 1
        """;

    private bool _failing;

    public Task<ulong?> NextAsync(CancellationToken cancellation) => TryAsync<ulong?>(
        async () =>
        {
            await using var command = database.CreateCommand(NextSql);
            return (ulong)Convert.ToInt64(await command.ExecuteScalarAsync(cancellation), System.Globalization.CultureInfo.InvariantCulture);
        },
        null, cancellation);

    public Task<bool> TryBeginAsync(MeshGroup group, CancellationToken cancellation) => TryAsync(
        async () =>
        {
            await using var command = database.CreateCommand(BeginSql);
            command.Parameters.Add(new NpgsqlParameter<long> { TypedValue = (long)group.Generation });
            command.Parameters.Add(new NpgsqlParameter<Guid> { TypedValue = group.Id });
            return await command.ExecuteNonQueryAsync(cancellation) == 1;
        },
        false, cancellation);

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
        [LoggerMessage(LogLevel.Warning, "A mesh cannot be begun before the database answers and has its tables: {Problem}")]
        public static partial void Unreachable(ILogger logger, string problem);
    }
}
