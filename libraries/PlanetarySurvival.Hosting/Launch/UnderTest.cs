using System.Net.Security;
using Microsoft.Extensions.DependencyInjection;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>What differs when <c>DistributedApplicationTestingBuilder</c> runs the AppHost.</summary>
internal static class UnderTest
{
    // Aspire has no flag for this, and the answer is needed before there is a builder.
    public static bool IsActive => AppDomain.CurrentDomain.GetAssemblies().Any(one => one.GetName().Name == "Aspire.Hosting.Testing");

    /// <summary>Makes <c>CreateHttpClient("gateway")</c> work, which takes the endpoint <c>https</c>.</summary>
    public static void AddTestClient(this IResourceBuilder<ProjectResource> gateway)
    {
        var https = gateway.GetEndpoint("https").EndpointAnnotation;

        // Only the test accepts the self-signed certificate. The scheme changes after Aspire's check for a development certificate.
        https.ExcludeReferenceEndpoint = true;
        gateway.OnResourceEndpointsAllocated((_, _, _) => Task.FromResult(https.UriScheme = "https"));

        var ready = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        gateway.OnResourceReady((_, _, _) => Task.FromResult(ready.TrySetResult()));
        gateway.ApplicationBuilder.Services.ConfigureHttpClientDefaults(client => client
            .AddHttpMessageHandler(() => new AfterStart(IsForGateway, ready.Task))
            .ConfigurePrimaryHttpMessageHandler(() => new HttpClientHandler
            {
                ServerCertificateCustomValidationCallback = (call, _, _, errors) => errors == SslPolicyErrors.None || IsForGateway(call),
            }));

        bool IsForGateway(HttpRequestMessage request) => request.RequestUri is { IsLoopback: true } url && url.Port == https.Port;
    }

    /// <summary>Holds early requests back. For other projects Aspire's proxy does that, but the gateway has none.</summary>
    private sealed class AfterStart(Func<HttpRequestMessage, bool> isHeld, Task ready) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (isHeld(request))
                await ready.WaitAsync(cancellationToken);
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
