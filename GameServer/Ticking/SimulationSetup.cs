using Microsoft.Extensions.Options;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>Adds the simulation and the loop that runs it.</summary>
internal static class SimulationSetup
{
    public static WebApplicationBuilder AddSimulation(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<SimulationOptions>()
            .BindConfiguration(SimulationOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddOptions<PlanetOptions>()
            .BindConfiguration(PlanetOptions.Section).ValidateDataAnnotations().ValidateOnStart();

        builder.Services.AddSingleton(services =>
        {
            var planet = services.GetRequiredService<IOptions<PlanetOptions>>().Value;
            try
            {
                return services.GetRequiredService<HostedGame>().Definition?.CreatePlanet(planet.Seed, planet.RadiusMetres)
                    ?? new Planet(planet.Seed, planet.RadiusMetres);
            }
            catch (InvalidOperationException mistake)
            {
                throw new OptionsValidationException(PlanetOptions.Section, typeof(PlanetOptions), [mistake.Message]);
            }
        });
        builder.Services.AddSingleton(services =>
        {
            var (identity, game) = (services.GetRequiredService<ServerIdentity>(), services.GetRequiredService<HostedGame>().Definition);
            foreach (var handler in game?.Handlers ?? [])
                services.GetRequiredService<ServerMetrics>().HandlerFailed(handler.Name, times: 0);
            var simulation = new Simulation.Simulation(
                identity.Name, identity.Incarnation, services.GetRequiredService<Planet>(),
                services.GetRequiredService<IOptions<SimulationOptions>>().Value, services.GetRequiredService<IOptions<TerrainOptions>>().Value, game)
            {
                Stopwatch = () => MonotonicClock.NowMicroseconds,
                SnapshotWorkers = services.GetRequiredService<SnapshotThreads>(),
            };
            simulation.Context.Trail.Stopwatch = simulation.Stopwatch;
            if (simulation.HandlerTimes is { } times)
                services.GetRequiredService<ServerMetrics>().Handlers = (game!.Handlers, times);
            return simulation;
        });
        builder.Services.AddSingleton(services =>
            new SnapshotThreads(services.GetRequiredService<IOptions<SimulationOptions>>().Value.SnapshotThreads));
        builder.Services.AddSingleton<TickMeter>();
        builder.Services.AddSingleton<TrailFile>();
        builder.Services.AddSingleton<TickTimer>();
        builder.Services.AddSingleton<LoadGovernor>();
        builder.Services.AddSingleton<StatusWatch>();
        builder.Services.AddSingleton<ServerTick>();
        builder.Services.AddSingleton(services =>
        {
            var tick = services.GetRequiredService<ServerTick>();
            var simulation = services.GetRequiredService<Simulation.Simulation>();
            return new TickLoop(
                tick.Run, tick.React, WarmUp.Finish, tick.RunLast, services.GetRequiredService<TickTimer>(),
                services.GetRequiredService<TickMeter>(),
                services.GetRequiredService<ServerMetrics>(), services.GetRequiredService<IHostApplicationLifetime>(),
                services.GetRequiredService<ILogger<TickLoop>>())
            { Trail = simulation.Context.Trail, HasClients = () => simulation.HasClients };
        });
        builder.Services.AddHostedService(services => services.GetRequiredService<TickLoop>());
        builder.Services.AddHostedService<TickWatch>();
        builder.Services.AddHealthChecks().AddCheck<TickHealth>("ticks", tags: ["live"]);
        return builder;
    }
}
