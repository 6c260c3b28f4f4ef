using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Sessions;

/// <summary>
/// Which server acts for the player, and the way there: through the gateway at first, over a standby at a border or after a death, through the gateway
/// again when no standby speaks. The state of the client is the state of this.
/// </summary>
internal sealed class Session : IDisposable
{
    private readonly GameClientOptions _options;
    private readonly ClientStatistics _statistics;
    private readonly ServerConnections _connections;
    private readonly TicketSearch _search;
    private readonly StandbyOffers _offers;
    private readonly Departures _departures;
    private readonly RateHandOver _rates = new();

    private RelayEntrance? _relay;
    private ulong _login;
    private ulong? _outdatedLogin;
    private ServerConnection? _candidate;
    private ClientProblem? _fatal;
    private bool _lossCounted;
    private TimeSpan _now;
    private TimeSpan _lostAt;
    private TimeSpan _leavingSince;

    public Session(IGatewayRequests gateway, GameClientOptions options, ClientStatistics statistics, MessageReceived received)
    {
        (_options, _statistics) = (options, statistics);
        _connections = new ServerConnections(options, received, OnEnded);
        _search = new TicketSearch(gateway, options);
        _offers = new StandbyOffers(options);
        _departures = new Departures(statistics, options.SilenceMax);
    }

    public ClientState State { get; private set; }

    public ClientProblem Problem { get; private set; } = ClientProblem.None;

    /// <summary>Whose session it is; nobody before the first ticket.</summary>
    public PlayerId Player { get; private set; }

    /// <summary>The planet of the last ticket; null for the standard one.</summary>
    public World.Planet? OwnPlanet { get; private set; }

    /// <summary>The newest authority over the player that the client has followed.</summary>
    public Authority Authority { get; set; }

    /// <summary>The connection to the server that acts for the player.</summary>
    public ServerConnection? Primary { get; private set; }

    /// <summary>The name of that server; empty if none acts.</summary>
    public string Server { get; private set; } = "";

    public ServerConnections Connections => _connections;

    public int? QueuePosition => _search.QueuePosition;

    public Task? PendingTicket => _search.PendingTicket;

    /// <summary>Whether a server acts for the player now, so that inputs can be made.</summary>
    public bool Acts => State is ClientState.Playing or ClientState.Waiting && Primary is { ServerWaits: false };

    public int StandbyCount
    {
        get
        {
            var count = 0;
            foreach (var connection in _connections.Open)
                count += StandsBy(connection) ? 1 : 0;
            return count;
        }
    }

    /// <summary>Asks the gateway for a way in.</summary>
    public void Connect()
    {
        (State, Problem) = (ClientState.Connecting, ClientProblem.None);
        _search.BeginLogin(_now);
    }

    /// <summary>Reads what has arrived; each message goes to who was named at the beginning.</summary>
    public void Receive(TimeSpan now)
    {
        _now = now;
        _connections.Receive(_now);
        if (_fatal is { } problem)
            Fail(problem);
        _fatal = null;
    }

    /// <summary>Does what time asks for: follows offers, gives up who is silent, looks for another way, ends the goodbye.</summary>
    public void Advance()
    {
        StandByAsOffered();
        _departures.Watch(_connections.Open, _now);

        // After a welcome with an older authority, only the next login can tell a stale copy from a rollback.
        var isOutdated = _outdatedLogin == _login;
        if (_candidate is { } candidate && _now - candidate.OpenedAt > (isOutdated ? _options.StandbyGrace : _options.WelcomeMax))
        {
            GiveUp(candidate);
            _search.Retry(NotAdmitted(candidate), _now, isOutdated ? TimeSpan.Zero : null);
        }

        switch (State)
        {
            case ClientState.Playing or ClientState.Waiting when IsSilent(Primary!):
                Lose(new ClientProblem(ProblemReason.ServerSilent, $"{Server} has not responded for {(_now - Primary!.HeardAt).TotalSeconds:0.0} s."));
                break;
            case ClientState.Connecting or ClientState.Reconnecting when Primary is null || IsSilent(Primary):
                Search();
                break;
            case ClientState.Leaving when _now - _leavingSince > _options.LeaveMax || !_connections.Open.Any(c => c.Connected):
                End(ClientState.Left, ClientProblem.None);
                break;
        }
    }

    /// <summary>
    /// The machine slept: servers have given the connections up by now, so the gateway is asked at once. Should the old server speak after all, it has
    /// the player as before.
    /// </summary>
    public void Wake(TimeSpan slept)
    {
        if (State is ClientState.Playing or ClientState.Waiting or ClientState.Reconnecting)
        {
            Lose(new ClientProblem(ProblemReason.Slept, $"The game was suspended for {slept.TotalSeconds:0} s and is reconnecting."));
            if (Primary is { } primary)
                primary.HeardAt = _now - _options.WaitMax - TimeSpan.FromTicks(1);
        }

        if (State is ClientState.Connecting or ClientState.Reconnecting)
            _search.Begin(_now, State == ClientState.Reconnecting);
    }

    /// <summary>Lets the transport send what is queued and find out who is gone.</summary>
    public void Send()
    {
        _rates.Step(_now, _connections, Primary);
        _connections.Update(_now);
    }

    /// <summary>Says goodbye, to those that stand by as well: the player may be on its way to one of them.</summary>
    public void Leave()
    {
        _search.Stop();
        (State, _leavingSince) = (ClientState.Leaving, _now);
        foreach (var connection in _connections.Open)
        {
            if (connection.Connected)
                connection.Send([(byte)MessageKind.Leave], Delivery.Reliable);
        }
    }

    /// <summary>
    /// Somebody speaks in the name of an authority over the player. A newer one makes its connection the primary, at once and without asking; an older
    /// one is refused, and so is the very same from another connection unless it welcomes.
    /// </summary>
    /// <returns>Whether to believe what it says.</returns>
    public bool Believe(ServerConnection connection, in Authority authority, bool welcomes, out bool tookOver)
    {
        tookOver = false;

        // One login may meet a stale copy in the middle of a transfer. If the next does too, a forfeit or a restore has rolled the player back.
        if (welcomes && connection == _candidate && !Authority.YieldsTo(authority) && (_outdatedLogin ??= _login) != _login)
            Authority = default;
        if (welcomes || connection == Primary ? !Authority.YieldsTo(authority) : !Authority.IsOlderThan(authority))
        {
            _statistics.Refused++;
            return false;
        }

        (Authority, _outdatedLogin) = (authority, null);
        (connection.HeardAt, connection.ServerWaits) = (_now, false);
        tookOver = connection != Primary;
        if (tookOver)
            Follow(connection);
        return true;
    }

    /// <summary>The acting server says how the player is: nobody has to be asked for another.</summary>
    public void Play()
    {
        // A candidate that is already connected may still win by its epoch.
        _search.Stop();
        if (State != ClientState.Leaving)
            (State, Problem) = (ClientState.Playing, ClientProblem.None);
    }

    /// <summary>The player stands still for a reason, and the connection stays.</summary>
    public void StandStill(ClientProblem problem)
    {
        if (State is ClientState.Playing or ClientState.Reconnecting or ClientState.Waiting)
            (State, Problem) = (ClientState.Waiting, problem);
    }

    /// <summary>A server lost its permission to act and waits for it.</summary>
    public void Wait(ServerConnection connection)
    {
        (connection.ServerWaits, connection.HeardAt) = (true, _now);
        if (connection == Primary)
            StandStill(new ClientProblem(ProblemReason.ServerWaits, $"{connection.Server} is waiting for its lease to be renewed."));
    }

    /// <summary>Fails once the messages that have arrived are taken in.</summary>
    public void Abandon(ClientProblem problem) => _fatal = problem;

    /// <summary>A server invites the client to connect to another beforehand.</summary>
    public void Offer(in StandbyOffer offer)
    {
        if (State != ClientState.Leaving)
            _offers.Add(offer, _relay);
    }

    public void Dispose()
    {
        _search.Dispose();
        _connections.Dispose();
        _offers.Dispose();
    }

    private void Follow(ServerConnection connection)
    {
        _departures.Decide(connection, lived: true);
        if (Primary is { } former)
        {
            former.NeededAt = _now;
            if (IsSilent(former))
                CountLoss();
            else
                former.LeftAt = _now;
        }

        if (connection == _candidate)
        {
            _candidate = null;
            if (connection.Reason == ConnectReason.Resume)
            {
                CountLoss();
                _statistics.Reconnects++;
            }
        }
        else if (_candidate is { Connected: false } late)
        {
            _candidate = null;
            _connections.Close(late);
        }

        _search.Stop();
        (Primary, Server, _lossCounted, Problem) = (connection, connection.Server, false, ClientProblem.None);
    }

    private bool IsSilent(ServerConnection connection) =>
        _now - connection.HeardAt > (connection.ServerWaits ? _options.WaitMax : _options.SilenceMax);

    private bool StandsBy(ServerConnection connection) => connection != Primary && connection != _candidate;

    private void Lose(ClientProblem problem) => (State, Problem, _lostAt) = (ClientState.Reconnecting, problem, _now);

    // A standby that takes over is quicker than the gateway; without one there is nothing to wait for.
    private void Search()
    {
        if (!_search.Active)
        {
            if (_now - _lostAt >= _options.StandbyGrace || !_connections.Open.Any(c => c != Primary && c.Connected))
                _search.Begin(_now, State == ClientState.Reconnecting);
        }
        else if (_search.Hopeless || _search.TimeIsUp(_now))
        {
            Fail(WhySearchFailed());
        }
        else if (_candidate is null && _search.Poll(_now) is { } found)
        {
            OwnPlanet = found.Planet;
            Enter(found.Ticket, found.Place!, found.Relay);
        }
        else if (_search.Problem.Reason != ProblemReason.None)
        {
            Problem = _search.Problem;
        }
    }

    private ClientProblem WhySearchFailed()
    {
        if (_search.Problem.Reason != ProblemReason.None)
            return _search.Problem;
        if (Problem.Reason != ProblemReason.None)
            return Problem;

        // The time limit ended the first attempt.
        return _candidate is { } candidate
            ? NotAdmitted(candidate)
            : new ClientProblem(ProblemReason.GatewayUnreachable, "The ticket request to the gateway did not complete in time.");
    }

    private static ClientProblem NotAdmitted(ServerConnection candidate) =>
        new(ProblemReason.ServerSilent, $"{candidate.Server} did not admit the player in time.");

    private void Enter(GameTicket ticket, ServerPlace place, RelayEntrance? relay)
    {
        if (!Player.IsNone && Player != ticket.Player)
        {
            Fail(new ClientProblem(ProblemReason.GatewayRefused, $"The gateway issued a ticket for player {ticket.Player} instead of {Player}."));
            return;
        }

        Player = ticket.Player;

        // A new login: connections of the old one stand by for nothing, and servers would end them as replaced.
        if (_login != ticket.Session)
            GiveUpAll();
        (_login, _relay) = (ticket.Session, relay);
        if (_connections.Find(place) is { } former)
            GiveUp(former);

        var reason = State == ClientState.Connecting ? ConnectReason.Join : ConnectReason.Resume;
        _candidate = _connections.Connect(place, reason, ticket.Ticket, ticket.Secret, _now);
    }

    private void StandByAsOffered()
    {
        while (_offers.TryTake(out var offer, out var place))
        {
            if (_connections.Find(place) is { } known)
            {
                known.NeededAt = _now;

                // Its process may have died and come back; then this connection is one to the dead.
                if (!StandsBy(known) || _now - known.SignOfLifeAt < _options.SilenceMax)
                    continue;

                GiveUp(known);
            }

            while (StandbyCount >= _options.StandbysMax)
                GiveUp(_connections.Open.Where(StandsBy).OrderBy(c => c.LeftAt is not null).ThenBy(c => c.NeededAt).First());
            _connections.Connect(place, ConnectReason.Standby, offer.Ticket.ToArray(), offer.Secret, _now);
            _statistics.Standbys++;
        }
    }

    private void OnEnded(ServerConnection connection, bool byServer, DenyReason deny)
    {
        _departures.Decide(connection, lived: byServer);
        if (connection == _candidate)
            OnRefused(connection, deny);
        else if (connection == Primary)
            OnPrimaryEnded(connection, deny);
    }

    private void OnRefused(ServerConnection candidate, DenyReason deny)
    {
        _candidate = null;
        if (!_search.Active || State == ClientState.Leaving)
            return; // The former server spoke again meanwhile.

        if (deny.IsFinal())
            Fail(deny.Describe($"{candidate.Server} refused the player"));
        else
            _search.Retry(deny.Describe($"{candidate.Server} did not accept the connection"), _now);
    }

    private void OnPrimaryEnded(ServerConnection primary, DenyReason deny)
    {
        Primary = null;
        if (State == ClientState.Leaving)
            return;

        if (deny == DenyReason.Left)
        {
            End(ClientState.Left, new ClientProblem(ProblemReason.Idle, "The player was logged out for being idle while others waited."));
            return;
        }

        CountLoss();
        if (deny.IsFinal())
            Fail(deny.Describe($"{primary.Server} ended the connection"));
        else if (State != ClientState.Reconnecting)
            Lose(deny.Describe($"{primary.Server} disconnected"));
        Server = "";
    }

    private void GiveUp(ServerConnection connection)
    {
        if (connection == Primary)
        {
            CountLoss();
            (Primary, Server) = (null, "");
        }

        if (connection == _candidate)
            _candidate = null;
        _departures.Decide(connection, lived: _now - connection.SignOfLifeAt < _options.SilenceMax);
        _connections.Close(connection);
    }

    private void GiveUpAll()
    {
        while (_connections.Open is [.., var last])
            GiveUp(last);
    }

    private void CountLoss()
    {
        if (!_lossCounted)
            _statistics.SessionsLost++;
        _lossCounted = true;
    }

    private void Fail(ClientProblem problem)
    {
        if (Primary is not null)
            CountLoss();
        End(ClientState.Failed, problem);
    }

    private void End(ClientState state, ClientProblem problem)
    {
        (State, Problem, Server) = (state, problem, "");
        _search.Stop();
        _offers.Clear();
        (Primary, _candidate) = (null, null);
        GiveUpAll();
    }
}
