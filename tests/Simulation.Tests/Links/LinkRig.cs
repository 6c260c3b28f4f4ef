using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>
/// The SDK, the native transport and the simulation, joined by simulated links in simulated time. The first server owns the regions at
/// the pole with x above 0; a second one, if any, owns the others, and each is the other's replica.
/// The benchmark <c>links</c> uses it too.
/// </summary>
internal sealed class LinkRig : TimeProvider, IDisposable
{
    /// <summary>Datagrams move this often in each tick.</summary>
    private const int StepsPerTick = 8;

    private const double StepSeconds = 1.0 / ProtocolLimits.TickRate / StepsPerTick;

    private long _steps;
    private ulong _lastPlayer;

    public LinkRig(GameDefinition? game = null, int servers = 1, EntityRecord[]? stored = null, SimulationOptions? options = null)
    {
        Game = ClientGame = game;
        Stored = stored ?? [];
        Servers = [.. Enumerable.Range(0, servers).Select(index => new LinkServer(this, index, options ?? new()))];
        var regions =
            from x in new[] { 1, -1 }
            from z in new[] { 1, -1 }
            let owner = x > 0 ? Servers[0] : Servers[^1]
            let replica = Array.Find(Servers, server => server != owner)
            select new RegionView(
                RegionId.At(GameRig.Beside(x, z), 0), 1, owner.Name, owner.Incarnation, replica?.Name, replica?.Incarnation ?? default,
                IsReplicaSynced: replica is not null, Open: true, Moving: false);
        Map = new MeshView(
            1, Servers.Select(server => new ServerView(server.Name, server.Incarnation, true, true, "127.0.0.1", server.Port, "")), regions);
        foreach (var server in Servers)
            server.Start();
        Run(0.3);
    }

    public GameDefinition? Game { get; }

    /// <summary>The build that players join with.</summary>
    public GameDefinition? ClientGame { get; set; }

    public EntityRecord[] Stored { get; }

    public MeshView Map { get; }

    public LinkServer[] Servers { get; }

    public List<LinkPlayer> Players { get; } = [];

    /// <summary>Where each player enters the world.</summary>
    public Dictionary<PlayerId, WorldPosition> Places { get; } = [];

    public TimeSpan Now => TimeSpan.FromSeconds(1 + _steps * StepSeconds);

    public long Micros => Now.Ticks / TimeSpan.TicksPerMicrosecond;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Now.Ticks;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddYears(56) + Now;

    public LinkServer OwnerOf(WorldPosition place) => Servers.Single(server => server.Name == Map.RegionAt(place)!.Owner);

    /// <summary>Logs a player in with the SDK, and runs until it plays.</summary>
    /// <param name="place">Where it begins.</param>
    /// <param name="conditions">Its link.</param>
    /// <param name="seed">Of its link and its movements.</param>
    /// <param name="isReleased">Whether it uses protocol 5 without any extension.</param>
    /// <param name="makesInputs">False if it only polls.</param>
    public LinkPlayer Join(WorldPosition place, NetworkConditions conditions, int seed = 1, bool isReleased = false, bool makesInputs = true)
    {
        var player = new LinkPlayer(this, Enter(place), conditions, seed, isReleased);
        player.Play = makesInputs ? player.Play : player.Client.Poll;
        Players.Add(player);
        RunUntil(() => player.Client.State is Client.ClientState.Playing or Client.ClientState.Failed);
        return player;
    }

    /// <summary>Adds a player who talks with its hands, and has no link.</summary>
    public Extra AddExtra(WorldPosition place)
    {
        var extra = new Extra(OwnerOf(place), Enter(place), Game);
        OwnerOf(place).Extras.Add(extra);
        return extra;
    }

    /// <summary>Adds extras in a circle of 4 m around a place near the pole.</summary>
    public void AddCrowd(int count, double x, double z)
    {
        for (var i = 0; i < count; i++)
            AddExtra(GameRig.Beside(x + 4 * Math.Cos(Math.Tau * i / count), z + 4 * Math.Sin(Math.Tau * i / count)));
    }

    public void Run(double seconds)
    {
        for (var left = (long)Math.Round(seconds / StepSeconds); left > 0; left--)
            Step();
    }

    /// <exception cref="TimeoutException">The condition does not hold in time.</exception>
    public void RunUntil(Func<bool> condition, int seconds = 30)
    {
        for (var until = Now + TimeSpan.FromSeconds(seconds); !condition(); Step())
        {
            if (Now > until)
                throw new TimeoutException($"The condition does not hold after {seconds} simulated seconds.");
        }
    }

    public void Dispose() => Players.ForEach(player => player.Dispose());

    private PlayerId Enter(WorldPosition place)
    {
        Places[new PlayerId(++_lastPlayer)] = place;
        return new PlayerId(_lastPlayer);
    }

    private void Step()
    {
        _steps++;
        foreach (var player in Players)
            player.Step();
        if (_steps % StepsPerTick != 0)
            return;

        foreach (var server in Servers)
            server.Tick();
    }
}
