using Spectre.Console;
using Spectre.Console.Rendering;

namespace PlanetarySurvival.Ops.Mesh;

/// <summary>A mesh as tables: totals, servers, regions.</summary>
internal static class MeshTables
{
    public static IRenderable Of(MeshReport mesh) => new Rows(Totals(mesh), Servers(mesh), Regions(mesh.Regions), Closures(mesh));

    public static IRenderable Closures(MeshReport mesh) => Closures(mesh.Regions.Select(region => (region.Id, region.Closed)));

    /// <summary>One line for each region that stays closed.</summary>
    public static IRenderable Closures(IEnumerable<(string Id, Closure? Closed)> regions) => new Rows(regions
        .Where(region => region.Closed is not null)
        .Select(region => Cells.Sentence($"Region {region.Id} stays closed ({region.Closed!.Reason}). {region.Closed.Detail}".TrimEnd(), Color.Red)));

    public static Table Totals(MeshReport mesh) => Cells.New("Leader", "Term", "Revision", "Players", "Transfers", "Disconnects").AddRow(
        Cells.Word(mesh.Leader, "none", Color.Red),
        Cells.Number(mesh.Term),
        Cells.Number(mesh.Revision),
        Cells.Number(mesh.Players),
        Cells.Number(mesh.Transfers),
        Cells.Number(mesh.Disconnects, warn: mesh.Disconnects > 0));

    private static Table Servers(MeshReport mesh)
    {
        var table = Cells.New("Server", "State", "Players", "Regions");
        foreach (var server in mesh.Servers.OrderBy(server => server.Name, StringComparer.Ordinal))
        {
            var state = Cells.Word(server.State, "unknown", Color.Yellow, server.State == "ready" ? Color.Green : Color.Yellow);
            table.AddRow(Cells.Word(server.Name), state, Cells.Number(server.Players), Cells.Number(server.Regions));
        }

        return table;
    }

    public static Table Regions(IEnumerable<MeshRegion> regions)
    {
        var table = Cells.New("Region", "Owner", "Replica", "Epoch", "Players");
        foreach (var region in regions)
        {
            table.AddRow(
                Cells.Word(region.Id), Cells.Word(region.Owner, "none", Color.Red), Cells.Word(region.Backup, "none", Color.Yellow), Cells.Number(region.Epoch),
                Cells.Number(region.Players));
        }

        return table;
    }
}
