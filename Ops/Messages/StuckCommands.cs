using System.CommandLine;
using Npgsql;
using PlanetarySurvival.Ops.Structures;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Messages;

/// <summary><c>ops stuck</c> lists the timers, messages and orders that are late, and <c>ops cancel</c> makes them undelivered.</summary>
internal static class StuckCommands
{
    private const int IdsPerStatement = 1000;

    private static readonly Option<TimeSpan?> Late = new("--late")
    {
        Description = "Only what is late by at least so much, such as 10s or 2h. Defaults to 1m.",
        CustomParser = Arguments.Duration,
    };

    private static readonly Option<string?> Name = new("--message") { Description = "Only this message, as 'ops stuck' names it." };

    private static readonly Option<long?> Id = new("--id")
    {
        Description = "Only the timer or message with this id.",
        CustomParser = BodySelection.ParseId,
    };

    private static readonly Option<bool> Yes = new("--yes") { Description = "Confirms the cancellation, which cannot be undone." };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command[] Create(IAnsiConsole output, IAnsiConsole errors) =>
    [
        new Command("stuck", "Lists the game's timers, messages and orders that are late.") { Name, Late, Showing.Json, Database.Option }
            .Running(errors, (parsed, cancellation) => ListAsync(parsed, output, cancellation)),
        new Command("cancel", "Ends what is late as undelivered, and returns its items. Without --yes it only lists it.")
        {
            Name, Id, Late, Yes, Waiting.Option, Database.Option,
        }.Running(errors, (parsed, cancellation) => CancelAsync(parsed, output, cancellation)),
    ];

    private static async Task ListAsync(ParseResult parsed, IAnsiConsole output, CancellationToken cancellation)
    {
        await using var database = Database.Of(parsed).Source();
        var world = await WorldLookup.OpenAsync(database, SchemaStep.Parcels, cancellation);
        var search = await BeginAsync(database, parsed, cancellation);
        var groups = Groups(Selected(await search.RunAsync(database, cancellation), parsed, world), world);
        if (groups.Count == 0 && !parsed.GetValue(Showing.Json))
            output.Say("Nothing is stuck.");
        else
            output.Show(parsed, groups, Table);
    }

    private static async Task CancelAsync(ParseResult parsed, IAnsiConsole output, CancellationToken cancellation)
    {
        if (parsed.GetValue(Name) is null && parsed.GetValue(Id) is null)
            throw new CommandException(ExitCode.Usage, "Say what to cancel, with --message or --id. 'ops stuck' shows both.");

        await using var database = Database.Of(parsed).Source();
        var world = await WorldLookup.OpenAsync(database, SchemaStep.Parcels, cancellation);
        var search = await BeginAsync(database, parsed, cancellation);
        var stuck = await FindAsync();
        if (stuck.Count == 0)
        {
            output.Say("Found nothing to cancel.");
            return;
        }

        output.Show(Table(Groups(stuck, world)));
        if (!parsed.GetValue(Yes))
            throw new CommandException(ExitCode.Usage, "Nothing was cancelled. That cannot be undone; pass --yes to confirm it.");

        await Database.Of(parsed).NoteAsync("cancel stuck messages", $"{stuck.Count} of {NameOf(stuck[0].Message, world)}", cancellation);

        // One may move between a region and the parcels meanwhile. What is cancelled counts as sent after the search began.
        var left = await Waiting.UntilAsync(parsed, async () => await OrderAsync(await FindAsync()), count => count == 0, cancellation);
        output.Say($"Cancelled: {Math.Max(0, stuck.Count - left)}.");
        if (left > 0)
            output.Say($"Waiting: {left}. They are cancelled as soon as a game server has their region open.");

        async Task<List<StuckWork>> FindAsync() => Selected(await search.RunAsync(database, cancellation), parsed, world)
            .FindAll(work => parsed.GetValue(Id) is not { } id || work.Id == id);

        async Task<int> OrderAsync(List<StuckWork> all)
        {
            foreach (var some in all.Where(work => work.Record is not Parcel).DistinctBy(work => work.Id).Chunk(IdsPerStatement))
            {
                object[] values = [Array.ConvertAll(some, work => work.Id), Array.ConvertAll(some, work => (long)work.Cell.Packed)];
                await database.ChangeRowsAsync(RemovalsSql.Save, values, cancellation);
            }

            var now = search.RunningTime + 1000;
            foreach (var work in all.Where(work => work.Record is Parcel))
                await database.ChangeRowsAsync(ParcelsSql.Replace, [work.Id, work.State, Cancelled(work.Message, now), now], cancellation);
            return all.Count;
        }
    }

    private static Task<StuckSearch> BeginAsync(NpgsqlDataSource database, ParseResult parsed, CancellationToken cancellation) =>
        StuckSearch.BeginAsync(database, parsed.GetValue(Late) ?? TimeSpan.FromMinutes(1), cancellation);

    private static List<StuckWork> Selected(List<StuckWork> all, ParseResult parsed, WorldLookup world) =>
        parsed.GetValue(Name)?.Trim() is { } name
            ? all.FindAll(work => NameOf(work.Message, world).Equals(name, StringComparison.OrdinalIgnoreCase))
            : all;

    private static byte[] Cancelled(in Message message, long now) =>
        new Parcel(new PendingMessage(message.CancelledAt(now)), ParcelCause.Pause, now).ToEntity().ToBytes();

    private static string NameOf(in Message message, WorldLookup world) =>
        message is { IsOfGame: true, Number: > 0 } ? world.MessageName(message.Number) : $"mesh.{message.Purpose}";

    private static IReadOnlyList<StuckGroup> Groups(List<StuckWork> stuck, WorldLookup world) =>
    [
        .. from work in stuck
           group work by (Name: NameOf(work.Message, world), work.Phase) into same
           let oldest = same.First()
           let items = same.Where(work => work.Message.Units > 0).GroupBy(work => work.Message.Item, work => (long)work.Message.Units)
           select new StuckGroup(
               same.Key.Name, same.Key.Phase, same.Count(),
               items.ToDictionary(item => world.ContentName(item.Key.Number), item => item.Sum()),
               (long)oldest.Late.TotalSeconds, $"{oldest.Id:x16}", $"{oldest.Message.To.Id.Value:x16}", oldest.Cell.Around(0).ToString()),
    ];

    private static Table Table(IReadOnlyList<StuckGroup> groups)
    {
        var table = Cells.New("Message", "Phase", "Count", "Items", "Oldest is late by", "Its id", "Its recipient", "Its region");
        foreach (var group in groups)
        {
            table.AddRow(
                Cells.Word(group.Message), Cells.Word(group.Phase), Cells.Number((ulong)group.Count),
                Cells.Word(string.Join(", ", group.Items.Select(item => $"{item.Value} {item.Key}"))),
                Cells.Word(TimeSpan.FromSeconds(group.LateSeconds).ToString()), Cells.Word(group.OldestId), Cells.Word(group.Recipient),
                Cells.Word(group.Region));
        }

        return table;
    }
}

/// <summary>What is late of one message in one phase. The last four fields describe the oldest.</summary>
internal sealed record StuckGroup(
    string Message, string Phase, int Count, Dictionary<string, long> Items, long LateSeconds, string OldestId,
    string Recipient, string Region);
