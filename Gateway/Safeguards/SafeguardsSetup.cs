using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Options;

namespace PlanetarySurvival.Gateway.Safeguards;

/// <summary>What browsers are told to refuse, and how long and how much anybody may send.</summary>
internal static class SafeguardsSetup
{
    /// <summary>The content security policy of answers that do not bring one: whatever they hold, a browser runs, loads and frames nothing.</summary>
    public const string NothingAllowed = "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private const int BodyBytesMax = 4 * 1024 * 1024;
    private const int BodyBytesPerSecondMin = 500;
    private static readonly TimeSpan HeadersTimeMax = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan BodyGrace = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan HttpsOnly = TimeSpan.FromDays(365);

    public static void AddSafeguards(this WebApplicationBuilder builder)
    {
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.RequestHeadersTimeout = HeadersTimeMax;
            kestrel.Limits.MaxRequestBodySize = BodyBytesMax;
            kestrel.Limits.MinRequestBodyDataRate = new MinDataRate(BodyBytesPerSecondMin, BodyGrace);
        });

        // The setting may be one text or a list.
        builder.Services.AddOptions<ProxyOptions>()
            .Configure<IConfiguration>((proxies, configuration) => proxies.TrustedProxies = string.Join(
                ',', configuration.GetSection($"{ProxyOptions.Section}:{nameof(proxies.TrustedProxies)}").AsEnumerable().Select(entry => entry.Value)))
            .ValidateDataAnnotations().ValidateOnStart();

        // Before the filter of the framework that reads those headers.
        builder.Services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter, DirectCallers>());
        builder.Services.AddHsts(hsts => hsts.MaxAge = HttpsOnly);
        builder.Services.AddResponseCompression(compression => compression.EnableForHttps = true);
    }

    /// <summary>Comes first, so that errors are answered with it, too.</summary>
    public static void UseSafeguards(this WebApplication app)
    {
        app.UseTrustedProxies();
        app.Use((context, next) =>
        {
            context.Response.OnStarting(() =>
            {
                AddHeaders(context.Response.Headers);
                return Task.CompletedTask;
            });
            return next(context);
        });
        app.UseHsts();

        // The length of a compressed answer tells something of what is in it. Tokens and keys are in answers to POST alone.
        app.UseWhen(context => HttpMethods.IsGet(context.Request.Method), reading => reading.UseResponseCompression());
    }

    /// <summary>The client is the last address in <c>X-Forwarded-For</c> that is not a trusted proxy.</summary>
    private static void UseTrustedProxies(this WebApplication app)
    {
        var forwarding = new ForwardedHeadersOptions { ForwardedHeaders = ForwardedHeaders.XForwardedFor, ForwardLimit = null };
        forwarding.KnownProxies.Clear();
        forwarding.KnownIPNetworks.Clear();
        foreach (var network in app.Services.GetRequiredService<IOptions<ProxyOptions>>().Value.Networks())
            forwarding.KnownIPNetworks.Add(network);

        // With empty lists the middleware would believe everybody.
        if (forwarding.KnownIPNetworks.Count > 0)
            app.UseForwardedHeaders(forwarding);
    }

    /// <summary>What a program behind the Gateway says itself stays: Grafana's pages would not work otherwise.</summary>
    private static void AddHeaders(IHeaderDictionary headers)
    {
        headers.TryAdd("Content-Security-Policy", NothingAllowed);
        headers.TryAdd("Cross-Origin-Resource-Policy", "same-origin");
        headers.TryAdd("Referrer-Policy", "same-origin");
        headers.TryAdd("X-Content-Type-Options", "nosniff");
        headers.TryAdd("X-Frame-Options", "DENY");
    }
}
