namespace PlanetarySurvival.Storage;

/// <summary>Compares a service with the stored world. It runs after the migrations, and <see cref="MigrationGate"/> opens only if it passes.</summary>
public interface IWorldCheck
{
    /// <summary>
    /// Returns the reasons why the service must not run on this world; none if it may. It is called again after an <see cref="Npgsql.NpgsqlException"/>
    /// or a <see cref="TimeoutException"/>.
    /// </summary>
    Task<IReadOnlyList<string>> FindConflictsAsync(CancellationToken cancellation);
}
