using System.Diagnostics;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Game;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Native.Tests;

/// <summary>A client of the Unity package, a gateway and a server on real sockets, with one simulated clock.</summary>
internal sealed class Scene : IDisposable
{
    public const string Password = "a long password";

    public static readonly PlayerId Player = new(0x1234_5678_9abc_def0);

    private readonly FakeTimeProvider _clock = new(DateTimeOffset.UtcNow);

    public Scene(string? manifest = null, Option options = Option.NoTerrain, Axes axes = Axes.Unity, int viewMetres = 25)
    {
        Library.Load();
        Clients.Time = _clock;
        Gateway = new TestGateway(Player) { Target = Server };
        Client = new PlanetaryClient(Gateway.Address.ToString(), manifest, options, detailMetres: 25, viewMetres, axes);
    }

    public TestGameServer Server { get; } = new("game-server-0", Player) { Begin = () => TestGameServer.AtSpawn(Player) };

    /// <summary>Replaces <see cref="Server"/> after <see cref="Simulate"/>.</summary>
    public SimulatedServer? Simulated { get; private set; }

    public TestGateway Gateway { get; }

    public PlanetaryClient Client { get; }

    public Controls Controls { get; set; }

    /// <summary>All events so far, with their texts.</summary>
    public List<(ClientEvent Event, string Name, string Text)> Events { get; } = [];

    /// <summary>Sees each event while its texts are valid.</summary>
    public Action<ClientEvent>? OnEvent { get; set; }

    public static string Generated(string file) => File.ReadAllText(SourceRoot.Find("tests", "Ops.Tests", "Golden", file));

    /// <summary>Before the login: lets the real simulation of a game answer at the server's address.</summary>
    public SimulatedServer Simulate(GameDefinition game)
    {
        Server.Kill();
        return Simulated = new SimulatedServer(Server.Name, Server.Port, game);
    }

    public void LogIn()
    {
        Finish(Client.CreateAccount("ada", Password));
        Assert.Equal(Failure.None, Finish(Client.LogIn("ada", Password)).Event.Failure);
    }

    public void Play()
    {
        LogIn();
        Client.Connect();
        RunUntil(() => Client.Player.Flags.HasFlag(Flag.OnGround));
    }

    public (ClientEvent Event, string Name, string Text) Finish(uint request) => Await(EventKind.RequestDone, request);

    public (ClientEvent Event, string Name, string Text) Await(EventKind kind, uint number = 0)
    {
        RunUntil(() => Events.Exists(IsIt));
        return Events.Find(IsIt);

        bool IsIt((ClientEvent Event, string, string) one) => (one.Event.Kind, one.Event.Number) == (kind, number);
    }

    public void RunUntil(Func<bool> condition)
    {
        for (var since = Stopwatch.StartNew(); !condition(); Thread.Yield())
        {
            Assert.True(since.Elapsed < Wait.Limit,
                $"Waited in vain; the client is {Client.Player.State}: {Client.GetText(TextKind.Problem)}");
            Run(1);
        }
    }

    public void Run(int ticks)
    {
        for (var i = 0; i < ticks; i++)
        {
            TickServer();
            Client.Update(Controls);
            while (Client.NextEvent(out var next))
            {
                Events.Add((next, next.Name.ToString(), next.Text.ToString()));
                OnEvent?.Invoke(next);
            }
        }
    }

    /// <summary>The gateway answers in real time, so the clock stands still during the login and while a ticket is requested.</summary>
    public void TickServer()
    {
        var ticket = Clients.Call(Client.Handle, 0, static (client, _) => client.PendingTicket is { IsCompleted: false } ? Status.None : 0);
        if (ticket == Status.None || Client.Player.State == State.Idle)
            return;

        _clock.Advance(TimeSpan.FromSeconds(1.0 / ProtocolLimits.TickRate));
        Server.Tick();
        Simulated?.Tick(_clock.GetUtcNow());
    }

    public void SendComponents(byte[] block)
    {
        var message = new byte[1024];
        var writer = new WireWriter(message);
        writer.Byte((byte)MessageKind.ComponentUpdates);
        new ComponentUpdate { Id = Player.Value, IsPlayer = true, Components = block }.Write(ref writer);
        Server.SendRaw(message[..writer.Length]);
        RunUntil(() => Client.Player.Flags.HasFlag(Flag.GameActive));
    }

    public void Dispose()
    {
        Client.Dispose();
        Simulated?.Dispose();
        Server.Dispose();
        Gateway.Dispose();
    }
}
