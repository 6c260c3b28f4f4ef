using PlanetarySurvival.Ops.Coordinators;
using PlanetarySurvival.Ops.Mesh;

namespace PlanetarySurvival.Ops.Top;

/// <summary>All that <c>ops top</c> shows.</summary>
/// <param name="Mesh">Leader, totals and regions.</param>
/// <param name="Servers">With their load.</param>
/// <param name="Alerts">Those that fire; null if nobody knows.</param>
/// <param name="Problem">Why nobody knows.</param>
internal sealed record TopReport(MeshReport Mesh, IReadOnlyList<Server> Servers, IReadOnlyList<Alert>? Alerts, string? Problem = null)
{
    /// <summary>Asks for it. Which alerts fire is not always known: there may be no AlertManager.</summary>
    public static async Task<TopReport> ReadAsync(MeshApi gateway, MeshApi coordinators, CancellationToken cancellation)
    {
        var mesh = await gateway.ReadAsync<MeshReport>("mesh", cancellation);
        var servers = await coordinators.ReadAsync<IReadOnlyList<Server>>("servers", cancellation);
        try
        {
            return new TopReport(mesh, servers, await gateway.ReadAsync<IReadOnlyList<Alert>>("alerts", cancellation));
        }
        catch (CommandException problem)
        {
            return new TopReport(mesh, servers, Alerts: null, problem.Message);
        }
    }
}

/// <summary>An alert that fires, as the gateway's <c>GET /v1/alerts</c> tells it.</summary>
internal sealed record Alert(string Name, string Severity, string Summary, string Instance, DateTimeOffset Since);

/// <summary>What the servers are sorted by. While it is watched, the first letter chooses.</summary>
internal enum TopOrder
{
    Name,
    Players,
    Regions,
    Busy,
    Tick,
    Cores,
    Memory,
    Sends,
}
