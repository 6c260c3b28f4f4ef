using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.Monitoring;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.MissionControl;

/// <summary>The mesh now, without its regions. The leader is null if nobody leads, alerts are null if AlertManager does not answer.</summary>
internal sealed record MeshNews(
    string? Leader, ulong Term, ulong Players, ulong Transfers, ulong Disconnects, IReadOnlyList<ServerNews> Servers, IReadOnlyList<Alert>? Alerts,
    IReadOnlyList<ClosureNews> Closed)
{
    /// <summary>The boundary cache, once a second; null in the updates between. Empty without Redis.</summary>
    public IReadOnlyList<RegionBoundary>? Boundaries { get; init; }

    /// <param name="mesh">As the coordinators know it.</param>
    /// <param name="looks">What each of its servers said; null for one that did not answer.</param>
    /// <param name="alerts">Those that fire.</param>
    /// <param name="closures">The regions that stay closed.</param>
    public static MeshNews Of(MeshSnapshot mesh, IReadOnlyList<LookReply?> looks, IReadOnlyList<Alert>? alerts, ClosureBoard closures) => new(
        mesh.Leader, mesh.Term, mesh.Players, mesh.Transfers, mesh.Disconnects, [.. mesh.Servers.Zip(looks, ServerNews.Of)], alerts,
        [.. from region in mesh.Regions
            let closed = closures.Of(region)
            where closed is not null
            select new ClosureNews(region.Id.ToString(), region.Owner, closed.Reason, closed.Detail)]);
}

/// <summary>A region that its owner keeps closed.</summary>
internal sealed record ClosureNews(string Id, string Owner, string Reason, string Detail);

/// <summary>A game server.</summary>
/// <param name="Name">The resource's.</param>
/// <param name="State">As in <c>/v1/mesh</c>.</param>
/// <param name="TicksPerSecond">0 if it does not answer.</param>
/// <param name="Cpu">Cores that it uses.</param>
/// <param name="Degraded">What it goes on without.</param>
/// <param name="Players">For each, a number that stays the same.</param>
/// <param name="Places">For each x, y and z in decimetres from the planet's centre.</param>
internal sealed record ServerNews(
    string Name, string State, double TicksPerSecond, double Cpu, IReadOnlyList<string> Degraded, IReadOnlyList<uint> Players, IReadOnlyList<int> Places)
{
    private const int DecimetresPerMetre = 10;

    public static ServerNews Of(MeshServer server, LookReply? look) => new(
        server.Name, MeshReport.Word(server.State), Math.Round(look?.TicksPerSecond ?? 0, 1), Math.Round(server.Cpu, 2), look?.Degraded ?? [],
        [.. (look?.Players ?? []).Select(player => (uint)player)],
        [.. (look?.Places ?? []).Select(metres => (int)MathF.Round(metres * DecimetresPerMetre))]);
}
