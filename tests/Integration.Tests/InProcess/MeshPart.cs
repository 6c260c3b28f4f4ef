using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.Gateway;
using PlanetarySurvival.MeshCoordinator;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>One service of an <see cref="InProcessMesh"/>. It keeps its name, ports and folder when it starts again.</summary>
internal abstract class MeshPart(string name, params string[] endpoints)
{
    public string Name => name;

    /// <summary>Its ports, by the names of their settings under <c>Endpoints</c>.</summary>
    public Dictionary<string, int> Ports { get; } =
        endpoints.ToDictionary(endpoint => endpoint, endpoint => FreePorts.Next(endpoint == "Game" ? GameServerPart.LiteNetLibOffset : 0));

    public bool IsRunning => Service is { HasExited: false };

    protected InProcessService? Service { get; set; }

    public async Task StartAsync(IReadOnlyDictionary<string, string> shared, string folder, Action<string> log)
    {
        var settings = new Dictionary<string, string>(shared) { ["Mesh__Name"] = name };
        foreach (var (endpoint, port) in Ports)
            settings[$"Endpoints__{endpoint}"] = $"{port}";
        Service = await StartAsync(settings, Path.Combine(folder, name), line => log($"{name}: {line}"));
    }

    /// <summary>Stops it as SIGTERM does.</summary>
    public async Task StopAsync()
    {
        await Service!.StopAsync();
        await KillAsync();
    }

    /// <summary>Ends it without a word to the others.</summary>
    public virtual async Task KillAsync()
    {
        await using var service = Service;
        Service = null;
    }

    protected abstract Task<InProcessService> StartAsync(Dictionary<string, string> settings, string folder, Action<string> log);
}

internal sealed class CoordinatorPart(int index) : MeshPart($"mesh-coordinator-{index}", "Http", "Grpc", "Gossip")
{
    /// <summary>Raft speaks TCP on the port on which gossip speaks UDP.</summary>
    public string Address => $"127.0.0.1:{Ports["Gossip"]}";

    public string GrpcUrl => $"https://127.0.0.1:{Ports["Grpc"]}";

    protected override Task<InProcessService> StartAsync(Dictionary<string, string> settings, string folder, Action<string> log)
    {
        settings["Raft__Self"] = Address;
        settings["Raft__DataFolder"] = folder;

        // All services share the speed of this process, so a slow one says nothing about a server.
        settings["Planning__ExcludeServers"] = "false";
        return InProcessService.StartAsync(CoordinatorApp.Build, settings, log);
    }
}

internal sealed class GatewayPart() : MeshPart("gateway", "Http", "Https", "Edge")
{
    protected override Task<InProcessService> StartAsync(Dictionary<string, string> settings, string folder, Action<string> log)
    {
        settings["ASPNETCORE_ENVIRONMENT"] = "Development";
        settings["Accounts__CheapHashPrefix"] = "bot-";
        settings["ReturnToSpawn__Delay"] = "00:00:05";
        return InProcessService.StartAsync(GatewayApp.Build, settings, log, services => services.AddSingleton(new CallTimeouts { Factor = 10 }));
    }
}

internal sealed class GameServerPart(int index, GameDefinition game) : MeshPart($"game-server-{index}", "Http", "Grpc", "Gossip", "Game", "Query")
{
    public const int LiteNetLibOffset = 3;

    private volatile bool _isKilled;

    public Guid Incarnation { get; private set; }

    /// <summary>The tick ends first, and says no goodbye to clients and peers.</summary>
    public override async Task KillAsync()
    {
        if (Service is not { } service)
            return;

        Service = null;
        _isKilled = true;
        await service.Services.GetRequiredService<TickLoop>().StopAsync(CancellationToken.None);
        await service.AbandonAsync();
    }

    protected override Task<InProcessService> StartAsync(Dictionary<string, string> settings, string folder, Action<string> log)
    {
        _isKilled = false;
        Incarnation = Guid.NewGuid();
        settings["Mesh__Incarnation"] = $"{Incarnation}";
        settings["Mesh__Lease"] = "00:00:03";
        settings["Mesh__Build"] = "test";
        settings["Journal__Folder"] = folder;
        settings["Game__ActivateInNewWorld"] = "true";
        return InProcessService.StartAsync(
            (args, configure) => GameServerApp.Build(args, configure, game), settings, log, services => services.AddSingleton(KillableLoop));
    }

    private TickLoop KillableLoop(IServiceProvider services)
    {
        var tick = services.GetRequiredService<ServerTick>();
        var simulation = services.GetRequiredService<Simulation.Simulation>();
        return new TickLoop(
            tick.Run, tick.React, WarmUp.Finish, RunLast, services.GetRequiredService<TickTimer>(), services.GetRequiredService<TickMeter>(),
            services.GetRequiredService<ServerMetrics>(), services.GetRequiredService<IHostApplicationLifetime>(),
            services.GetRequiredService<ILogger<TickLoop>>())
        { Trail = simulation.Context.Trail, HasClients = () => simulation.HasClients };

        void RunLast()
        {
            if (!_isKilled)
                tick.RunLast();
        }
    }
}
