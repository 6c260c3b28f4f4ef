using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.AppHost.Engines;

namespace PlanetarySurvival.AppHost.Launch;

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
        if (launch.Publishes)
            return;

        configuration["Logging:LogLevel:Default"] ??= nameof(LogLevel.Warning);
        configuration["ASPNETCORE_URLS"] = launch.Dashboard.ToString();
        configuration["ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL"] = $"http://localhost:{launch.Ports.TakeOrMove("dashboard", "otlp-grpc", OtlpGrpcPort)}";
        configuration["ASPIRE_DASHBOARD_OTLP_HTTP_ENDPOINT_URL"] = $"http://localhost:{launch.Ports.TakeOrMove("dashboard", "otlp-http", OtlpHttpPort)}";
        configuration["AppHost:BrowserToken"] = launch.DashboardToken;
        configuration["ASPIRE_ALLOW_UNSECURED_TRANSPORT"] = "true";
        configuration["ASPIRE_DASHBOARD_PERSISTENCE_MODE"] ??= "None"; // else each run's telemetry stays in the user's home folder
        configuration["DcpPublisher:WaitForResourceCleanup"] = "true";

        // The orchestrator refuses to start with any other name, while here such a name only turns containers off.
        configuration["ASPIRE_CONTAINER_RUNTIME"] = Path.GetFileName(ContainerEngines.Command) is ("docker" or "podman") and var engine ? engine : "";

        // OrderedStop has its own limit for each process.
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = Timeout.InfiniteTimeSpan);
    }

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

    /// <summary>Runs the application to its end and returns the exit code. Unlike Aspire's <c>RunAsync</c>, it also stops a start that is interrupted.</summary>
    public static async Task<int> BuildAndRunAsync(this IDistributedApplicationBuilder builder)
    {
        await using var application = builder.Build();
        var stopping = application.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        var services = application.Services.GetServices<IHostedService>().OfType<BackgroundService>().ToList();

        try
        {
            await application.StartAsync();
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // Ctrl+C during the start: what already runs is stopped in order below.
        }

        await application.WaitForShutdownAsync();

        // A failed publishing step ends the host in this way, too.
        if (services.Select(service => service.ExecuteTask).FirstOrDefault(task => task is { IsFaulted: true }) is { } failed)
            await failed;

        return 0;
    }
}
