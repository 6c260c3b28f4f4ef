using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>How Aspire's host, orchestrator and dashboard are configured and run. There is no launch profile.</summary>
internal static class AspireSetup
{
    private const int OtlpGrpcPort = 18889;
    private const int OtlpHttpPort = 18890;

    // Logs a stack trace for a start that was cancelled or refused. BuildAndRunAsync reports what went wrong instead.
    private const string HostCategory = "Microsoft.Extensions.Hosting.Internal.Host";

    public static void ConfigureAspire(this IDistributedApplicationBuilder builder, LocalLaunch launch)
    {
        var configuration = builder.Configuration;
        configuration["ASPIRE_DASHBOARD_TELEMETRY_OPTOUT"] ??= "true";
        configuration["ASPIRE_VERSION_CHECK_DISABLED"] ??= "true";
        configuration[$"Logging:LogLevel:{HostCategory}"] ??= nameof(LogLevel.None);
        builder.Services.AddSingleton(typeof(ILogger<>), typeof(AppHostLogger<>));
        if (launch.Publishes)
        {
            configuration["Pipeline:OutputPath"] ??= launch.IsForKubernetes ? "aspire-output" : "aspire-manifest.json";
            return;
        }

        // The dashboard inherits these. With HTTP_PROXY alone it would ask the proxy for the resources, and stay empty.
        var direct = WithLoopback(Environment.GetEnvironmentVariable("no_proxy"), Environment.GetEnvironmentVariable("NO_PROXY"));
        Environment.SetEnvironmentVariable("no_proxy", direct);
        Environment.SetEnvironmentVariable("NO_PROXY", direct);

        configuration["Logging:LogLevel:Default"] ??= nameof(LogLevel.Warning);
        configuration["ASPNETCORE_URLS"] = $"{launch.Dashboard}";
        configuration["ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL"] = $"http://localhost:{launch.Ports.TakeOrMove("dashboard", "otlp-grpc", OtlpGrpcPort)}";
        configuration["ASPIRE_DASHBOARD_OTLP_HTTP_ENDPOINT_URL"] = $"http://localhost:{launch.Ports.TakeOrMove("dashboard", "otlp-http", OtlpHttpPort)}";
        configuration["AppHost:BrowserToken"] = launch.DashboardToken;
        configuration["ASPIRE_ALLOW_UNSECURED_TRANSPORT"] = "true";
        configuration["ASPIRE_DASHBOARD_PERSISTENCE_MODE"] ??= "None"; // else each run's telemetry stays in the user's home folder
        configuration["DcpPublisher:WaitForResourceCleanup"] = "true";

        // PortPlan has chosen the dashboard's ports. Without a dashboard, a test keeps its random ports for the application's projects.
        if (!builder.Services.Any(one => !one.IsKeyedService
            && one.ImplementationInstance is DistributedApplicationOptions { DisableDashboard: true }))
            configuration["DcpPublisher:RandomizePorts"] = "false";

        // Windows and macOS keep private keys in the user's certificate store, which this one should not enter.
        if (HostPlatform.IsLinux)
        {
            builder.Services.AddSingleton<OrchestratorCertificate>();
            builder.Services.AddSingleton<IDeveloperCertificateService>(services => services.GetRequiredService<OrchestratorCertificate>());
        }
    }

    /// <summary>Merges lists of hosts that bypass the proxy, and adds this machine.</summary>
    public static string WithLoopback(params string?[] lists) => lists.Contains("*") ? "*" : string.Join(
        ',', $"{string.Join(',', lists)},localhost,127.0.0.1".Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Distinct());

    /// <summary>
    /// Adds a hosted service that starts before the orchestrator and stops after it. Others would start only when the last resource has, since the
    /// orchestrator's start waits for that.
    /// </summary>
    public static void AddEarlyService(this IServiceCollection services, Func<IServiceProvider, IHostedService> create) =>
        services.Insert(0, ServiceDescriptor.Singleton(create));

    /// <inheritdoc cref="AddEarlyService"/>
    public static void AddEarlyService<T>(this IServiceCollection services) where T : class, IHostedService
    {
        services.AddSingleton<T>();
        services.AddEarlyService(provider => provider.GetRequiredService<T>());
    }

    /// <summary>Runs the application and returns the exit code. Unlike Aspire's <c>RunAsync</c>, it also stops a start that is interrupted.</summary>
    public static async Task<int> BuildAndRunAsync(this IDistributedApplicationBuilder builder)
    {
        var isOrchestratorUp = false;
        builder.Eventing.Subscribe<ResourceEndpointsAllocatedEvent>((_, _) => Task.FromResult(isOrchestratorUp = true));
        var application = builder.Build();

        // A test disposes of it itself. After a refused start, it could otherwise get ObjectDisposedException instead of the reason.
        await using var owned = UnderTest.IsActive && builder.ExecutionContext.IsRunMode ? null : application;
        var stopping = application.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;

        try
        {
            await application.StartAsync();
        }
        catch (Exception) when (stopping.IsCancellationRequested)
        {
            // Ctrl+C during the start, which Aspire reports as a failure of whichever step it was in. What runs already is stopped in order below.
            if (!isOrchestratorUp)
            {
                // Nothing runs, and Aspire would wait a minute for the orchestrator to tell it to stop.
                await application.StopAsync(new CancellationToken(canceled: true)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return 0;
            }
        }

        // This also throws the failure of a publishing step.
        await application.WaitForShutdownAsync();
        return 0;
    }
}
