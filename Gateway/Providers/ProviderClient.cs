using System.Net;
using System.Text.Json;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>The HTTP client for providers. It never retries, because a proof may be good for one check only.</summary>
internal sealed class ProviderClient(CallTimeouts timeouts) : IDisposable
{
    private const int AnswerBytesMax = 1024 * 1024;

    // Requests carry our secrets, so they follow no redirect and appear in no trace.
    public HttpClient Http { get; } = new(
        new SocketsHttpHandler { AllowAutoRedirect = false, ActivityHeadersPropagator = null, PooledConnectionLifetime = TimeSpan.FromMinutes(5) })
    {
        Timeout = timeouts.IdentityProvider,
        MaxResponseContentBufferSize = AnswerBytesMax,
    };

    /// <summary>Returns the JSON of a response with status 200 or 400. Throws <see cref="HttpRequestException"/> for anything else.</summary>
    public async Task<T?> AskAsync<T>(HttpRequestMessage request, CancellationToken cancellation)
    {
        try
        {
            using var answer = await Http.SendAsync(request, cancellation);
            if (answer.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden)
                throw new HttpRequestException($"It refused the gateway's key with status {(int)answer.StatusCode}. Check the provider's settings.");
            if (answer.StatusCode != HttpStatusCode.BadRequest)
                answer.EnsureSuccessStatusCode();
            return JsonSerializer.Deserialize<T>(await answer.Content.ReadAsByteArrayAsync(cancellation), JsonSerializerOptions.Web);
        }
        catch (Exception problem) when (problem is JsonException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            throw new HttpRequestException(problem.Message, problem);
        }
    }

    public void Dispose() => Http.Dispose();
}
