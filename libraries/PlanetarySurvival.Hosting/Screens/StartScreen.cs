using System.Globalization;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Hosting.Monitoring;
using PlanetarySurvival.Hosting.Watching;

namespace PlanetarySurvival.Hosting.Screens;

/// <summary>Says on one screen where to look, once everything is up, and from then on which regions stay closed.</summary>
internal sealed class StartScreen(
    LocalLaunch launch, ResourceNotificationService notifications, DistributedApplicationModel model, IHostApplicationLifetime lifetime,
    IEnumerable<CoordinatorCalls> coordinators) : BackgroundService
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan BetweenClosureChecks = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, CustomResourceSnapshot> _snapshots = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (launch.Dashboard is not null)
            Console.WriteLine($"Planetary Survival is starting. Dashboard: {launch.DashboardLogin}");

        try
        {
            var up = WatchUntilUpAsync(stoppingToken);

            while (await Task.WhenAny(up, Task.Delay(Patience, stoppingToken)) != up)
            {
                stoppingToken.ThrowIfCancellationRequested();
                Console.WriteLine($"Waiting for: {string.Join(", ", Open())}");
            }

            await up;
            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = BetweenClosureChecks };
            var closures = new ClosureNotices(http, [.. GameServers()]);
            var clock = await ClockNotice.ReadAsync(coordinators, stoppingToken);
            Print(closures, [.. await closures.ReadChangesAsync(stoppingToken), .. clock]);

            // A region is loaded when it is needed, so it can turn out to be closed long after the start.
            while (true)
            {
                await Task.Delay(BetweenClosureChecks, stoppingToken);
                foreach (var line in await closures.ReadChangesAsync(stoppingToken))
                    Console.WriteLine(line);
            }
        }
        catch (OperationCanceledException)
        {
            if (lifetime.ApplicationStopping.IsCancellationRequested)
                Console.WriteLine("Stopping …");
        }
    }

    private async Task WatchUntilUpAsync(CancellationToken cancellationToken)
    {
        await foreach (var update in notifications.WatchAsync(cancellationToken))
        {
            lock (_snapshots)
                _snapshots[update.Resource.Name] = update.Snapshot;

            if (Open().Count == 0)
                return;
        }
    }

    private List<string> Open()
    {
        lock (_snapshots)
        {
            // Monitoring may take minutes to pull its images, and the mesh does not need it.
            return [.. Shown()
                .Where(r => !r.HasAnnotationOfType<MonitoringServer>() && !(_snapshots.TryGetValue(r.Name, out var snapshot) && IsUp(r, snapshot)))
                .Select(r => $"{r.Name} ({Describe(_snapshots.GetValueOrDefault(r.Name))})")];
        }
    }

    private IEnumerable<IResource> Shown() => model.Resources.Where(r => launch.Supervises(r)
        && _snapshots.GetValueOrDefault(r.Name) is not { IsHidden: true });

    private static bool IsUp(IResource resource, CustomResourceSnapshot snapshot) =>
        snapshot.HealthStatus == HealthStatus.Healthy || (snapshot.ExitCode == 0 && resource.HasAnnotationOfType<MayFinish>());

    private static string Describe(CustomResourceSnapshot? snapshot) => snapshot?.State?.Text == KnownResourceStates.Running
        ? snapshot.HealthStatus == HealthStatus.Healthy ? "healthy" : "not ready yet"
        : snapshot?.State?.Text ?? "unknown";

    private IEnumerable<(string Name, int Port)> GameServers() =>
        from resource in model.Resources
        where launch.IsPart(resource) && Port(resource.Name, "game") is not null
        select (resource.Name, Port(resource.Name, "http")!.Value);

    private void Print(ClosureNotices closures, IReadOnlyList<string> notices)
    {
        var writer = new StringWriter(CultureInfo.InvariantCulture);

        writer.WriteLine();
        writer.WriteLine("  Planetary Survival is up.");
        writer.WriteLine();

        if (Port("play", "http") is { } play)
            writer.WriteLine($"  Play        http://localhost:{play}");

        if (launch.Dashboard is not null)
            writer.WriteLine($"  Dashboard   {launch.DashboardLogin}");

        if (launch.Ports.Planned.FirstOrDefault(port => port.Endpoint == "edge") is { } edge && Port(edge.Resource, "http") is { } gateway)
        {
            writer.WriteLine($"  Live map    http://localhost:{gateway}/map");
            writer.WriteLine($"  Gateway     http://localhost:{gateway}   (curl -s localhost:{gateway}/v1/mesh)");
        }

        writer.WriteLine();

        lock (_snapshots)
        {
            foreach (var resource in Shown())
            {
                var state = closures.CountOf(resource.Name) > 0 ? "degraded" : Describe(_snapshots.GetValueOrDefault(resource.Name));
                writer.WriteLine($"  {resource.Name,-20} {state,-14} {Ports(resource)}");
            }
        }

        writer.WriteLine();

        foreach (var remark in notices.Concat(launch.Remarks))
            writer.WriteLine($"  {remark}");

        writer.WriteLine(launch.External is null
            ? $"  World       {launch.DataFolder}   {launch.Settings.Spell("(--fresh discards it)")}"
            : $"  Journals    {Path.Combine(launch.DataFolder, "external")}");
        writer.WriteLine($"  Logs        {launch.LogFolder}");
        writer.WriteLine("  Stop        Ctrl+C");

        Console.WriteLine(writer.ToString());
    }

    private int? Port(string resourceName, string endpoint) =>
        model.Resources.FirstOrDefault(r => r.Name == resourceName)?.Annotations.OfType<EndpointAnnotation>().FirstOrDefault(e => e.Name == endpoint)?.Port;

    private static string Ports(IResource resource) =>
        string.Join("  ", resource.Annotations.OfType<EndpointAnnotation>().Select(e => string.Create(CultureInfo.InvariantCulture, $"{e.Name} {e.Port}")));
}
