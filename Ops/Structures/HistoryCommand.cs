using System.CommandLine;
using System.Globalization;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Structures;

/// <summary><c>ops history</c>: who built, emptied, dismantled or destroyed structures.</summary>
internal static class HistoryCommand
{
    private const int TopDefault = 50;
    private const int TopMax = 1000;

    /// <param name="output">For what was found.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var by = new Option<string?>("--by") { Description = "Only what this player did: a name or id." };
        var owner = new Option<string?>("--owner") { Description = "Only this player's structures: a name or id." };
        var action = new Option<StructureAction?>("--action")
        {
            Description = "Only this action.",
            CustomParser = result => Arguments.Name<StructureAction>(result),
        };
        var before = new Option<DateTimeOffset?>("--before")
        {
            Description = "Only events before this time, such as 2027-01-31T18:00:00Z.",
            CustomParser = Arguments.Timestamp,
        };
        var top = new Option<int?>("--top")
        {
            Description = $"The number of events, at most {TopMax}. Defaults to {TopDefault}.",
            CustomParser = result => Arguments.Whole(result, 1, TopMax),
        };
        var command = new Command("history", "Shows who built, emptied, dismantled or destroyed structures, newest first.")
        {
            Places.Near, Places.Radius, by, owner, action, before, top, Database.Option, Showing.Json,
        };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            var near = Places.SphereOf(parsed);
            await using var database = Database.Of(parsed).Source();
            var world = await WorldLookup.OpenAsync(database, SchemaStep.StructureEvents, cancellation);
            var search = new StructureEventSearch(parsed.GetValue(top) ?? TopDefault)
            {
                Player = await world.FindPlayerAsync(parsed.GetValue(by), cancellation),
                Owner = await world.FindPlayerAsync(parsed.GetValue(owner), cancellation),
                Action = parsed.GetValue(action),
                Before = parsed.GetValue(before),
                Near = near,
            };
            await using var connection = await database.OpenConnectionAsync(cancellation);
            var events = await search.RunAsync(connection, cancellation);
            output.Show(parsed, await NameAsync(events, world, cancellation), Table);
            if (events.Count == search.Top)
                errors.Say($"These are the newest {search.Top} events. --top and --before show more.");
        });
    }

    private static async Task<IReadOnlyList<HistoryEntry>> NameAsync(List<StoredStructureEvent> events, WorldLookup world, CancellationToken cancellation)
    {
        var names = await world.PlayerNamesAsync(events.SelectMany(one => new[] { one.Owner, one.Player ?? one.Owner }), cancellation);
        return events.ConvertAll(one => new HistoryEntry(
            one.At, one.Player is { } player ? Name(player) : null, one.Action.ToString().ToLowerInvariant(), world.ContentName(one.StructureType),
            $"{one.Structure:x16}", Name(one.Owner), one.Place, [.. one.Items.Select(item => new HistoryItem(world.ContentName(item.Item), item.Units))]));

        string Name(long player) => player == 0 ? "(the game)" : names.GetValueOrDefault(player) ?? $"{player:x16}";
    }

    private static Table Table(IReadOnlyList<HistoryEntry> entries)
    {
        var table = Cells.New("Time (UTC)", "Player", "Action", "Structure", "Owner", "Place", "Items");
        foreach (var entry in entries)
        {
            table.AddRow(
                Cells.Word(entry.At.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)), Cells.Word(entry.Player, absent: "(deleted)"),
                Cells.Word(entry.Action), Cells.Word(entry.Type), Cells.Word(entry.Owner), Cells.Word(entry.Place.ToString()),
                Cells.Sentence(string.Join(", ", entry.Items.Select(item => $"{item.Units} {item.Name}")), Color.Default));
        }

        return table;
    }
}

/// <summary>An event with names. Of a deleted player, <c>Player</c> is null and <c>Owner</c> is the id.</summary>
internal sealed record HistoryEntry(
    DateTime At, string? Player, string Action, string Type, string Structure, string Owner, PlayerPlace Place, IReadOnlyList<HistoryItem> Items);

internal sealed record HistoryItem(string Name, uint Units);
