using Microsoft.AspNetCore.Authorization;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Map;

/// <summary>The map of the mesh, and the page that shows it.</summary>
internal static class MapSetup
{
    public static void AddMap(this WebApplicationBuilder builder)
    {
        builder.AddMeshSecret();
        builder.Services.AddOptions<MeshOptions>().BindConfiguration(MeshOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton(services =>
            new MeshBoard(services.GetRequiredService<IOptions<MeshOptions>>().Value.Coordinators.Length));
        builder.Services.AddSingleton<ClosureBoard>();
        builder.Services.AddSingleton<CallTimeouts>();
        builder.Services.AddHostedService<MeshPoller>();
        builder.Services.AddHealthChecks().AddCheck<MapHealthCheck>("map").AddCheck<DatabaseReadiness>("database")
            .AddCheck<ActiveHealthCheck>(HealthSetup.ActiveCheck);
    }

    public static void MapMesh(this WebApplication app)
    {
        app.MapGet("/v1/mesh", ShowAsync)
            .RequireAuthorization(AdmissionSetup.LocalDevelopmentOrToken)
            .WithSummary("Get the mesh status: leader and totals, and with an API key the game servers and regions").Produces<MeshReport>();
        app.MapBoundaries();
    }

    // Any player's token may read the totals. Servers and regions show where players are, so they need an API key.
    private static async Task<IResult> ShowAsync(HttpContext context, MeshBoard board, ClosureBoard closures, IAuthorizationService authorization)
    {
        var withDetails = (await authorization.AuthorizeAsync(context.User, context, AdmissionSetup.LocalDevelopmentOrKey)).Succeeded;
        return Results.Json(withDetails ? MeshReport.Of(board.Current, closures) : MeshReport.TotalsOf(board.Current));
    }
}
