using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>
/// Health checks that retry before they report a failure. Aspire backs off for up to 5 s between failed checks, which would add that much to each step of
/// the start and show every starting resource as failed.
/// </summary>
internal static class Readiness
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(30);
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = RetryTime };

    public static IResourceBuilder<T> WithReadiness<T>(this IResourceBuilder<T> resource, Func<CancellationToken, Task<HealthCheckResult>> check)
        where T : IResource
    {
        var key = $"{resource.Resource.Name}_ready";
        resource.ApplicationBuilder.Services.AddHealthChecks().AddAsyncCheck(key, async cancellationToken =>
        {
            for (var since = Stopwatch.StartNew(); ; await Task.Delay(Interval, cancellationToken))
            {
                var result = await check(cancellationToken);
                if (result.Status == HealthStatus.Healthy || since.Elapsed > RetryTime)
                    return result;
            }
        });
        return resource.WithHealthCheck(key);
    }

    /// <summary>Ready when a path of the endpoint "http" answers with success.</summary>
    public static IResourceBuilder<T> WithHttpReadiness<T>(this IResourceBuilder<T> resource, string path) where T : IResourceWithEndpoints =>
        resource.WithReadiness(async cancellationToken =>
        {
            try
            {
                using var answer = await Http.GetAsync($"http://127.0.0.1:{resource.GetEndpoint("http").Port}{path}", cancellationToken);
                return answer.IsSuccessStatusCode
                    ? HealthCheckResult.Healthy()
                    : HealthCheckResult.Unhealthy($"{path} returned {(int)answer.StatusCode}: {await answer.Content.ReadAsStringAsync(cancellationToken)}");
            }
            catch (Exception problem) when (problem is HttpRequestException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
            {
                return HealthCheckResult.Unhealthy($"{path} is unreachable: {problem.Message}");
            }
        });
}
