using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Operators;
using PlanetarySurvival.GameServer.Peers;
using PlanetarySurvival.GameServer.Query;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Telemetry;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer;

/// <summary>Composes the game server, for the program and for tests that host it in their own process.</summary>
internal static class GameServerApp
{
    public static WebApplication Build(string[] args, Action<IServiceCollection>? configure = null, GameDefinition? game = null)
    {
        var builder = WebApplication.CreateBuilder(args);

        builder.AddServiceDefaults();
        builder.AddEndpoints();
        builder.AddTelemetry();
        builder.AddStorage(game);
        builder.AddJournal();
        builder.AddConnections();
        builder.AddSimulation();
        builder.AddOperators();
        builder.AddTerrain();
        builder.AddPeers();
        builder.AddMesh();
        builder.AddQuery();
        configure?.Invoke(builder.Services);

        var app = builder.Build();

        app.MapDefaultEndpoints();
        app.UseMeshSecret();
        OtherReleases.Map(app);
        app.MapPeers();
        app.MapTelemetry();
        app.MapPlanet();
        app.MapGossip();
        return app;
    }
}
