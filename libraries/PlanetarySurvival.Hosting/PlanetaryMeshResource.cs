using PlanetarySurvival.Hosting.Launch;

namespace Aspire.Hosting.ApplicationModel;

/// <summary>A Planetary Survival mesh. It runs once its gateway and game servers are healthy, so <c>WaitFor</c> waits for them.</summary>
public sealed class PlanetaryMeshResource : Resource, IResourceWithWaitSupport
{
    internal PlanetaryMeshResource(LocalLaunch launch) : base(launch.Name) => Launch = launch;

    /// <summary>The world's database.</summary>
    public IResourceBuilder<IResourceWithConnectionString> Database => KnownDatabase ?? throw Missing("AddCoordinators");

    /// <summary>The cache.</summary>
    public IResourceBuilder<IResourceWithConnectionString> Cache => KnownCache ?? throw Missing("AddGameServers");

    /// <summary>The coordinators. In the Helm chart they are one resource.</summary>
    public IReadOnlyList<IResourceBuilder<ProjectResource>> Coordinators { get => field ?? throw Missing("AddCoordinators"); internal set; }

    /// <summary>The game servers: locally one resource for each, and when publishing one with replicas.</summary>
    public IReadOnlyList<IResourceBuilder<ProjectResource>> GameServers { get => field ?? throw Missing("AddGameServers"); internal set; }

    /// <summary>The gateway. Clients use its endpoint <c>http</c>.</summary>
    public IResourceBuilder<ProjectResource> Gateway { get => field ?? throw Missing("AddGateway"); internal set; }

    /// <summary>The value of <c>--bots</c>, for a game that has bots.</summary>
    public int BotCount => Launch.Bots;

    /// <summary>The value of <c>--crowd</c>, for a game that has bots.</summary>
    public int CrowdCount => Launch.Crowd;

    internal LocalLaunch Launch { get; }

    internal IResourceBuilder<ParameterResource> MeshSecret { get; init; } = null!;

    internal IResourceBuilder<ParameterResource> TicketSecret { get; init; } = null!;

    internal IResourceBuilder<ParameterResource> AccountKeys { get; init; } = null!;

    internal IResourceBuilder<IResourceWithConnectionString>? KnownDatabase { get; set; }

    internal IResourceBuilder<IResourceWithConnectionString>? KnownCache { get; set; }

    /// <summary>The folder with the builds of the game server; null unless the game servers are reloaded.</summary>
    internal string? BuildsFolder { get; set; }

    /// <summary>The application's resources that refer to the mesh.</summary>
    internal HashSet<IResource> Clients { get; } = [];

    internal IEnumerable<IResourceBuilder<ProjectResource>> Programs => [.. Coordinators, .. GameServers, Gateway];

    private DistributedApplicationException Missing(string method) => new($"The mesh '{Name}' is incomplete: call {method} first.");
}
