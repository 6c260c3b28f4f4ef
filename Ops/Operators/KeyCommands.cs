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

    private static readonly Argument<string> Id = new("id") { Description = "The key's id, as shown by 'ops key list'." };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var name = new Argument<string>("name") { Description = "The key's owner. The audit log records this name with each action." };
        var role = new Option<OperatorRole>("--role")
        {
            Description = "Service is read-only, Operator also manages players and servers, Admin also manages API keys.",
            Required = true,
        };
        var days = new Option<int>("--days") { Description = "The key's lifetime in days.", DefaultValueFactory = _ => DaysByDefault };
        var create = new Command("create", "Creates an API key and prints it once.") { name, role, days, Database.Option };
        var list = new Command("list", "Lists all API keys, without their secrets.") { Database.Option, Showing.Json };
        var rotate = new Command("rotate", "Rotates a key's secret and prints it once. The old secret stays valid for one day.") { Id, Database.Option };
        var remove = new Command("remove", "Revokes an API key immediately.") { Id, Database.Option };
        return new Command("key", "Manages the API keys for the gateway.")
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
                output.Say("The API key is revoked.");
            }),
        };
    }

    private static NpgsqlDataSource Open(ParseResult parsed) => NpgsqlDataSource.Create(Database.Of(parsed).Settings);

    private static Table Table(IReadOnlyList<ApiKeyRow> keys)
    {
        var table = Cells.New("Id", "Name", "Role", "Created", "Expires", "Last used");
        foreach (var key in keys)
            table.AddRow(Cells.Word(key.Id), Cells.Word(key.Name), Cells.Word(key.Role), Day(key.MadeAt), Day(key.ExpiresAt), Day(key.UsedAt));
        return table;
    }

    private static Text Day(DateTime? time) => Cells.Word(time?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture), "never");

    private static CommandException Unknown(ParseResult parsed) =>
        new(ExitCode.Refused, $"API key {parsed.GetRequiredValue(Id)} does not exist or has expired.");
}
