using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Stages;

/// <summary>
/// One client, some servers and a gateway over real sockets, all ticked by the test's thread on one simulated clock: a tick is 1/90 s of
/// theirs, however long it takes.
/// </summary>
internal sealed class Stage : IDisposable
{
    public static readonly PlayerId Player = new(0x1234_5678_9abc_def0);
    private static readonly TimeSpan WallTimeMax = Wait.Limit;

    private readonly List<TestGameServer> _servers = [];
    private readonly GatewayClient _gatewayClient;
    private readonly Random _random = new(9133);

    // Kept until the client takes it, so that the player's walk does not depend on how many ticks the gateway took to answer.
    private PlayerInput? _next;
    private double _ticksDue;

    public Stage(GameClientOptions? options = null)
    {
        // On a busy machine, the first ticket could expire during the warm-up.
        WarmUp.Done.Wait();
        Gateway = new TestGateway(Player);
        _gatewayClient = new GatewayClient(Gateway.Address);
        Login = new PlayerLogin(_gatewayClient, "ada", "a long password");
        Client = new GameClient(Login, options, Clock);
    }

    public FakeTimeProvider Clock { get; } = new(DateTimeOffset.UtcNow);

    public TestGateway Gateway { get; }

    public GatewayClient GatewayClient => _gatewayClient;

    public PlayerLogin Login { get; }

    public GameClient Client { get; }

    /// <summary>Ticked with the servers, if there is one.</summary>
    public TestRelay? Relay { get; set; }

    /// <summary>All inputs that the client took, in order.</summary>
    public List<PlayerInput> Made { get; } = [];

    /// <summary>What the client's steps and frames allocated on this thread since it was set to zero; null: it is not measured.</summary>
    public long? StepBytesAllocated { get; set; }

    public TestGameServer Server(string name, int port = 0)
    {
        var server = new TestGameServer(name, Player, port) { Begin = () => TestGameServer.AtSpawn(Player) };
        _servers.Add(server);
        return server;
    }

    /// <summary>A server that the client plays on.</summary>
    public async Task<TestGameServer> PlayAsync(TestGameServer? server = null)
    {
        server ??= Server("game-server-0");
        Gateway.Target = server;
        await _gatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);
        Client.Connect();
        RunUntil(() => Client.State == ClientState.Playing);
        return server;
    }

    public void Run(int ticks, bool stepping = true)
    {
        for (var i = 0; i < ticks; i++)
            Tick(stepping);
    }

    public void RunUntil(Func<bool> condition, bool stepping = true)
    {
        var until = TimeProvider.System.GetTimestamp();
        while (!condition())
        {
            Assert.True(
                TimeProvider.System.GetElapsedTime(until) < WallTimeMax,
                    $"Waited in vain; the client is {Client.State}: {Client.Problem} ({Client.Statistics})");
            Tick(stepping);
        }
    }

    /// <summary>Lets the client stand still until the server has applied every input.</summary>
    public void Settle(TestGameServer server) =>
        RunUntil(() => server.Acting!.Applied == Made.Count && Client.Statistics.InputsApplied == Made.Count, stepping: false);

    /// <summary>Every input arrived once, in order.</summary>
    public void AssertAllArrived(TestGameServer server)
    {
        Settle(server);
        Assert.Equal(Made, server.Acting!.History);
    }

    public void Dispose()
    {
        Client.Dispose();
        foreach (var server in _servers)
            server.Dispose();
        _gatewayClient.Dispose();
        Gateway.Dispose();
    }

    /// <summary>One tick in which the player wants nothing.</summary>
    public void Stand() => Tick(default(PlayerInput));

    /// <summary>Lets the time of a frame pass, in which the servers tick as often as is due. The test then calls the client.</summary>
    public void Pass(double seconds)
    {
        AdvanceClock(seconds);
        for (_ticksDue += seconds * ProtocolLimits.TickRate; _ticksDue >= 1; _ticksDue--)
        {
            foreach (var server in _servers)
                server.Tick();
        }
    }

    // The gateway responds in real time. If the clock ran meanwhile, the machine's speed would decide whether the client times out.
    public static void WaitForTicket(Task? request) =>
        Assert.True(request is null || Task.WaitAny([request], WallTimeMax) == 0, "The ticket request did not complete.");

    private void AdvanceClock(double seconds)
    {
        WaitForTicket(Client.PendingTicket);
        Clock.Advance(TimeSpan.FromSeconds(seconds));
    }

    private void Tick(bool stepping) => Tick(
        stepping ? _next ??= new PlayerInput((sbyte)_random.Next(-127, 128), 127, (ushort)_random.Next(65536), 0, (PlayerButtons)_random.Next(8)) : null);

    private void Tick(PlayerInput? wanted)
    {
        AdvanceClock(1.0 / ProtocolLimits.TickRate);
        Relay?.Tick();
        foreach (var server in _servers)
            server.Tick();
        Relay?.Tick();

        if (wanted is not { } input)
        {
            Client.Poll();
            return;
        }

        var before = StepBytesAllocated is null ? 0 : Allocations.SoFar();
        var made = Client.Step(input);
        Client.Frame();
        StepBytesAllocated += GC.GetAllocatedBytesForCurrentThread() - before;
        if (!made)
            return;

        Made.Add(input);
        _next = null;
    }
}
