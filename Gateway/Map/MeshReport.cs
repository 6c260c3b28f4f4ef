using PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.Gateway.Map;

/// <summary>The status of the mesh: <c>GET /v1/mesh</c>.</summary>
internal sealed record MeshReport(
    string? Leader, ulong Term, ulong Revision, ulong Players, ulong Transfers, ulong Disconnects,
    IReadOnlyList<ServerReport> Servers, IReadOnlyList<RegionReport> Regions)
{
    public static MeshReport TotalsOf(MeshSnapshot mesh) =>
        new(mesh.Leader, mesh.Term, mesh.Revision, mesh.Players, mesh.Transfers, mesh.Disconnects, [], []);

    public static MeshReport Of(MeshSnapshot mesh, ClosureBoard closures)
    {
        var owned = mesh.Regions.CountBy(region => region.Owner).ToDictionary();
        return TotalsOf(mesh) with
        {
            Servers = [.. mesh.Servers.Select(
                server => new ServerReport(server.Name, Word(server.State), server.Players, owned.GetValueOrDefault(server.Name)))],
            Regions = [.. mesh.Regions.Select(region => Of(region, closures.Of(region)))],
        };
    }

    private static RegionReport Of(MeshRegion region, ClosedRegion? closed) => new(
        region.Id.ToString(), NullIfEmpty(region.Owner), NullIfEmpty(region.Backup), region.Epoch, region.Players, region.IsOpen && closed is null,
        closed is null ? null : new ClosureReport(closed.Reason, closed.Detail));

    private static string? NullIfEmpty(string name) => name.Length == 0 ? null : name;

    /// <summary>A state for people.</summary>
    public static string Word(ServerState state) => state switch
    {
        ServerState.Ready => "ready",
        ServerState.Draining => "draining",
        ServerState.Suspect => "suspect",
        ServerState.Dead => "dead",
        _ => "unknown",
    };
}

/// <summary>A game server, with the number of regions that it owns.</summary>
internal sealed record ServerReport(string Name, string State, uint Players, int Regions);

/// <summary>A region. Owner and backup (its replica) are null if absent. It is not open while it changes owner or its owner keeps it closed.</summary>
internal sealed record RegionReport(string Id, string? Owner, string? Backup, ulong Epoch, uint Players, bool Open, ClosureReport? Closed);

/// <summary>
/// Why an owner keeps a region closed: journal_unavailable, journal_damaged, unreadable_data or isolated.
/// </summary>
internal sealed record ClosureReport(string Reason, string? Detail);
