using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Certificates;
using PlanetarySurvival.Gateway.Edge;
using PlanetarySurvival.Gateway.Friends;
using PlanetarySurvival.Gateway.Games;
using PlanetarySurvival.Gateway.Home;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.MissionControl;
using PlanetarySurvival.Gateway.Monitoring;
using PlanetarySurvival.Gateway.Operators;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Gateway.Rankings;
using PlanetarySurvival.Gateway.Reference;
using PlanetarySurvival.Gateway.Routes;
using PlanetarySurvival.Gateway.Safeguards;
using PlanetarySurvival.Gateway.Sessions;
using PlanetarySurvival.Gateway.Storage;
using PlanetarySurvival.Gateway.Teleports;
using PlanetarySurvival.Gateway.Tickets;

namespace PlanetarySurvival.Gateway;

/// <summary>Composes the gateway, for the program and for tests that host it in their own process.</summary>
internal static class GatewayApp
{
    public static WebApplication Build(string[] args, Action<IServiceCollection>? configure = null)
    {
        var builder = WebApplication.CreateBuilder(args);

        builder.AddServiceDefaults();
        builder.AddEndpointsWithCertificate();
        builder.AddSafeguards();
        builder.AddProblems();
        builder.AddStorage();
        builder.AddMap();
        builder.AddAdmission();
        builder.AddPasswords();
        builder.AddProviders();
        builder.AddAccounts();
        builder.AddSessions();
        builder.AddOperators();
        builder.AddTickets();
        builder.AddEdge();
        builder.AddTeleports();
        builder.AddGames();
        builder.AddRankings();
        builder.AddRoutes();
        builder.AddMonitoring();
        builder.AddMissionControl();
        builder.AddReference();
        configure?.Invoke(builder.Services);

        var app = builder.Build();

        app.UseSafeguards();
        app.UseProblems();
        app.UseHosts();
        app.MapDefaultEndpoints();
        app.UseAdmission();
        app.UseMiddleware<AccessCheck>();
        app.MapHome();
        app.MapAccounts();
        app.MapLinkedIdentities();
        app.MapSessions();
        app.MapOperators();
        app.MapMutes();
        app.MapTickets();
        app.MapFriends();
        app.MapTeleports();
        app.MapGames();
        app.MapMesh();
        app.MapRankings();
        app.MapMonitoring();
        app.MapMissionControl();
        app.MapReference();
        app.MapRoutes();
        return app;
    }
}
