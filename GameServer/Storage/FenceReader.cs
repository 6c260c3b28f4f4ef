using Npgsql;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <inheritdoc/>
internal sealed partial class FenceReader(
    ServerIdentity identity, NpgsqlDataSource database, MigrationGate gate, ILogger<FenceReader> logger) : IFenceReader
{
    private readonly FenceTable _fences = new(database, identity.Incarnation);

    public async Task<IReadOnlyList<LeaseAnswer>?> ReadAsync(RenewLeases request, TimeSpan timeout)
    {
        using var limit = new CancellationTokenSource(timeout);
        try
        {
            return gate.IsOpen ? await _fences.AskAsync(request.Regions, limit.Token) : null;
        }
        catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException or OperationCanceledException)
        {
            LogFailed(logger, exception.Message);
            return null;
        }
    }

    [LoggerMessage(2242, LogLevel.Debug, "Cannot renew leases through a coordinator or the database: {Problem}")]
    private static partial void LogFailed(ILogger logger, string problem);
}
