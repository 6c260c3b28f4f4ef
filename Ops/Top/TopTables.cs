using System.Globalization;
using PlanetarySurvival.Ops.Coordinators;
using PlanetarySurvival.Ops.Mesh;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace PlanetarySurvival.Ops.Top;

/// <summary>The mesh on one screen: totals, alerts, servers, and the regions with the most players.</summary>
internal static class TopTables
{
    /// <summary>Lines that are neither a server, an alert nor a region: frames, headings and totals.</summary>
    private const int FrameLines = 13;

    private const int RegionsMin = 5;

    /// <param name="report">What is shown.</param>
    /// <param name="order">Of the servers.</param>
    /// <param name="lines">Of the screen: what room there is regions fill.</param>
    public static IRenderable Of(TopReport report, TopOrder order, int lines)
    {
        var regions = Math.Max(RegionsMin, lines - FrameLines - report.Servers.Count - 2 * (report.Alerts?.Count ?? 0));
        var busiest = report.Mesh.Regions.OrderByDescending(region => region.Players).ThenBy(region => region.Id, StringComparer.Ordinal).Take(regions);
        return new Rows(
            MeshTables.Totals(report.Mesh), Alerts(report), MeshTables.Closures(report.Mesh),
            CoordinatorTables.Of(Sorted(report.Servers, order)), MeshTables.Regions(busiest));
    }

    private static IRenderable Alerts(TopReport report)
    {
        if (report.Alerts is not { } alerts)
            return new Text(report.Problem ?? "", new Style(Color.Yellow));
        if (alerts.Count == 0)
            return new Text("No alerts are firing.", new Style(Color.Green));

        return new Rows(alerts.SelectMany(alert => new[]
        {
            Cells.Word(
                string.Create(CultureInfo.InvariantCulture, $"{alert.Name}, {alert.Severity}, since {alert.Since:MM-dd HH:mm} UTC  {alert.Instance}"),
                color: alert.Severity == "critical" ? Color.Red : Color.Yellow),
            Cells.Word($"  {alert.Summary}"),
        }));
    }

    private static IEnumerable<Server> Sorted(IReadOnlyList<Server> servers, TopOrder order)
    {
        var named = servers.OrderBy(server => server.Name, StringComparer.Ordinal);
        return order switch
        {
            TopOrder.Players => named.OrderByDescending(server => server.Players),
            TopOrder.Regions => named.OrderByDescending(server => server.Regions),
            TopOrder.Busy => named.OrderByDescending(server => server.Strain),
            TopOrder.Tick => named.OrderByDescending(server => server.TickMillisecondsP99),
            TopOrder.Cores => named.OrderByDescending(server => server.CpuCores),
            TopOrder.Memory => named.OrderByDescending(server => server.MemoryMegabytes),
            TopOrder.Sends => named.OrderByDescending(server => server.SentMegabits),
            _ => named,
        };
    }
}
