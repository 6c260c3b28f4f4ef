using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>Brings clients and players together: logins, standby connections, reconnects, losses and logouts.</summary>
internal sealed class ClientSessions(
    TickContext context, OwnedRegions regions, PlayerRoster players, Func<OwnedRegion, PlayerId, bool> isTransferring) : IFrameReceiver
{
    /// <summary>Ticks between looks at where else a client should stand by: half a second.</summary>
    private const uint TicksPerOffer = 45;

    /// <summary>An offer is repeated with a fresh ticket after 20 s, in case the client lost that connection.</summary>
    private const uint OfferTicks = 20 * ProtocolLimits.TickRate;

    /// <summary>A client that showed no newer snapshot for a second does not count as playing.</summary>
    private const uint SeenTicksMax = ProtocolLimits.TickRate;

    /// <summary>Packets of inputs that a client may send in a tick: as many as it needs to repeat everything.</summary>
    private const int PacketsPerTick = 4;

    /// <summary>A planned move does not stop the client's prediction, unless it takes longer than a second.</summary>
    private const uint PlannedMoveTicks = ProtocolLimits.TickRate;

    private readonly Dictionary<int, Client> _clients = [];
    private readonly Dictionary<PlayerId, Client> _byPlayer = [];
    private readonly Goodbyes _goodbyes = new(context);
    private readonly Dictionary<MessageKind, ClientHandler> _handlers = [];
    private long _ticksByClock;

    /// <summary>Raised when a client's hello has named this server's game.</summary>
    public event Action<Client>? NamedGame;

    public event Action<Client>? Welcomed;

    /// <summary>Raised before a client that has said goodbye is dropped.</summary>
    public event Action<Client>? Leaving;

    public Dictionary<int, Client>.ValueCollection Clients => _clients.Values;

    public bool HasClients => _clients.Count > 0;

    /// <summary>The players whose clients are connected, standby connections included.</summary>
    public Dictionary<PlayerId, Client>.KeyCollection Connected() => _byPlayer.Keys;

    public Client? ClientOf(PlayerId player) => _byPlayer.GetValueOrDefault(player);

    /// <summary>Lets a later folder handle a kind of message.</summary>
    public void On(MessageKind kind, ClientHandler handler) => _handlers.Add(kind, handler);

    /// <summary>Whether the player's client proves to see what this server sends.</summary>
    public bool IsPlaying(Player player) =>
        player is { HasLeft: false, Client: { Seen.Tick: > 0 } client } && context.Tick - client.Seen.Tick < SeenTicksMax;

    public IsolatedLogins IsolatedLogins { get; } = new(context, players);

    public ClientInputs Inputs => field ??= new(context, players, attach: Arrived);

    public void Register(FrameRouter frames)
    {
        frames.On<LoggedOut>(OnLoggedOut);
        Inputs.Register(frames);
    }

    public void Connected(int connection, in Ticket ticket, ConnectReason reason)
    {
        var client = new Client(connection, ticket.Player, ticket.Session, ticket.Name, ticket.Standby, reason)
        {
            Join = ticket.Standby ? null : new JoinProgress(ticket.Nonce, ticket.Expires - Ticket.LifetimeMax, context.Tick),
            SinceTick = context.Tick,
        };
        if (context.Map.Advice.Isolations.Any(isolation => isolation.Player == client.Id && !isolation.IsSuspect))
        {
            if (!ticket.Standby)
                IsolatedLogins.Note(Load(client));
            TurnAway(client, DenyReason.Isolated);
            return;
        }

        if (_byPlayer.TryGetValue(client.Id, out var former))
        {
            if (former.Session > client.Session)
            {
                TurnAway(client, DenyReason.Replaced);
                return;
            }

            // The same player again: the newer connection has it. If the session is the same, the client has given up the older one itself.
            Drop(former, former.Session == client.Session ? DenyReason.Idle : DenyReason.Replaced);
        }

        var player = players.Find(client.Id);
        if (player is not null && player.Session > client.Session)
        {
            TurnAway(client, DenyReason.Replaced);
            return;
        }

        if (player is { IsKicked: true })
        {
            TurnAway(client, client.Session > player.Session ? DenyReason.Elsewhere : DenyReason.Kicked);
            return;
        }

        if (player is null && _clients.Count - players.Count > SimulationOptions.StandbyClientsMax)
        {
            TurnAway(client, DenyReason.Full);
            return;
        }

        _clients.Add(connection, client);
        _byPlayer[client.Id] = client;
        if (player is not null)
            Attach(player, client);
        else if (!client.Standby)
            context.Output.Requests.Add(client.Claim = Load(client));
    }

    public void Disconnected(int connection, bool isLost)
    {
        if (!_clients.TryGetValue(connection, out var client))
            return;

        var player = client.Player;
        TellJoin(client, DenyReason.Idle);
        Forget(client);
        if (player is null)
            return;

        if (isLost)
            players.CountDisconnect();
        player.CountLoss();
        player.LoseClient(lingers: true);
    }

    public void PathChanged(int connection, in ClientPath path)
    {
        if (_clients.TryGetValue(connection, out var client))
            client.Measured(path);
    }

    public void Message(int connection, ReadOnlySpan<byte> message)
    {
        if (message.IsEmpty || !_clients.TryGetValue(connection, out var client))
            return;

        using var visit = context.Trail.Enter(default, client.Id);
        switch ((MessageKind)message[0])
        {
            case MessageKind.Input or MessageKind.InputRun when !MustUpdate(client):
                if (Inputs.Take(client, message) is { } seen)
                    Saw(client, client.Player!, seen);
                break;

            case MessageKind.ActionTail when client.KnowsGame && message.Length > GameAction.TailOffset:
                (client.Tails ??= new ActionTails()).Take(message);
                break;

            case MessageKind.GameHello when GameHello.TryRead(message, out var hello) && hello.Game == context.BuiltGame?.Name:
                client.KnowsGame = true;
                NamedGame?.Invoke(client);
                break;

            case MessageKind.PlanetHello when PlanetHello.TryRead(message, out var planet):
                client.PlanetKey = planet.Key;
                break;

            case MessageKind.ExtensionsOffered when client.Extensions is null && ExtensionList.TryRead(message, out var offer):
                var answer = new ExtensionList(IsAnswer: true, offer.Extensions & ExtensionList.Known);
                client.Extensions = answer.Extensions;
                context.Output.CommitClient(connection, answer.Write(context.Output.Reserve(ExtensionList.Size)), Delivery.Reliable);
                break;

            case MessageKind.Leave when message.Length == 1:
                Leave(client, DenyReason.Left, isLogout: true);
                break;
            case var kind:
                _handlers.GetValueOrDefault(kind)?.Invoke(client, message);
                break;
        }
    }

    private void OnLoggedOut(string from, in LoggedOut frame)
    {
        var (player, session) = frame;

        if (_byPlayer.TryGetValue(player, out var client) && client.Session == session)
            Leave(client, DenyReason.Left, isLogout: true);
        else
            _goodbyes.Add(player, session, isLogout: true);
    }

    /// <summary>As if the player had said goodbye, but for the reason that its client is told.</summary>
    public void Kick(PlayerId id, DenyReason reason = DenyReason.Kicked)
    {
        players.Find(id)?.Kick();
        if (_byPlayer.TryGetValue(id, out var client))
            Leave(client, reason);
    }

    /// <summary>The player's record was read and claimed, or not.</summary>
    public void Loaded(PlayerLoad load)
    {
        IsolatedLogins.Loaded(load);
        if (!_clients.TryGetValue(load.Connection, out var client) || client.Player is not null)
            return;

        if (load.Outcome != LoadOutcome.Claimed)
        {
            Drop(client, load.Outcome switch
            {
                LoadOutcome.Replaced => DenyReason.Replaced,
                LoadOutcome.Elsewhere when context.Map.Advice.Isolations.Any(one => !one.IsSuspect && one.Covers(load.Region)) =>
                    DenyReason.Isolated,
                LoadOutcome.Elsewhere => DenyReason.Elsewhere,
                LoadOutcome.Banned => DenyReason.Kicked,
                _ => DenyReason.Unavailable,
            });
            return;
        }

        // The row is the newest state only if this server held the region, and did not have the player, from the request until now (rule J1).
        if (players.Contains(load.Player) || regions.Of(load.Region) is not { IsAuthoritative: true } region ||
            client.Claim?.Regions.GetValueOrDefault(region.Id) != region.Epoch)
        {
            Drop(client, DenyReason.Elsewhere);
            return;
        }

        // The database has gone back, and the region that the player went to has not rewritten its row yet (rule C2).
        if (region.FormerPlayers.IsOutdated(load.Player, load.Epoch - 1, context.Tick))
        {
            Drop(client, DenyReason.Unavailable);
            return;
        }

        if (players.Population >= context.Options.Seats)
        {
            Drop(client, DenyReason.Full);
            return;
        }

        using var visit = context.Trail.Enter(default, load.Player);
        var place = load.Place ?? context.Options.SpawnPlace(context.Planet, load.Player);
        var player = new Player(load.Player, client.Name, client.Session, load.Epoch, region)
        {
            Body = new PlayerBody(place.RelativeTo(region.Origin), load.Flight.Velocity, BodyFlags.None, 0, load.Flight.Fuel),
            Inventory = load.Inventory,
            Progress = load.Progress,
            Game = PlayerGameState.Of(load.Extension),
            Time = TimeBudget.Calm(context.Now),
            Changed = true,
        };
        player.BeginEntrance(isNew: load.Place is null);
        players.Admit(player);
        Attach(player, client);
    }

    /// <summary>A player came to this server by a transfer or a promotion: its client may be standing by.</summary>
    public void Arrived(Player player)
    {
        if (_byPlayer.TryGetValue(player.Id, out var client))
            client.Claim = null;

        var goodbye = _goodbyes.Of(player);
        if (player is { Client: null, IsKicked: false } && client?.Session >= player.Session && !(goodbye?.Session >= client.Session))
            Attach(player, client);
        else if (goodbye is { IsLogout: var isLogout })
            player.Leave(isLogout);
    }

    /// <summary>Once a tick: welcomes clients, drops those that may not stay, and offers standby connections.</summary>
    public void Step()
    {
        // By the clock: just when this server leaves ticks out, honest clients send all that they may.
        var ticks = context.Now * ProtocolLimits.TickRate / 1_000_000;
        var packets = (int)Math.Clamp((ticks - _ticksByClock) * PacketsPerTick, 0, Client.PacketsMax);
        _ticksByClock = ticks;
        foreach (var region in regions.Due)
        {
            foreach (var player in region.Players)
            {
                // A server that takes the region over must not count an orderly logout as a lost session.
                if (player.IsLeaving(context.Tick) && !player.LossCounted)
                    player.CountLoss();
                if (player.Client is not { } client)
                    continue;

                client.PacketsLeft = Math.Min(client.PacketsLeft + packets, Client.PacketsMax);
                if (player.Conduct.IsUnbearable)
                {
                    // The player stays as after a lost connection, and with it what its client did: coming back at once does not help.
                    player.LoseClient(lingers: true);
                    Drop(client, DenyReason.Misconduct);
                    continue;
                }

                if (MustUpdate(client) && context.Tick - client.SinceTick > Client.HelloTicksMax)
                {
                    player.LoseClient(lingers: false);
                    Drop(client, DenyReason.Version);
                    continue;
                }

                Greet(player, client);
                if (!region.IsAuthoritative && !(region.Lifecycle.IsLogClosed && context.Tick - region.Lifecycle.LogClosedTick < PlannedMoveTicks))
                    TellToWait(client);
                if (region.IsAuthoritative && client.Welcomed && (context.Tick + (uint)client.Connection) % TicksPerOffer == 0)
                    Offer(region, player, client);
            }
        }
    }

    /// <summary>Welcomes those who have arrived, so that their inputs can be applied before the next <see cref="Step"/>.</summary>
    public void GreetArrivals()
    {
        foreach (var player in players.All)
        {
            if (player is { ArrivalUnconfirmed: true, Client: { } client })
                Greet(player, client);
        }
    }

    /// <summary>The map changed: a new replica or a new neighbour is offered at once, since a move may follow soon.</summary>
    public void FollowMap()
    {
        foreach (var region in regions)
        {
            foreach (var player in region.Players)
            {
                if (region.IsAuthoritative && player.Client is { Welcomed: true } client)
                    Offer(region, player, client);
            }
        }
    }

    /// <summary>Says goodbye to everyone.</summary>
    public void Shutdown()
    {
        foreach (var client in _clients.Values)
            Refuse(client.Connection, DenyReason.ShuttingDown);
        _clients.Clear();
        _byPlayer.Clear();
    }

    /// <summary>This server has no authority over the player any more; whoever has will welcome the client.</summary>
    public void Drop(Player player, DenyReason reason)
    {
        var client = player.Client;
        _goodbyes.Forget(player.Id);
        players.Depart(player);
        if (client is not null)
            Drop(client, reason);
    }

    // While a region has an open transfer of the player, the row may be older than the player at the transfer's target.
    private LoadPlayer Load(Client client) => new(
        client.Connection, client.Id, client.Session, RegionId.At(context.Options.SpawnPlace(context.Planet, client.Id), RegionId.LevelMax),
        regions.Where(region => region is { IsAuthoritative: true, View.IsProvisional: false } && !isTransferring(region, client.Id))
            .ToDictionary(region => region.Id, region => region.Epoch))
    {
        Bases = [.. regions.SelectMany(region => region.Unsaved.Bases.Values)],
    };

    private void Attach(Player player, Client client)
    {
        client.Claim = null;
        client.Welcomed = false;
        client.Seen = default;
        client.Join = client.Join is { } join ? join with { PlayerTick = context.Tick } : null;

        // It is told what was applied and goes on from there; what another one wanted beyond that is not its wish.
        player.Inputs.Reset(player.Inputs.Applied, player.Pose);
        client.Backlog = default;
        client.Tails = null;
        player.Stance.Restart();
        player.Attendance.ActiveTick = context.Tick;

        // A lost session counts once, whoever notices: the server that saw the connection go, or else the one that sees the player come back.
        if (client.Resumes && !player.LossCounted)
            players.CountDisconnect();
        client.Resumes = false;
        player.Attach(client);
    }

    private void Saw(Client client, Player player, SnapshotsSeen seen)
    {
        if (seen.Tick > context.Tick || seen.Tick < client.Seen.Tick || seen == client.Seen)
            return;

        client.Seen = seen;
        TellJoin(client, DenyReason.None);

        // Before the welcome, this is a late packet from the player's earlier stay on this server.
        if (!player.ArrivalUnconfirmed || !client.Welcomed)
            return;

        player.ConfirmArrival();
        players.CountArrival();
    }

    /// <summary>
    /// A client says goodbye to every server that it has a connection to, since its player may be between two of them: whichever has it lets
    /// it go as soon as it may.
    /// </summary>
    public void Leave(Client client, DenyReason reason, bool isLogout = false)
    {
        Leaving?.Invoke(client);
        client.Player?.Leave(isLogout);
        if (client.Player is null or { IsFrozen: true })
        {
            _goodbyes.Add(client.Id, client.Session, isLogout);
            if (isLogout)
                _goodbyes.Forward(client);
        }

        Drop(client, reason);
    }

    // A frozen player may have gone on elsewhere. A new login knows no higher epoch, even on a standby connection, and would take it for the newest state.
    private void Greet(Player player, Client client)
    {
        player.TakeSession();
        if (player is { Region.IsAuthoritative: true, IsShown: true } && !client.Welcomed && !MustUpdate(client) &&
            !(player.IsFrozen && (client.Join is not null || client.Session > player.Session)))
            Welcome(player.Region, player, client);
    }

    private bool MustUpdate(Client client) => client.PlanetKey != context.Planet.Key ||
        (context is { Game: not null, Options.RefuseClientsWithoutGame: true } && !client.KnowsGame) ||
        (context is { Game: not null, HasScenery: true } && client is { KnowsGame: true, SeesScenery: false });

    private void TellToWait(Client client)
    {
        if (client.ToldToWait || !client.Welcomed)
            return;

        client.ToldToWait = true;
        context.Output.Reserve(1)[0] = (byte)MessageKind.Wait;
        context.Output.CommitClient(client.Connection, 1, Delivery.Reliable);
    }

    private void Welcome(OwnedRegion region, Player player, Client client)
    {
        var welcome = new Welcome(
            context.Tick, region.Id, region.Epoch, player.Epoch, player.Inputs.Applied, player.Id, context.Incarnation,
            context.Planet.Seed, (uint)context.Planet.RadiusMetres, context.Server);
        context.Output.CommitClient(client.Connection, welcome.Write(context.Output.Reserve(Contracts.Protocol.Welcome.SizeMax)), Delivery.Reliable);
        client.Welcomed = true;
        client.ToldToWait = false;
        client.Offers.Clear();
        Welcomed?.Invoke(client);
        Offer(region, player, client);
    }

    /// <summary>Offers the replica of the player's region, and the owners of those that it is near.</summary>
    private void Offer(OwnedRegion region, Player player, Client client)
    {
        OfferServer(player, client, region.View.Replica);
        var place = player.Place;
        foreach (var border in region.Borders)
        {
            foreach (var view in border.Regions)
            {
                if (view.Open && view.Region.DistanceMetres(place) < RegionId.BorderZoneMetres)
                    OfferServer(player, client, border.Peer);
            }
        }
    }

    private void OfferServer(Player player, Client client, string? name)
    {
        var isKnown = name is not null && client.Offers.TryGetValue(name, out var last) && last.Incarnation == context.Map.Server(name)?.Incarnation &&
            context.Tick - last.Tick < OfferTicks;
        if (!isKnown)
            players.Offer(player, client, name);
    }

    private void Drop(Client client, DenyReason reason)
    {
        TurnAway(client, reason);
        Forget(client);
    }

    private void TurnAway(Client client, DenyReason reason)
    {
        TellJoin(client, reason);
        Refuse(client.Connection, reason);
    }

    private void TellJoin(Client client, DenyReason refused)
    {
        if (client.Join is not { } join)
            return;

        client.Join = null;
        var playerTick = join.PlayerTick ?? context.Tick;
        context.Output.Requests.Add(new PlayerJoined(
            client.Id, join.Ticket, join.TicketIssued, client.Player?.Region.Id ?? default, refused, playerTick - join.SinceTick, context.Tick - playerTick));
    }

    private void Forget(Client client)
    {
        _clients.Remove(client.Connection);
        if (_byPlayer.GetValueOrDefault(client.Id) == client)
            _byPlayer.Remove(client.Id);
        client.Player?.Detach();
    }

    private void Refuse(int connection, DenyReason reason) => context.Output.Requests.Add(new DisconnectClient(connection, reason));
}

internal delegate void ClientHandler(Client client, ReadOnlySpan<byte> message);
