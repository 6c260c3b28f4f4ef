using PlanetarySurvival.GameServer;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Operators;
using PlanetarySurvival.GameServer.Peers;
using PlanetarySurvival.GameServer.Query;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Telemetry;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.GameServer.Ticking;

return await ServerProcess.RunAsync(() =>
{
    var builder = WebApplication.CreateBuilder(args);

    builder.AddServiceDefaults();
    builder.AddEndpoints();
    builder.AddTelemetry();
    builder.AddStorage();
    builder.AddJournal();
    builder.AddConnections();
    builder.AddSimulation();
    builder.AddOperators();
    builder.AddTerrain();
    builder.AddPeers();
    builder.AddMesh();
    builder.AddQuery();

    var app = builder.Build();

    app.MapDefaultEndpoints();
    app.UseMeshSecret();
    app.MapPeers();
    app.MapTelemetry();
    app.MapPlanet();
    app.MapGossip();
    return app;
});
