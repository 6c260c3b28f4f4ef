using System.Text.Json;

namespace PlanetarySurvival.Ops;

/// <summary>The JSON format of the services' responses and of <c>--json</c>.</summary>
internal static class OpsJson
{
    public static JsonSerializerOptions Options { get; } = new(JsonSerializerDefaults.Web)
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        MaxDepth = 16,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        WriteIndented = true,
    };
}
