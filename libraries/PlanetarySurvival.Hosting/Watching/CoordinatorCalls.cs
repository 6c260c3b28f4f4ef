using System.Net;
using System.Net.Http.Headers;
using System.Net.Mime;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>Calls the coordinators' API under <c>/v1/mesh</c>. Any coordinator forwards a request to the leader.</summary>
internal sealed class CoordinatorCalls(IReadOnlyList<EndpointReference> coordinators, ParameterResource meshSecret)
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(10) };

    /// <summary>The body of the first reply that succeeds, or else the reason for the refusal.</summary>
    public async Task<(bool IsAccepted, string Text)> AskAsync(HttpMethod method, string path, CancellationToken cancellation)
    {
        var refusals = new List<string>();

        // IsAllocated would keep its first answer for good.
        foreach (var coordinator in coordinators.Where(endpoint => endpoint.EndpointAnnotation.AllocatedEndpoint is not null))
        {
            using var request = new HttpRequestMessage(method, $"http://127.0.0.1:{coordinator.Port}/v1/mesh/{path}");
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", await meshSecret.GetValueAsync(cancellation));
            try
            {
                using var answer = await Http.SendAsync(request, cancellation);
                if (answer.IsSuccessStatusCode)
                    return (true, await answer.Content.ReadAsStringAsync(cancellation));

                var problem = answer.Content.Headers.ContentType?.MediaType == MediaTypeNames.Application.ProblemJson
                    ? await answer.Content.ReadFromJsonAsync<Problem>(cancellation)
                    : null;
                if (problem?.Detail is { } detail && answer.StatusCode < HttpStatusCode.InternalServerError)
                    return (false, detail);

                refusals.Add($"{coordinator.Resource.Name}: {problem?.Detail ?? answer.ReasonPhrase}");
            }
            catch (Exception problem) when (
                problem is HttpRequestException or OperationCanceledException && !cancellation.IsCancellationRequested)
            {
                refusals.Add($"{coordinator.Resource.Name}: {problem.Message}");
            }
        }

        return (false, $"No coordinator accepted the request. {string.Join("; ", refusals)}");
    }

    private sealed record Problem(string? Detail);
}
