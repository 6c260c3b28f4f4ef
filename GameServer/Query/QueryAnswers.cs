using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.GameServer.Query;

/// <summary>Answers a server browser, one line of JSON for a line of request. It gives only totals of the whole mesh.</summary>
internal sealed class QueryAnswers(
    ServerIdentity identity, MeshCensus census, IOptions<SimulationOptions> options, IOptions<PlanetOptions> planet,
    IOptions<EndpointOptions> endpoints)
{
    private int Seats => census.Servers * options.Value.Seats;

    /// <summary>
    /// The answer to <c>info</c>, <c>players</c>, <c>rules</c> or <c>ping</c>, bare or as <c>{"query":"info"}</c>; an error line for anything
    /// else.
    /// </summary>
    public string Answer(ReadOnlySpan<byte> line) => Query(line) switch
    {
        "info" => Info().ToJsonString(),
        "players" => new JsonObject { ["players"] = census.Players }.ToJsonString(),
        "rules" => Rules().ToJsonString(),
        "ping" => """{"pong":true}""",
        _ => Error("Ask info, players, rules or ping."),
    };

    /// <summary>The same over UDP, for server browsers that speak A2S.</summary>
    public byte[] Answer(SourceQuestion question) => question switch
    {
        SourceQuestion.Players => SourceQuery.Players(census.Players),
        SourceQuestion.Rules => SourceQuery.Rules([.. Rules().Select(rule => KeyValuePair.Create(rule.Key, $"{rule.Value}"))]),
        _ => SourceQuery.Info(new ListedServer(
            identity.Name, $"planet {planet.Value.Seed}", ProductVersion.Text, census.Players, Seats, (ushort)endpoints.Value.Game)),
    };

    /// <summary>An error line.</summary>
    public static string Error(string problem) => new JsonObject { ["error"] = problem }.ToJsonString();

    private static string? Query(ReadOnlySpan<byte> line)
    {
        if (line.IndexOf((byte)'{') < 0)
            return System.Text.Encoding.UTF8.GetString(line).Trim();

        try
        {
            return JsonNode.Parse(line) is JsonObject request && request["query"] is JsonValue value && value.TryGetValue(out string? query)
                ? query
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private JsonObject Info() => new()
    {
        ["name"] = identity.Name,
        ["game"] = "Planetary Survival",
        ["version"] = ProductVersion.Text,
        ["protocol"] = ProtocolLimits.Version,
        ["port"] = endpoints.Value.Game,
        ["players"] = census.Players,
        ["playersMax"] = Seats,
    };

    private JsonObject Rules() => new()
    {
        ["tickRate"] = ProtocolLimits.TickRate,
        ["planetSeed"] = planet.Value.Seed,
        ["planetRadiusMetres"] = planet.Value.RadiusMetres,
        ["lingerSeconds"] = options.Value.LingerSeconds,
    };
}
