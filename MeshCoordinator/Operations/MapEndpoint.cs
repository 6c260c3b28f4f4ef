using System.Text.Json;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Registration;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary><c>GET /v1/mesh/map</c>: what this coordinator has applied, for whoever asks. Who has it already is told so.</summary>
internal static class MapEndpoint
{
    public static void MapMeshMap(this IEndpointRouteBuilder routes) => routes.MapGet("/v1/mesh/map", WriteAsync)
        .WithSummary("Get the leader and the committed map of servers and regions")
        .WithDescription("With If-None-Match, the response is 304 if the map has not changed.")
        .Produces(StatusCodes.Status200OK, contentType: "application/json").Produces(StatusCodes.Status304NotModified);

    private static async Task WriteAsync(HttpContext context, IMeshLog log, Leaderships leaderships)
    {
        var (leadership, leads, state) = (leaderships.Current(), log.Leading is not null, log.Applied);
        var tag = $"\"{leadership.Term}-{leadership.Leader}-{leads}-{state.Revision}\"";
        context.Response.Headers.ETag = tag;
        if (context.Request.Headers.IfNoneMatch.Contains(tag))
        {
            context.Response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        context.Response.ContentType = "application/json; charset=utf-8";
        await using var json = new Utf8JsonWriter(context.Response.BodyWriter);
        json.WriteStartObject();
        json.WriteString("self", leadership.Self);
        json.WriteString("leader", leadership.Leader);
        json.WriteNumber("term", leadership.Term);
        json.WriteBoolean("leads", leads);
        MeshMapJson.WriteFields(json, state);
        json.WriteEndObject();
    }
}
