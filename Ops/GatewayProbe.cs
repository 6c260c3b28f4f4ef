using System.CommandLine;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Ops;

/// <summary>Reads a gateway's <c>/ready</c>, which needs no key.</summary>
internal static class GatewayProbe
{
    private static readonly HttpClient Http = new() { Timeout = TimeSpan.FromSeconds(5), MaxResponseContentBufferSize = 64 * 1024 };

    public static async Task<GatewayState> ReadAsync(ParseResult parsed, CancellationToken cancellation)
    {
        try
        {
            using var answer = await Http.GetAsync(new Uri(MeshApi.AddressOfGateway(parsed), HealthSetup.ReadyPath), cancellation);
            var checks = (await answer.Content.ReadAsStringAsync(cancellation)).Split('\n');
            return answer.IsSuccessStatusCode ? GatewayState.Ready
                : checks.Contains($"{HealthSetup.ActiveCheck}: Unhealthy") ? GatewayState.Standby
                : GatewayState.NotReady;
        }
        catch (Exception problem) when (problem is HttpRequestException or OperationCanceledException &&
            !cancellation.IsCancellationRequested)
        {
            return GatewayState.NotReady;
        }
    }
}

internal enum GatewayState
{
    /// <summary>It does not answer, or a check fails.</summary>
    NotReady,
    Ready,
    Standby,
}
