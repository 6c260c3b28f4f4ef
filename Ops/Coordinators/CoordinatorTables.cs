using System.Globalization;
using PlanetarySurvival.Ops.Mesh;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace PlanetarySurvival.Ops.Coordinators;

/// <summary>What coordinators answer as tables.</summary>
internal static class CoordinatorTables
{
    public static IRenderable Of(MeshMap map, bool knowsClosures) => new Rows(Of(map.Servers), Of(map.Regions, knowsClosures));

    public static IRenderable Of(IReadOnlyList<Part> parts, string none) =>
        new Rows(parts.Select(part => $"{part.Kind} {part.Id}: {part.Detail}").DefaultIfEmpty(none).Select(line => new Text(line)));

    public static IRenderable Of(IEnumerable<Server> servers)
    {
        // Twelve columns fit a terminal of 80 only without a frame.
        var table = Cells.New("Server", "State", "Zone", "Owns", "Repl", "Players", "Busy", "Tick", "Cores", "MB", "Out", "In").NoBorder();
        foreach (var (index, column) in table.Columns.Index())
            column.PadLeft(0).Alignment(index < 3 ? Justify.Left : Justify.Right);
        foreach (var server in servers)
        {
            var state = server.Drained ? "drained" : server is { State: "ready", Exclusion.OnProbation: false } ? "excluded" : server.State;
            table.AddRow(
                Cells.Word(server.Name), Cells.Word(state, color: state == "ready" ? Color.Green : Color.Yellow),
                Cells.Word(server.Zone), Number(server.Regions, "0"), Number(server.Backups, "0"), Number(server.Players, "0"), Number(server.Strain, "0%"),
                Number(server.TickMillisecondsP99, "0.0"), Number(server.CpuCores, "0.00"), Number(server.MemoryMegabytes, "0"),
                Number(server.SentMegabits, "0.0"), Number(server.ReceivedMegabits, "0.0"));
        }

        return new Rows(
        [
            table,
            new Text("Owns, Repl: regions as owner, as replica. Tick: p99 in ms. Out, In: Mbit/s.", new Style(decoration: Decoration.Dim)),
            .. from server in servers
               let exclusion = server.Exclusion
               where exclusion is not null
               let standing = exclusion.OnProbation ? "on probation" : "excluded"
               select new Text($"{server.Name} is {standing} ({exclusion.Reason}). {exclusion.Evidence}"),
        ]);
    }

    public static IRenderable Of(IReadOnlyList<Region> regions, bool knowsClosures)
    {
        var table = Cells.New("Region", "Owner", "Replica", "Epoch", "Players", "State");
        foreach (var region in regions)
        {
            table.AddRow(
                Cells.Word(region.Id), Cells.Word(region.Owner), Cells.Word(region.Backup, "none", Color.Yellow), Cells.Number(region.Epoch),
                Cells.Number(region.Players), Cells.Word(State(region, knowsClosures), color: region.Closed is null ? null : Color.Red));
        }

        return new Rows(table, knowsClosures
            ? MeshTables.Closures(regions.Select(region => (region.Id, region.Closed)))
            : new Text("Only the gateway reports regions that their owner keeps closed; omit --coordinator for that.", new Style(decoration: Decoration.Dim)));
    }

    public static IRenderable Of(RegionHistory region, bool knowsClosures)
    {
        var owners = Cells.New("Since", "Epoch", "Owner");
        foreach (var owner in region.Owners ?? [])
        {
            var since = owner.Since.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
            owners.AddRow(Cells.Word(since), Cells.Number(owner.Epoch), Cells.Word(owner.Owner));
        }

        return new Rows(
            region.Now is { } now ? Of([now], knowsClosures) : new Text("The region is not active."),
            region.Owners is null ? new Text("The ownership history cannot be shown: the database is unavailable.") : owners);
    }

    public static IRenderable Of(Plan plan)
    {
        var steps = Cells.New("Reason", "Step");
        foreach (var step in plan.Steps)
            steps.AddRow(Cells.Word(step.Reason), Cells.Word(step.What));

        return new Rows(
            new Text(plan.BalancingPaused ? "Balancing is paused: balancing steps are not carried out." : "Balancing is on."),
            plan.Steps.Count == 0 ? new Text("No steps are planned.") : steps);
    }

    private static string State(Region region, bool knowsClosures) =>
        !region.Open ? "closed" : region.Moving ? "moving" : region.Dividing ? "splitting" : region.Uniting ? "merging"
        : region.Backup is not null && !region.BackupSynced ? "syncing" : knowsClosures ? "open" : "assigned";

    private static Text Number(double value, string format) => new Text(value.ToString(format, CultureInfo.InvariantCulture)).RightJustified();
}
