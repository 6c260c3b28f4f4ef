using PlanetarySurvival.Client.Connections;

namespace PlanetarySurvival.Client.Sessions;

/// <summary>
/// Tells a transfer between living servers from a death. When another server takes over, both look alike; the former connection's next sign of life, or
/// its silence, tells.
/// </summary>
internal sealed class Departures(ClientStatistics statistics, TimeSpan silenceMax)
{
    /// <summary>Looks at the connections that were left.</summary>
    public void Watch(IReadOnlyList<ServerConnection> connections, TimeSpan now)
    {
        for (var i = connections.Count - 1; i >= 0; i--)
        {
            var connection = connections[i];
            if (connection.LeftAt is not { } leftAt)
                continue;

            if (connection.SignOfLifeAt > leftAt)
                Decide(connection, lived: true);
            else if (now - leftAt > silenceMax)
                Decide(connection, lived: false);
        }
    }

    /// <summary>Counts the change of the server as what it was, once.</summary>
    public void Decide(ServerConnection connection, bool lived)
    {
        if (connection.LeftAt is null)
            return;

        connection.LeftAt = null;
        if (lived)
            statistics.Transfers++;
        else
            statistics.SessionsLost++;
    }
}
