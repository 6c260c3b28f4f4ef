using System.Net.Http.Headers;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>Calls the coordinators' API under <c>/v1/mesh</c>. Any coordinator forwards a request to the leader.</summary>
internal sealed class CoordinatorCalls(IReadOnlyList<EndpointReference> coordinators, ParameterResource meshSecret)
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(10) };

    /// <summary>The body of the first reply that succeeds, or else what each coordinator said.</summary>
    public async Task<(bool IsAccepted, string Text)> AskAsync(HttpMethod method, string path, CancellationToken cancellation)
    {
        var refusals = new List<string>();
        foreach (var coordinator in coordinators.Where(endpoint => endpoint.IsAllocated))
        {
            using var request = new HttpRequestMessage(method, $"http://127.0.0.1:{coordinator.Port}/v1/mesh/{path}");
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", await meshSecret.GetValueAsync(cancellation));
            try
            {
                using var answer = await Http.SendAsync(request, cancellation);
                var body = await answer.Content.ReadAsStringAsync(cancellation);
                if (answer.IsSuccessStatusCode)
                    return (true, body);

                refusals.Add($"{coordinator.Resource.Name}: {(int)answer.StatusCode} {body}");
            }
            catch (Exception problem) when (
                problem is HttpRequestException or OperationCanceledException && !cancellation.IsCancellationRequested)
            {
                refusals.Add($"{coordinator.Resource.Name}: {problem.Message}");
            }
        }

        return (false, string.Join("; ", refusals));
    }
}
