using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>A player with the SDK, stepped 90 times a second by a thread of its own.</summary>
internal sealed class Walker : IAsyncDisposable
{
    /// <summary>With which all log in.</summary>
    public const string Password = "correct horse battery";

    private readonly ITestMesh _mesh;
    private readonly GatewayClient _gateway;
    private readonly Thread _thread;
    private readonly Lock _lock = new();
    private readonly Dictionary<uint, ActionResult> _answers = [];
    private volatile bool _stopping;

    private Walker(ITestMesh mesh, GatewayClient gateway, PlayerLogin login, GameClientOptions options)
    {
        _mesh = mesh;
        _gateway = gateway;
        Login = login;
        Client = new GameClient(login, options);
        Client.ActionAnswered += answer => _answers[answer.Number] = answer;
        _thread = new Thread(Run) { IsBackground = true, Name = login.Name };
    }

    public PlayerLogin Login { get; }

    public GameClient Client { get; }

    /// <summary>The next input; null stands still without making one.</summary>
    public volatile Func<GameClient, PlayerInput>? Behaviour;

    public static async Task<Walker> EnterAsync(
        ITestMesh mesh, string name, bool relay = false, GameTransport transport = GameTransport.Native, Spawn? spawn = null,
        GameDefinition? game = null)
    {
        var gateway = new GatewayClient(mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(name, Password);
        if (spawn is not null)
            await spawn.SaveAsync(mesh, name);
        var login = new PlayerLogin(gateway, name, Password);
        await login.LogInAsync();
        var walker = new Walker(
            mesh, gateway, login, new GameClientOptions { UseRelay = relay, Transport = transport, SearchMax = Wait.Limit, Game = game });
        walker.Client.Connect();
        walker._thread.Start();
        await walker.UntilAsync(client => client.State == ClientState.Playing, "plays");
        return walker;
    }

    /// <summary>Around the pole, through the regions that meet there, from one to the next about every two seconds; gathers now and then.</summary>
    public static Func<GameClient, PlayerInput> AroundThePole { get; } = client =>
    {
        var made = client.Statistics.InputsMade;
        var (x, z) = (made / 180 % 4) switch { 0 => (6, 6), 1 => (6, -6), 2 => (-6, -6), _ => (-6, 6) };
        var east = x - client.Position.X / (double)WorldPosition.UnitsPerMetre;
        var north = z - client.Position.Z / (double)WorldPosition.UnitsPerMetre;
        var yaw = (ushort)(int)(Math.Atan2(east, north) / Math.Tau * 65536);
        return new PlayerInput(0, 127, yaw, 0, PlayerButtons.Run | (made % 60 < 5 ? PlayerButtons.Gather : 0));
    };

    public T Read<T>(Func<GameClient, T> what)
    {
        lock (_lock)
            return what(Client);
    }

    /// <summary>Waits for a condition. A time-out says how the player and the mesh were by then.</summary>
    public async Task UntilAsync(Func<GameClient, bool> condition, string what)
    {
        try
        {
            await Wait.UntilAsync(() => Read(condition), $"{Client.Name} {what}");
        }
        catch (TimeoutException timeout)
        {
            var player = Read(client => $"{client.State} {client.Problem} on {client.Server} at {client.Position}, {client.Statistics}");
            throw new TimeoutException($"{timeout.Message}\nPlayer: {player}\nMesh: {await DescribeMeshAsync()}\n{await _mesh.DiagnoseAsync()}", timeout);
        }
    }

    /// <summary>Does something and waits for the answer. The walker has to make inputs: actions ride in them.</summary>
    public async Task<ActionResult> DoAsync(Func<GameClient, uint> action)
    {
        var number = Read(action);
        await UntilAsync(_ => _answers.ContainsKey(number), "is told what came of it");
        return Read(_ => _answers[number]);
    }

    /// <summary>Makes no further inputs and waits until all are safe.</summary>
    public async Task SettleAsync()
    {
        Behaviour = null;
        await UntilAsync(client => client.Statistics.InputsSafe == client.Statistics.InputsMade, "knows all its inputs to be safe");
    }

    /// <summary>Logs out, and joins again in the step that confirms the logout.</summary>
    public async Task RejoinAsync()
    {
        lock (_lock)
        {
            Client.StateChanged += Join;
            Client.Leave();
        }

        await UntilAsync(client => client.State == ClientState.Playing, "plays again");

        void Join(ClientState state)
        {
            if (state != ClientState.Left)
                return;

            Client.StateChanged -= Join;
            Client.Connect();
        }
    }

    public async ValueTask DisposeAsync()
    {
        Read(client =>
        {
            client.Leave();
            return true;
        });
        await UntilAsync(client => client.State is ClientState.Left or ClientState.Failed, "leaves");
        _stopping = true;
        _thread.Join();
        Client.Dispose();
        _gateway.Dispose();
    }

    private async Task<string> DescribeMeshAsync()
    {
        try
        {
            return await _mesh.Gateway.GetStringAsync("/v1/mesh");
        }
        catch (Exception problem) when (problem is HttpRequestException or TaskCanceledException)
        {
            return problem.Message;
        }
    }

    private void Run()
    {
        var schedule = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / 90));
        while (!_stopping && schedule.WaitForNextTickAsync().AsTask().GetAwaiter().GetResult())
        {
            lock (_lock)
            {
                if (Behaviour is { } behaviour && Client.State == ClientState.Playing)
                    Client.Step(behaviour(Client));
                else if (Client.State is not (ClientState.Left or ClientState.Failed))
                    Client.Poll();
            }
        }

        schedule.Dispose();
    }
}
