using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Hosting.Ports;
using PlanetarySurvival.Hosting.Screens;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Launch;

internal static class LaunchSetup
{
    private const int DashboardPort = 15888;

    /// <summary>Reads what this start is asked for, takes the data folder, and refuses a start that could not end well.</summary>
    /// <exception cref="DistributedApplicationException">An option is wrong, another start holds the data folder, or its database is away.</exception>
    public static LocalLaunch AddLaunch(this IDistributedApplicationBuilder builder)
    {
        var configuration = builder.Configuration;
        var standard = Path.GetFullPath(Path.Combine(builder.AppHostDirectory, "..", ".data"));
        var ports = new PortPlan(chooseFree: IsFree(configuration["ports"]));

        var launch = new LocalLaunch
        {
            GameServers = Number(configuration, "servers", 3, 0, LocalLaunch.GameServersMax),
            Bots = Number(configuration, "bots", 24, 0, LocalLaunch.BotsMax),
            Monitoring = Switch(configuration, "monitoring", standard: true) && !Switch(configuration, "no-monitoring", standard: false),
            DataFolder = Path.GetFullPath(configuration["data"] ?? standard),
            HasDefaultDataFolder = configuration["data"] is null,
            ToolFolder = Path.Combine(standard, "tools"),
            Ports = ports,
            Publishes = builder.ExecutionContext.IsPublishMode,
            IsForKubernetes = builder.ExecutionContext.IsPublishMode && IsChartWanted(configuration),
            Dashboard = new Uri($"http://localhost:{ports.Take("dashboard", "page", DashboardPort)}"),
            DashboardToken = DashboardToken(configuration),
        };

        builder.ConfigureAspire(launch);
        if (builder.ExecutionContext.IsPublishMode)
            return launch;

        var claim = DataFolderClaim.Take(launch.DataFolder);
        builder.Services.AddEarlyService(_ => claim); // held until the application is disposed of

        var world = new WorldFolder(launch.DataFolder, ContainerEngine.Find, launch.Remarks);
        if (Switch(configuration, "fresh", standard: false))
            world.Discard();
        (launch.World, launch.Engine) = world.Open();

        // The orchestrator refuses to start with a name that it does not know, such as "false".
        configuration["ASPIRE_CONTAINER_RUNTIME"] = launch.Engine?.Name ?? "";
        launch.Remarks.AddRange(SettingNames.Warnings(configuration.AsEnumerable()).Select(warning => $"Warning: {warning}"));
        if (!HostPlatform.IsLinux)
            launch.Remarks.Add("docs/platforms.md lists what differs on this operating system.");

        builder.Services.AddSingleton(launch);
        builder.AddPortCheck(launch);
        builder.Services.AddEarlyService<StartScreen>();
        builder.Services.AddEarlyService<FailureReports>();
        builder.Services.AddEarlyService<ParentWatch>();
        return launch;
    }

    // Aspire draws a token and adds it last, which hides one that the user has configured.
    private static string? DashboardToken(IConfigurationRoot configuration) => configuration.Providers
        .Select(provider => provider.TryGet("AppHost:BrowserToken", out var token) ? token : null).FirstOrDefault(token => !string.IsNullOrEmpty(token));

    // "aspire publish" names no publisher, only the step.
    private static bool IsChartWanted(IConfiguration configuration) => configuration["Publishing:Publisher"] switch
    {
        null or "default" => configuration["Pipeline:Step"] != "publish-manifest",
        "kubernetes" => true,
        "manifest" => false,
        var other => throw new DistributedApplicationException($"'--publisher {other}' is invalid; expected 'manifest' or 'kubernetes'."),
    };

    private static bool Switch(IConfiguration configuration, string name, bool standard) => configuration[name] switch
    {
        null => standard,
        var text when bool.TryParse(text, out var isOn) => isOn,
        var text => throw new DistributedApplicationException($"'--{name}={text}' is invalid; expected 'true' or 'false'."),
    };

    private static bool IsFree(string? ports) => ports switch
    {
        null or "fixed" => false,
        "free" => true,
        _ => throw new DistributedApplicationException($"'--ports {ports}' is invalid; expected 'fixed' or 'free'."),
    };

    private static int Number(IConfiguration configuration, string name, int standard, int min, int max)
    {
        if (configuration[name] is not { } text)
            return standard;

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= min && number <= max
            ? number
            : throw new DistributedApplicationException($"'--{name} {text}' is invalid; expected a number from {min} to {max}.");
    }
}
