using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.OpenApi;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.MeshCoordinator.Operations;

internal static class OperationsSetup
{
    /// <summary>The HTTP API for operators under <c>/v1/mesh</c>, and its description under <c>/openapi/v1.json</c>.</summary>
    public static void AddOperations(this IHostApplicationBuilder builder)
    {
        builder.Services.ConfigureHttpJsonOptions(json =>
        {
            json.SerializerOptions.PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower;
            json.SerializerOptions.NumberHandling = JsonNumberHandling.Strict;
        });
        builder.Services.AddProblemDetails();
        builder.Services.AddHttpContextAccessor();
        builder.Services.AddOpenApi(document => document
            .Introduce("coordinator API", "Region assignments and operator actions. Any coordinator accepts requests.")
            .AddDocumentTransformer((description, _, _) =>
            {
                description.AddComponent<IOpenApiSecurityScheme>("secret", new OpenApiSecurityScheme
                {
                    Type = SecuritySchemeType.Http,
                    Scheme = "bearer",
                    Description = "The mesh secret, or an API key through the gateway. On a coordinator, GET /v1/mesh/map and /v1/gossip need no secret.",
                });
                description.Security = [new() { [new OpenApiSecuritySchemeReference("secret", description)] = [] }];
                return Task.CompletedTask;
            }));
        builder.Services.AddSingleton<LeaderCalls>();
    }

    public static void MapOperations(this WebApplication app)
    {
        app.MapOpenApi();
        app.MapMeshMap();

        var any = app.MapGroup("/v1/mesh").RequireMeshSecret()
            .WithMetadata(new ProducesResponseTypeMetadata(StatusCodes.Status401Unauthorized, typeof(void)))
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        any.MapTakeover();

        var mesh = any.MapGroup("").AddEndpointFilter<LeaderAnswers>();
        mesh.MapServers();
        mesh.MapRegions();
        mesh.MapBalancing();
        mesh.MapIsolations();
        mesh.MapClock();
    }
}
