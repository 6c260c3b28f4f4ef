using System.Diagnostics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

/// <summary>
/// Game servers and a crowd in one thread, without sockets or encryption. Each of the four regions at the pole has an owner and a
/// replica. A message takes one tick, and 1 % of the unreliable ones are lost.
/// </summary>
internal sealed class CrowdRig
{
    public const double LossShare = 0.01;

    private const int TicksPerPathReport = 9;
    private const int LoginsPerTick = 10;

    private readonly Dictionary<PlayerId, WorldPosition> _places = [];
    private readonly string[] _names;
    private readonly Guid[] _incarnations;
    private readonly MeshView _map;
    private readonly GameDefinition? _game;

    /// <param name="servers">With two, the first owns the regions with x above 0. With four, each owns one.</param>
    /// <param name="options">Of all servers.</param>
    /// <param name="stored">The entities that the regions have.</param>
    /// <param name="game">With one, all clients know it and get its streams.</param>
    public CrowdRig(int servers, SimulationOptions options, EntityRecord[]? stored = null, GameDefinition? game = null)
    {
        _game = game;
        _names = [.. Enumerable.Range(0, servers).Select(index => $"game-server-{index}")];
        _incarnations = [.. Enumerable.Range(1, servers).Select(number => new Guid(number, 0, 0, new byte[8]))];
        Servers = [.. _names.Select((name, i) => new Simulation(name, _incarnations[i], GameRig.Planet, options, new(), game))];
        Hosts = [.. Enumerable.Range(0, servers).Select(index => new Host(this, index, stored ?? []))];
        BusyTicks = new long[servers];
        var regions = new (int X, int Z)[] { (1, 1), (-1, 1), (1, -1), (-1, -1) }.Select((corner, i) => new RegionView(
            RegionId.At(GameRig.Beside(corner.X, corner.Z), 0), 1, _names[i % servers], _incarnations[i % servers],
            _names[(i + 1) % servers], _incarnations[(i + 1) % servers], IsReplicaSynced: true, Open: true, Moving: false));
        var views = _names.Select((name, i) => new ServerView(name, _incarnations[i], true, true, "127.0.0.1", 7000, ""));
        _map = new MeshView(1, views, regions);
        foreach (var host in Hosts)
        {
            if (game is not null)
                host.Simulation.ActivateGame();
            host.Simulation.JournalBegun();
            foreach (var peer in Hosts.Where(peer => peer != host))
                host.Link(peer);
            host.Simulation.MapChanged(_map);
        }

        Run(30);
    }

    public Simulation[] Servers { get; }

    public RigServer[] Hosts { get; }

    public List<Walker> Walkers { get; } = [];

    /// <summary>For each server, the <see cref="Stopwatch"/> ticks that its simulation has taken.</summary>
    public long[] BusyTicks { get; }

    public uint Tick { get; private set; }

    /// <summary>What congestion control would report of every client's link.</summary>
    public int LinkBytesPerSecond { get; set; } = 64_000;

    /// <summary>Logs a player in, with standby connections to the other servers. Its id is its connection on each.</summary>
    public Walker Join(double x, double z, bool hasFarTier = false)
    {
        var walker = new Walker(Walkers.Count + 1);
        var place = _places[walker.Id] = GameRig.Beside(x, z);
        Walkers.Add(walker);
        var extensions = (hasFarTier ? ProtocolExtensions.FarTier : default) | (_game is null ? default : ProtocolExtensions.Streams);
        Span<byte> message = stackalloc byte[GameHello.SizeMax];
        for (var i = 0; i < Servers.Length; i++)
        {
            var isStandby = _map.RegionAt(place)!.Owner != _names[i];
            var ticket = new Ticket(walker.Id, 1, DateTimeOffset.MaxValue, default, default, isStandby, _names[i], "walker");
            Servers[i].ClientConnected(Walkers.Count, ticket, isStandby ? ConnectReason.Standby : ConnectReason.Join);
            Servers[i].ClientMessage(Walkers.Count, message[..new ExtensionList(IsAnswer: false, extensions).Write(message)]);
            if (_game is not null)
                Servers[i].ClientMessage(Walkers.Count, message[..new GameHello(_game.Name).Write(message)]);
        }

        return walker;
    }

    /// <summary>Logs in players who walk about in a square. The first of them watch the others.</summary>
    public void Gather(int players, Square square, bool hasFarTier, int watchers)
    {
        var random = new Random(players);
        for (var i = 0; i < players; i++)
        {
            var (x, z) = square.Pick(random);
            var walker = Join(x, z, hasFarTier);
            walker.Square = square;
            walker.Watcher = i < watchers ? new Watcher(this, walker.Id) : null;
            if (i % LoginsPerTick == 0)
                Run(1);
        }
    }

    /// <summary>The player as the server has it that may move it; null while it is between two.</summary>
    public Player? Find(PlayerId id) => Servers
        .Select(server => server.Players.Find(id)).FirstOrDefault(player => player is { IsFrozen: false });

    public void Run(int ticks)
    {
        for (var i = 0; i < ticks; i++)
            Step();
    }

    private void Step()
    {
        Tick++;
        Walkers.ForEach(walker => walker.Step(Tick));
        for (var index = 0; index < Servers.Length; index++)
            Step(index);
        foreach (var host in Hosts)
            host.Loop.HandOut();
    }

    private void Step(int index)
    {
        var server = Servers[index];
        var now = 1_000_000 + Tick * 1_000_000L / ProtocolLimits.TickRate;
        Hosts[index].Drain(now);
        for (var connection = 1; connection <= Walkers.Count && Tick % TicksPerPathReport == 1; connection++)
            server.ClientPathChanged(connection, new ClientPath(22, (float)LossShare, LinkBytesPerSecond, 0));

        var began = Stopwatch.GetTimestamp();
        foreach (var walker in Walkers)
        {
            if (walker.Server == index)
                server.ClientMessage((int)walker.Id.Value, walker.Packet);
        }

        Hosts[index].Step(DateTimeOffset.UnixEpoch.AddYears(56).AddMicroseconds(now));
        BusyTicks[index] += Stopwatch.GetTimestamp() - began;
    }

    private sealed class Host(CrowdRig rig, int index, EntityRecord[] stored) : RigServer(rig.Servers[index], stored, rig._places)
    {
        public override void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message) =>
            rig.Walkers[entry.Connection - 1].Receive(index, message, rig.Tick + 1);

        public override void SendToPeer(string peer, ReadOnlySpan<byte> frame)
        {
            var began = Stopwatch.GetTimestamp();
            base.SendToPeer(peer, frame);
            rig.BusyTicks[Array.IndexOf(rig._names, peer)] += Stopwatch.GetTimestamp() - began;
        }
    }
}

/// <summary>A square on the ground near the pole: its middle and its edge, in metres.</summary>
internal readonly record struct Square(double X, double Z, double Edge = 100)
{
    /// <summary>Within one region, and too far from its neighbours for ghosts.</summary>
    public static Square Inland => new(200, 200);

    /// <summary>Where four regions meet.</summary>
    public static Square Corner => new(0, 0);

    public (double X, double Z) Pick(Random random) => (X + Edge * (random.NextDouble() - 0.5), Z + Edge * (random.NextDouble() - 0.5));
}
