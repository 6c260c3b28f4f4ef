using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// Finds the connections whose login has ended: a new one before the simulation hears of it, and all of them every second. While the
/// database does not answer, all connections are accepted.
/// </summary>
internal sealed partial class LoginWatch(NpgsqlDataSource database, ILogger<LoginWatch> logger) : BackgroundService
{
    private readonly Lock _lock = new();
    private readonly List<ClientConnection> _watched = [];
    private readonly ConcurrentQueue<ClientConnection> _ended = [];
    private TaskCompletionSource _added = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _isDatabaseAway;

    /// <summary>The time between two checks of all connections.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long new connections wait for a database that has stopped answering. A transfer may need one of them.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(1);

    public void Watch(ClientConnection connection)
    {
        if (connection.Login == Guid.Empty)
            return;

        lock (_lock)
        {
            _watched.Add(connection);
            if (_isDatabaseAway)
                return;

            connection.LoginState = LoginState.Unchecked;
            _added.TrySetResult();
        }
    }

    /// <summary>The next connection to close. Called by the tick thread.</summary>
    public bool TryTakeEnded([MaybeNullWhen(false)] out ClientConnection connection) => _ended.TryDequeue(out connection);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var due = Task.Delay(Interval, stoppingToken);
        while (!stoppingToken.IsCancellationRequested)
        {
            var checksAll = await Task.WhenAny(due, _added.Task) == due;
            if (checksAll)
                due = Task.Delay(Interval, stoppingToken);

            ClientConnection[] connections;
            lock (_lock)
            {
                _added = new(TaskCreationOptions.RunContinuationsAsynchronously);
                _watched.RemoveAll(one => one.LoginState == LoginState.Ended || (one.LoginState == LoginState.Accepted && !one.IsPresent));
                connections = [.. _watched.Where(one => checksAll || one.LoginState == LoginState.Unchecked)];
            }

            if (connections.Length > 0)
                await CheckAsync(connections, stoppingToken);
        }
    }

    private async Task CheckAsync(ClientConnection[] connections, CancellationToken cancellation)
    {
        var logins = Array.ConvertAll(connections, connection => connection.Login);
        var reading = database.ReadRowsAsync(LoginsSql.LiveAmong, [logins], row => row.GetGuid(0), cancellation);
        await ((Task)reading).WaitAsync(Patience, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!reading.IsCompletedSuccessfully)
            AcceptAll();

        try
        {
            Decide(connections, [.. await reading]);
        }
        catch (Exception problem) when (problem is NpgsqlException or TimeoutException or IOException)
        {
            // The stores warn of the outage.
            Log.CannotCheck(logger, problem.Message);
        }
    }

    private void AcceptAll()
    {
        lock (_lock)
        {
            _isDatabaseAway = true;
            foreach (var connection in _watched)
                connection.LoginState = LoginState.Accepted;
        }
    }

    private void Decide(ClientConnection[] connections, HashSet<Guid> live)
    {
        lock (_lock)
            _isDatabaseAway = false;
        foreach (var connection in connections)
        {
            connection.LoginState = live.Contains(connection.Login) ? LoginState.Accepted : LoginState.Ended;
            if (connection.LoginState == LoginState.Ended)
            {
                _ended.Enqueue(connection);
                Log.Ended(logger, connection.Id);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(2023, LogLevel.Debug, "Closing connection {Connection}, because its login has ended.")]
        public static partial void Ended(ILogger logger, int connection);

        [LoggerMessage(2024, LogLevel.Debug, "Cannot check the logins of the connected clients: {Problem}")]
        public static partial void CannotCheck(ILogger logger, string problem);
    }
}

/// <summary>What the <see cref="LoginWatch"/> knows of a connection's login.</summary>
internal enum LoginState
{
    Accepted,
    Unchecked,
    Ended,
}
