using System.Collections.Concurrent;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Hosting.Ports;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Launch;

internal static class LaunchSetup
{
    private const int DashboardPort = 15888;

    /// <summary>Reads what this start is asked for, takes the data folder, and refuses a start that could not end well.</summary>
    /// <exception cref="DistributedApplicationException">An option is wrong, or another start holds the data folder.</exception>
    public static LocalLaunch AddLaunch(this IDistributedApplicationBuilder builder, string name)
    {
        var (configuration, settings, isTest) = (builder.Configuration, new LaunchSettings(builder.Configuration), UnderTest.IsActive);
        var standard = Path.GetFullPath(Path.Combine(builder.AppHostDirectory, "..", ".data"));
        var (ports, data) = (new PortPlan(settings.HasFreePorts()), settings.Text("data"));
        var engines = new ConcurrentDictionary<string, (ContainerEngine?, string)>();

        var launch = new LocalLaunch
        {
            Name = name,
            Settings = settings,
            GameServers = settings.Number("servers", 3, LocalLaunch.GameServersMax),
            Bots = settings.Number("bots", isTest ? 0 : 24, LocalLaunch.BotsMax),
            Crowd = settings.Number("crowd", 0, LocalLaunch.BotsMax),
            Monitoring = settings.Switch("monitoring", standard: !isTest) && !settings.Switch("no-monitoring", standard: false),
            Reloads = builder.ExecutionContext.IsRunMode && settings.Switch("reload", standard: !isTest)
                && !settings.Switch("no-reload", standard: false),
            IsFresh = settings.Switch("fresh", standard: false),
            DataFolder = Path.GetFullPath(data ?? (isTest ? Path.Combine(Path.GetTempPath(), $"mesh-test-{Guid.NewGuid():n}") : standard)),
            HasDefaultDataFolder = data is null && !isTest,
            IsTemporary = data is null && isTest,
            ToolFolder = Path.Combine(standard, "tools"),
            FindEngine = wanted => engines.GetOrAdd(wanted ?? "", _ => ContainerEngine.Find(wanted)),
            ImageRegistry = ContainerImages.Registry(settings),
            Ports = ports,
            Publishes = builder.ExecutionContext.IsPublishMode,
            IsForKubernetes = builder.ExecutionContext.IsPublishMode && IsChartWanted(configuration, settings),
            Dashboard = settings.IsStandalone ? new Uri($"http://localhost:{ports.Take("dashboard", "page", DashboardPort)}") : null,
            DashboardToken = DashboardToken(configuration),
        };

        if (settings.IsStandalone)
            builder.ConfigureAspire(launch);
        if (launch.Publishes)
            return launch;

        // Held until the application is disposed of.
        var claim = settings.Spelling(() => DataFolderClaim.Take(launch.DataFolder));
        var temporary = launch.IsTemporary ? new TemporaryWorld(launch.DataFolder, claim) : null;
        builder.Services.AddEarlyService(_ => temporary is null ? claim : temporary);

        // The folder holds secrets, and the application's repository may not ignore it.
        if (launch.HasDefaultDataFolder)
            File.WriteAllText(Path.Combine(launch.DataFolder, ".gitignore"), "*\n");

        var known = launch.IsFresh ? null : settings.Spelling(() => WorldRecord.Read(launch.FolderOf("")));
        launch.Engine = launch.FindEngine(known?.Volume?.Engine).Engine;

        // The orchestrator refuses to start with a name that it does not know, such as "false".
        if (launch.Engine is not null || configuration["ASPIRE_CONTAINER_RUNTIME"] is not ("docker" or "podman"))
            configuration["ASPIRE_CONTAINER_RUNTIME"] = launch.Engine?.Name ?? "";
        if (settings.IsStandalone)
            launch.Remarks.AddRange(SettingNames.Warnings(configuration.AsEnumerable()).Select(warning => $"Warning: {warning}"));
        if (!HostPlatform.IsLinux)
            launch.Remarks.Add("docs/platforms.md lists what differs on this operating system.");

        builder.Services.AddSingleton(launch);
        builder.AddPortCheck(launch);
        if (settings.IsStandalone)
            builder.Services.AddEarlyService<ParentWatch>();
        return launch;
    }

    // Aspire draws a token and adds it last, which hides one that the user has configured.
    private static string? DashboardToken(IConfigurationRoot configuration) => configuration.Providers
        .Select(provider => provider.TryGet("AppHost:BrowserToken", out var token) ? token : null)
        .FirstOrDefault(token => !string.IsNullOrEmpty(token));

    // "aspire publish" names no publisher, only the step.
    private static bool IsChartWanted(IConfiguration configuration, LaunchSettings settings) => configuration["Publishing:Publisher"] switch
    {
        null or "default" => configuration["Pipeline:Step"] != "publish-manifest",
        "kubernetes" => true,
        "manifest" => false,
        _ when !settings.IsStandalone => false,
        var other => throw new DistributedApplicationException($"'--publisher {other}' is invalid; expected 'manifest' or 'kubernetes'."),
    };
}
