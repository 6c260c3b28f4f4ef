using System.CommandLine;
using System.Globalization;
using System.Text.Json.Serialization;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Structures;

/// <summary><c>ops history</c>: who built, emptied, dismantled or destroyed structures and pieces.</summary>
internal static class HistoryCommand
{
    private const int TopDefault = 50;
    private const int TopMax = 1000;

    /// <param name="output">For what was found.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var by = new Option<string?>("--by") { Description = "Only what this player did: a name or id." };
        var owner = new Option<string?>("--owner") { Description = "Only this player's structures and pieces: a name or id." };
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
            Description = $"The number of events of structures, and of pieces, at most {TopMax}. Defaults to {TopDefault}.",
            CustomParser = result => Arguments.Whole(result, 1, TopMax),
        };
        var only = new Option<HistorySubject?>("--only")
        {
            Description = "Only structures, or only pieces.",
            CustomParser = result => Arguments.Name<HistorySubject>(result),
        };
        var command = new Command("history", "Shows who built, emptied, dismantled or destroyed structures and pieces, newest first.")
        {
            Places.Near, Places.Radius, by, owner, action, only, before, top, Database.Option, Showing.Json,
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
            var entries = new List<HistoryEntry>();
            foreach (var subject in parsed.GetValue(only) is { } one ? [one] : Enum.GetValues<HistorySubject>())
            {
                var ofPieces = subject == HistorySubject.Pieces;
                var events = await (search with { OfPieces = ofPieces }).RunAsync(connection, cancellation);
                entries.AddRange(await NameAsync(events, ofPieces, world, cancellation));
            }

            output.Show<IReadOnlyList<HistoryEntry>>(parsed, [.. entries.OrderByDescending(entry => entry.At)], Tables);
            foreach (var (ofPieces, _) in entries.CountBy(entry => entry.IsPiece).Where(list => list.Value == search.Top))
                errors.Say($"These are the newest {search.Top} events{(ofPieces ? " of pieces" : "")}. --top and --before show more.");
        });
    }

    private static async Task<IReadOnlyList<HistoryEntry>> NameAsync(
        List<StoredStructureEvent> events, bool ofPieces, WorldLookup world, CancellationToken cancellation)
    {
        var names = await world.PlayerNamesAsync(events.SelectMany(one => new[] { one.Owner, one.Player ?? one.Owner }), cancellation);
        return events.ConvertAll(one => new HistoryEntry(
            one.At, one.Player is { } player ? Name(player) : null, one.Action.ToString().ToLowerInvariant(),
            ofPieces ? world.PieceName(one.StructureType) : world.ContentName(one.StructureType), $"{one.Structure:x16}", Name(one.Owner),
            one.Place, [.. one.Items.Select(item => new HistoryItem(world.ContentName(item.Item), item.Units))], ofPieces));

        string Name(long player) => player == 0 ? "(the game)" : names.GetValueOrDefault(player) ?? $"{player:x16}";
    }

    private static Rows Tables(IReadOnlyList<HistoryEntry> entries) => entries.Count == 0
        ? new Rows(Table(entries, ofPieces: false))
        : new Rows(entries.GroupBy(entry => entry.IsPiece).OrderBy(list => list.Key).Select(list => Table(list, list.Key)));

    private static Table Table(IEnumerable<HistoryEntry> entries, bool ofPieces)
    {
        var table = Cells.New("Time (UTC)", "Player", "Action", ofPieces ? "Piece" : "Structure", "Owner", "Place", "Items");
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
    DateTime At, string? Player, string Action, string Type, string Structure, string Owner, PlayerPlace Place,
    IReadOnlyList<HistoryItem> Items, [property: JsonPropertyName("isPiece")] bool IsPiece);

internal sealed record HistoryItem(string Name, uint Units);

internal enum HistorySubject
{
    Structures,
    Pieces,
}
