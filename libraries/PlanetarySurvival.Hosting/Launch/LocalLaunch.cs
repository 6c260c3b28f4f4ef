using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Hosting.Ports;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>What this start was asked for.</summary>
internal sealed class LocalLaunch
{
    // The fixed ports of the seventeenth (7777 + 160) would come close to those of the coordinators (7946).
    public const int GameServersMax = 16;
    public const int BotsMax = 5_000;

    private readonly HashSet<string> _parts = [];

    /// <summary>The name of the mesh's resource.</summary>
    public required string Name { get; init; }

    public required LaunchSettings Settings { get; init; }

    /// <summary>Whether to discard the world.</summary>
    public required bool IsFresh { get; init; }

    /// <summary><see cref="ContainerEngine.Find"/>, which takes seconds, with its answers remembered.</summary>
    public required Func<string?, (ContainerEngine? Engine, string Reason)> FindEngine { get; init; }

    /// <summary>Set if the world is in a database that the mesh did not create.</summary>
    public IExternalWorld? External { get; set; }

    /// <summary>Game servers to start.</summary>
    public required int GameServers { get; init; }

    /// <summary>Coordinators to start: Raft wants an odd number.</summary>
    public int Coordinators { get; init; } = 3;

    /// <summary>Bots that walk about; 0 starts none.</summary>
    public required int Bots { get; init; }

    /// <summary>Light bots that gather at the spawn.</summary>
    public int Crowd { get; init; }

    /// <summary>Whether Prometheus, Alertmanager and Grafana are part of the graph.</summary>
    public required bool Monitoring { get; init; }

    /// <summary>Whether <c>WithReload</c> has an effect.</summary>
    public bool Reloads { get; init; }

    /// <summary>Where the world and the logs lie.</summary>
    public required string DataFolder { get; init; }

    /// <summary>Whether <see cref="DataFolder"/> is the checkout's own.</summary>
    public bool HasDefaultDataFolder { get; init; }

    /// <summary>Whether the world is a test's, and ends with it.</summary>
    public bool IsTemporary { get; init; }

    /// <summary>Where programs lie that were fetched for this machine: kept when the world is discarded.</summary>
    public required string ToolFolder { get; init; }

    /// <summary>The data folder's world; null while publishing, and with an external database.</summary>
    public WorldRecord? World { get; set; }

    /// <summary>What runs containers; null if nothing does.</summary>
    public ContainerEngine? Engine { get; set; }

    /// <summary>Where the mesh's containers get their images; see <see cref="ContainerImages.Registry"/>.</summary>
    public required string ImageRegistry { get; init; }

    /// <summary>Who listens where.</summary>
    public required PortPlan Ports { get; init; }

    /// <summary>Whether nothing is run, but the application is written down.</summary>
    public required bool Publishes { get; init; }

    /// <summary>Whether it is written down as a chart for Kubernetes.</summary>
    public required bool IsForKubernetes { get; init; }

    /// <summary>The dashboard's address; null if the application configures it.</summary>
    public required Uri? Dashboard { get; init; }

    /// <summary>What lets a browser into the dashboard; null if it asks for nothing.</summary>
    public required string? DashboardToken { get; init; }

    /// <summary>The address that opens the dashboard.</summary>
    public Uri? DashboardLogin =>
        Dashboard is null || DashboardToken is null ? Dashboard : new(Dashboard, $"/login?t={Uri.EscapeDataString(DashboardToken)}");

    /// <summary>Lines for the screen that ends the start: what was chosen and why.</summary>
    public List<string> Remarks { get; } = [];

    /// <summary>The port of an endpoint. A deployment uses the same fixed port for every instance, since each pod has its own address.</summary>
    public int Port(string resource, string endpoint, int local, int deployed) => Publishes ? deployed : Ports.Take(resource, endpoint, local);

    public string LogFolder => Path.Combine(DataFolder, "logs");

    /// <summary>The folder of one part of the world.</summary>
    public string FolderOf(string part) => Path.Combine(DataFolder, "world", part);

    /// <summary>The folder of a journal or Raft log, as the value of an environment variable. It belongs to one database.</summary>
    public object StateFolderOf(string part) => (object?)External?.FolderOf(part) ?? FolderOf(part);

    /// <summary>Names a resource of the mesh. If the application has used the name, the mesh's name goes before it.</summary>
    public string NamePart(IDistributedApplicationBuilder builder, string name)
    {
        if (builder.Resources.Any(other => other.Name.Equals(name, StringComparison.OrdinalIgnoreCase)))
            name = $"{Name}-{name}";
        _parts.Add(name);
        return name;
    }

    public bool IsPart(IResource resource) => _parts.Contains(resource.Name);

    /// <summary>Whether the mesh restarts a resource, stops it and keeps its log.</summary>
    public bool Supervises(IResource resource) =>
        resource is ProjectResource or ExecutableResource or ContainerResource && (Settings.IsStandalone || IsPart(resource));
}
