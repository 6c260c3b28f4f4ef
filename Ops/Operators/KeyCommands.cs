using System.CommandLine;
using System.Globalization;
using Npgsql;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Operators;

/// <summary>
/// <c>ops key</c>: who may look after the mesh through the gateway. Whoever has the database makes the first key; there is none from the beginning.
/// </summary>
internal static class KeyCommands
{
    private const int DaysByDefault = 90;

    private static readonly Argument<string> Id = new("id") { Description = "Which key, as 'key list' names it." };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var name = new Argument<string>("name") { Description = "Whose the key is: it is written down with all that is done with it." };
        var role = new Option<OperatorRole>("--role")
        {
            Description = "Service looks and changes nothing, Operator looks after players and servers, Admin gives keys to others as well.",
            Required = true,
        };
        var days = new Option<int>("--days") { Description = "How long it is good.", DefaultValueFactory = _ => DaysByDefault };
        var create = new Command("create", "Makes a key and shows it, once.") { name, role, days, Database.Option };
        var list = new Command("list", "Shows all keys without their secrets.") { Database.Option, Showing.Json };
        var rotate = new Command("rotate", "Gives a key another secret, and shows it once. The old one is good for a day more.") { Id, Database.Option };
        var remove = new Command("remove", "Takes a key away at once.") { Id, Database.Option };
        return new Command("key", "Says who may look after the mesh through the gateway.")
        {
            create.Running(errors, async (parsed, cancellation) =>
            {
                var lifetime = TimeSpan.FromDays(parsed.GetValue(days));
                if (lifetime <= TimeSpan.Zero || lifetime > ApiKeyRows.LifetimeMax)
                    throw new CommandException(ExitCode.Usage, $"--days must be 1 to {ApiKeyRows.LifetimeMax.Days}.");

                await using var database = Open(parsed);
                output.Say((await ApiKeyRows.CreateAsync(
                    database, parsed.GetRequiredValue(name), parsed.GetRequiredValue(role), lifetime, cancellation)).Text);
            }),
            list.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Open(parsed);
                output.Show(parsed, await ApiKeyRows.ListAsync(database, cancellation), OpsJson.Default.IReadOnlyListApiKeyRow, Table);
            }),
            rotate.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Open(parsed);
                output.Say((await ApiKeyRows.RotateAsync(database, parsed.GetRequiredValue(Id), cancellation) ?? throw Unknown(parsed)).Text);
            }),
            remove.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Open(parsed);
                if (!await ApiKeyRows.RemoveAsync(database, parsed.GetRequiredValue(Id), cancellation))
                    throw Unknown(parsed);
                output.Say("Nobody gets in with it any more.");
            }),
        };
    }

    private static NpgsqlDataSource Open(ParseResult parsed) => NpgsqlDataSource.Create(Database.Of(parsed).Settings);

    private static Table Table(IReadOnlyList<ApiKeyRow> keys)
    {
        var table = Cells.New("Id", "Name", "Role", "Made", "Good until", "Used");
        foreach (var key in keys)
            table.AddRow(Cells.Word(key.Id), Cells.Word(key.Name), Cells.Word(key.Role), Day(key.MadeAt), Day(key.ExpiresAt), Day(key.UsedAt));
        return table;
    }

    private static Text Day(DateTime? time) => Cells.Word(time?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture), "never");

    private static CommandException Unknown(ParseResult parsed) =>
        new(ExitCode.Refused, $"There is no key {parsed.GetRequiredValue(Id)}, or it has run out.");
}
