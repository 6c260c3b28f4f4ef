using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Sessions;

/// <summary>Brings clients and players together: joins, stand-bys, take-overs, losses, farewells.</summary>
internal sealed class ClientSessions(ServerWorld world, ChatStage chat) : IFrameReceiver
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
    private readonly Goodbyes _goodbyes = new(world);
    private long _ticksByClock;

    public bool HasClients => _clients.Count > 0;

    /// <summary>The players whose clients are connected, standby connections included.</summary>
    public Dictionary<PlayerId, Client>.KeyCollection Connected() => _byPlayer.Keys;

    public bool IsConnected(PlayerId player) => _byPlayer.ContainsKey(player);

    /// <summary>Whether the player's client proves to see what this server sends.</summary>
    public bool IsPlaying(Player player) =>
        player is { HasLeft: false, Client: { Seen.Tick: > 0 } client } && world.Tick - client.Seen.Tick < SeenTicksMax;

    public IsolatedLogins IsolatedLogins { get; } = new(world);

    private ClientInputs Inputs => field ??= new(world, attach: Arrived);

    public void Register(FrameRouter frames)
    {
        frames.On<LoggedOut>(OnLoggedOut);
        Inputs.Register(frames);
    }

    public void Connected(int connection, in Ticket ticket, ConnectReason reason)
    {
        var client = new Client(connection, ticket.Player, ticket.Session, ticket.Name, ticket.Standby, reason)
        {
            Join = ticket.Standby ? null : new JoinProgress(ticket.Nonce, ticket.Expires - Ticket.LifetimeMax, world.Tick),
            Chat = new ClientChat(world.Tick),
            SinceTick = world.Tick,
        };
        if (world.Map.Advice.Isolations.Any(isolation => isolation.Player == client.Id && !isolation.IsSuspect))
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

        var player = world.Players.GetValueOrDefault(client.Id);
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

        if (player is null && _clients.Count - world.Players.Count > SimulationOptions.StandbyClientsMax)
        {
            TurnAway(client, DenyReason.Full);
            return;
        }

        _clients.Add(connection, client);
        _byPlayer[client.Id] = client;
        if (player is not null)
            Attach(player, client);
        else if (!client.Standby)
            world.Output.Requests.Add(client.Claim = Load(client));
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
            world.Disconnects++;
        player.LossCounted = true;
        player.Attendance.IsDisconnectPending = true;
        player.Changed = true;
        player.LingerUntilTick = world.LingerUntilTick;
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

        using var visit = world.Trail.Enter(default, client.Id);
        switch ((MessageKind)message[0])
        {
            case MessageKind.Input or MessageKind.InputRun when !LacksRequiredGame(client):
                if (Inputs.Take(client, message) is { } seen)
                    Saw(client, client.Player!, seen);
                break;

            case MessageKind.ActionTail when client.KnowsGame && message.Length > GameAction.TailOffset:
                (client.Tails ??= new ActionTails()).Take(message);
                break;

            case MessageKind.GroundHeld:
                GroundStage.Held(client, message);
                break;

            case MessageKind.Say or MessageKind.NumberedSay or MessageKind.ChatResume or MessageKind.PlayerReport:
                chat.OnMessage(client, message);
                client.Player?.Attendance.ActiveTick = world.Tick;
                break;

            case MessageKind.GameHello when GameHello.TryRead(message, out var hello) && hello.Game == world.BuiltGame?.Name:
                client.Components = new ComponentFeed(world.Tick);
                break;

            case MessageKind.ExtensionsOffered when client.Extensions is null && ExtensionList.TryRead(message, out var offer):
                var answer = new ExtensionList(IsAnswer: true, offer.Extensions & ExtensionList.Known);
                client.Extensions = answer.Extensions;
                world.Output.CommitClient(connection, answer.Write(world.Output.Reserve(ExtensionList.Size)), Delivery.Reliable);
                break;

            case MessageKind.Leave when message.Length == 1:
                Leave(client, DenyReason.Left, isLogout: true);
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
        if (world.Players.TryGetValue(id, out var player))
            (player.LingerUntilTick, player.IsKicked) = (world.Tick, true);
        if (_byPlayer.TryGetValue(id, out var client))
            Leave(client, reason);
    }

    public void ReportEnded(StoreReport request, ReportOutcome outcome)
    {
        if (_byPlayer.TryGetValue(request.Reporter, out var client))
            chat.Reports.Answer(client, new ReportAnswer(request.Report.Request, outcome));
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
                LoadOutcome.Elsewhere when world.Map.Advice.Isolations.Any(one => !one.IsSuspect && one.Covers(load.Region)) =>
                    DenyReason.Isolated,
                LoadOutcome.Elsewhere => DenyReason.Elsewhere,
                LoadOutcome.Banned => DenyReason.Kicked,
                _ => DenyReason.Unavailable,
            });
            return;
        }

        // The row is the newest state only if this server held the region, and did not have the player, from the request until now (rule J1).
        if (world.Players.ContainsKey(load.Player) || world.Region(load.Region) is not { IsAuthoritative: true } region ||
            client.Claim?.Regions.GetValueOrDefault(region.Id) != region.Epoch)
        {
            Drop(client, DenyReason.Elsewhere);
            return;
        }

        // The database has gone back, and the region that the player went to has not rewritten its row yet (rule C2).
        if (region.RecentSaves.IsOutdated(load.Player, load.Epoch - 1, world.Tick))
        {
            Drop(client, DenyReason.Unavailable);
            return;
        }

        if (world.Population >= world.Options.Seats)
        {
            Drop(client, DenyReason.Full);
            return;
        }

        using var visit = world.Trail.Enter(default, load.Player);
        var place = load.Place ?? world.Options.SpawnPlace(world.Planet, load.Player);
        var player = new Player(load.Player, client.Name, client.Session, load.Epoch, region)
        {
            Body = new PlayerBody(place.RelativeTo(region.Origin), load.Flight.Velocity, BodyFlags.None, 0, load.Flight.Fuel),
            Entrance = load.Place is null ? Entrance.New : Entrance.Returning,
            Inventory = load.Inventory,
            Progress = load.Progress,
            Game = PlayerGameState.Of(load.Extension),
            Time = TimeBudget.Calm(world.Now),
            Changed = true,
        };
        world.Admit(player);
        Attach(player, client);
    }

    /// <summary>A player came to this server by a transfer or a promotion: its client may be standing by.</summary>
    public void Arrived(Player player)
    {
        if (_byPlayer.TryGetValue(player.Id, out var client))
            client.Claim = null;

        var goodbye = _goodbyes.Of(player);
        if (player is { Client: null, IsKicked: false } && client?.Session >= player.Session && !(goodbye?.Session >= client.Session))
        {
            Attach(player, client);
        }
        else if (goodbye is { IsLogout: var isLogout })
        {
            player.LingerUntilTick = world.Tick;
            if (isLogout)
                player.Attendance.LogOut();
        }
    }

    /// <summary>Welcomes, snapshots' prerequisites, offers and chat; once a tick.</summary>
    public void Step()
    {
        // By the clock: just when this server leaves ticks out, honest clients send all that they may.
        var ticks = world.Now * ProtocolLimits.TickRate / 1_000_000;
        var packets = (int)Math.Clamp((ticks - _ticksByClock) * PacketsPerTick, 0, Client.PacketsMax);
        _ticksByClock = ticks;
        foreach (var region in world.DueRegions)
        {
            foreach (var player in region.Players)
            {
                // A server that takes the region over must not count an orderly logout as a lost session.
                if (player.IsLeaving(world.Tick) && !player.LossCounted)
                    player.LossCounted = player.Changed = true;
                if (player.Client is not { } client)
                    continue;

                client.PacketsLeft = Math.Min(client.PacketsLeft + packets, Client.PacketsMax);
                if (player.Conduct.IsUnbearable)
                {
                    // The player stays as after a lost connection, and with it what its client did: coming back at once does not help.
                    player.LingerUntilTick = world.LingerUntilTick;
                    player.Attendance.IsDisconnectPending = true;
                    Drop(client, DenyReason.Misconduct);
                    continue;
                }

                if (LacksRequiredGame(client) && world.Tick - client.SinceTick > Client.HelloTicksMax)
                {
                    player.LingerUntilTick = world.Tick;
                    player.Attendance.IsDisconnectPending = true;
                    Drop(client, DenyReason.Version);
                    continue;
                }

                Greet(player, client);
                if (!region.IsAuthoritative && !(region.Lifecycle.IsLogClosed && world.Tick - region.Lifecycle.LogClosedTick < PlannedMoveTicks))
                    TellToWait(client);
                if (region.IsAuthoritative && client.Welcomed && (world.Tick + (uint)client.Connection) % TicksPerOffer == 0)
                    Offer(region, player, client);
            }
        }

        foreach (var client in _clients.Values)
            chat.Step(client);
        chat.Heard.Step();
        chat.Filters.Step(Connected());
    }

    /// <summary>Welcomes those who have arrived, so that their inputs can be applied before the next <see cref="Step"/>.</summary>
    public void GreetArrivals()
    {
        foreach (var player in world.Players.Values)
        {
            if (player is { ArrivalUnconfirmed: true, Client: { } client })
                Greet(player, client);
        }
    }

    /// <summary>The map changed: a new backup or a new neighbour is offered at once, since a move may follow soon.</summary>
    public void FollowMap()
    {
        foreach (var region in world.Regions)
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
        world.Depart(player);
        if (client is not null)
            Drop(client, reason);
    }

    // While a region has an open transfer of the player, the row may be older than the player at the transfer's target.
    private LoadPlayer Load(Client client) => new(
        client.Connection, client.Id, client.Session, RegionId.At(world.Options.SpawnPlace(world.Planet, client.Id), RegionId.LevelMax),
        world.Regions.Where(region => region is { IsAuthoritative: true, View.IsProvisional: false } && !region.Transfers.IsLeaving(client.Id))
            .ToDictionary(region => region.Id, region => region.Epoch))
    {
        Bases = [.. world.Regions.SelectMany(region => region.Unsaved.Bases.Values)],
    };

    private void Attach(Player player, Client client)
    {
        player.Client = client;
        client.Player = player;
        client.Claim = null;
        client.Welcomed = false;
        client.Seen = default;
        client.Join = client.Join is { } join ? join with { PlayerTick = world.Tick } : null;

        // It is told what was applied and goes on from there; what another one wanted beyond that is not its wish.
        player.Inputs.Reset(player.Inputs.Applied, player.Pose);
        client.Backlog = default;
        client.Tails = null;
        player.Stance.Restart();
        player.Attendance.HasLoggedOut = false;
        player.Attendance.ActiveTick = world.Tick;
        TakeSession(player, client);

        // A lost session counts once, whoever notices: the server that saw the connection go, or else the one that sees the player come back.
        if (client.Resumes && !player.LossCounted)
            world.Disconnects++;
        client.Resumes = false;
        player.LossCounted = false;
        player.Changed = player.Unsaved = true;
    }

    /// <summary>A frozen player keeps the session that it was frozen in, so that every owner of its region can tell a newer login.</summary>
    private static void TakeSession(Player player, Client client)
    {
        if (client.Session <= player.Session || player.IsFrozen)
            return;

        player.Session = client.Session;
        player.IsLoginAnnounced = false;
        player.Changed = player.Unsaved = true;
    }

    private void Saw(Client client, Player player, SnapshotsSeen seen)
    {
        if (seen.Tick > world.Tick || seen.Tick < client.Seen.Tick || seen == client.Seen)
            return;

        client.Seen = seen;
        TellJoin(client, DenyReason.None);

        // Before the welcome, this is a late packet from the player's earlier stay on this server.
        if (!player.ArrivalUnconfirmed || !client.Welcomed)
            return;

        player.ArrivalUnconfirmed = false;
        world.Transfers++;
    }

    /// <summary>
    /// A client says goodbye to every server that it has a connection to, since its player may be between two of them: whichever has it lets
    /// it go as soon as it may.
    /// </summary>
    public void Leave(Client client, DenyReason reason, bool isLogout = false)
    {
        // Its last words may have arrived in this same tick.
        chat.Step(client);
        if (client.Player is { } player)
            player.LingerUntilTick = world.Tick;
        if (isLogout)
            client.Player?.Attendance.LogOut();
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
        TakeSession(player, client);
        if (player is { Region.IsAuthoritative: true, IsVisible: true, HasLeft: false } && !client.Welcomed && !LacksRequiredGame(client) &&
            !(player.IsFrozen && (client.Join is not null || client.Session > player.Session)))
            Welcome(player.Region, player, client);
    }

    private bool LacksRequiredGame(Client client) => world is { Game: not null, Options.RefuseClientsWithoutGame: true } && !client.KnowsGame;

    private void TellToWait(Client client)
    {
        if (client.ToldToWait || !client.Welcomed)
            return;

        client.ToldToWait = true;
        world.Output.Reserve(1)[0] = (byte)MessageKind.Wait;
        world.Output.CommitClient(client.Connection, 1, Delivery.Reliable);
    }

    private void Welcome(OwnedRegion region, Player player, Client client)
    {
        var welcome = new Welcome(
            world.Tick, region.Id, region.Epoch, player.Epoch, player.Inputs.Applied, player.Id, world.Incarnation,
            world.Planet.Seed, (uint)world.Planet.RadiusMetres, world.Server);
        world.Output.CommitClient(client.Connection, welcome.Write(world.Output.Reserve(Contracts.Protocol.Welcome.SizeMax)), Delivery.Reliable);
        client.Welcomed = true;
        client.ToldToWait = false;
        client.Offers.Clear();
        ChatStage.Welcomed(client);
        Offer(region, player, client);
    }

    /// <summary>Offers the backup of the player's region, and the owners of those that it is near.</summary>
    private void Offer(OwnedRegion region, Player player, Client client)
    {
        OfferServer(player, client, region.View.Backup);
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
        var isKnown = name is not null && client.Offers.TryGetValue(name, out var last) && last.Incarnation == world.Map.Server(name)?.Incarnation &&
            world.Tick - last.Tick < OfferTicks;
        if (!isKnown)
            world.Offer(player, client, name);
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
        var playerTick = join.PlayerTick ?? world.Tick;
        world.Output.Requests.Add(new PlayerJoined(
            client.Id, join.Ticket, join.TicketIssued, client.Player?.Region.Id ?? default, refused, playerTick - join.SinceTick, world.Tick - playerTick));
    }

    private void Forget(Client client)
    {
        _clients.Remove(client.Connection);
        if (_byPlayer.GetValueOrDefault(client.Id) == client)
            _byPlayer.Remove(client.Id);
        if (client.Player is not { } player)
            return;

        client.Player = null;
        player.Client = null;
    }

    private void Refuse(int connection, DenyReason reason) => world.Output.Requests.Add(new DisconnectClient(connection, reason));
}
