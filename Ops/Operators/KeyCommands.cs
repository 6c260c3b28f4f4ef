using System.CommandLine;
using System.Globalization;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Operators;

/// <summary>
/// <c>ops key</c>: who may look after the mesh through the gateway. Whoever has the database makes the first key; there is none from the beginning.
/// </summary>
internal static class KeyCommands
{
    private const int DaysByDefault = 90;

    private static readonly Argument<string> Id = new("id")
    {
        Description = "The key's id, as shown by 'ops key list', or the key itself.",
        CustomParser = result => ApiKey.IdOf(result.Tokens.Single().Value),
    };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var name = new Argument<string>("name") { Description = "The key's owner. The audit log records this name with each action." };
        name.Validators.Add(result =>
        {
            if (!ApiKeyRows.IsName(result.GetValueOrDefault<string>()))
                result.AddError($"name must {ApiKeyRows.NameRule}.");
        });
        var role = new Option<OperatorRole>("--role")
        {
            Description = "Shop only grants items, Service only reads, Operator manages players and servers, Admin also API keys.",
            Required = true,
            CustomParser = Arguments.Name<OperatorRole>,
        };
        var days = new Option<int>("--days")
        {
            Description = "The key's lifetime in days.",
            DefaultValueFactory = _ => DaysByDefault,
            CustomParser = result => Arguments.Whole(result, 1, ApiKeyRows.LifetimeMax.Days),
        };
        var create = new Command("create", "Creates an API key and prints it once.") { name, role, days, Database.Option };
        var list = new Command("list", "Lists all API keys, without their secrets.") { Database.Option, Showing.Json };
        var rotate = new Command("rotate", "Replaces a key's secret immediately, and prints the new one once.") { Id, Database.Option };
        var remove = new Command("remove", "Revokes an API key immediately.") { Id, Database.Option };
        return new Command("key", "Manages the API keys for the gateway.")
        {
            create.Running(errors, async (parsed, cancellation) =>
            {
                var (owner, right, lifetime) = (parsed.GetRequiredValue(name), parsed.GetRequiredValue(role), parsed.GetValue(days));
                await Database.Of(parsed).NoteAsync("create a key", $"{owner}, {right}, for {lifetime} days", cancellation);
                await using var database = Database.Of(parsed).Source();
                output.Say((await ApiKeyRows.CreateAsync(database, owner, right, TimeSpan.FromDays(lifetime), cancellation)).Text);
            }),
            list.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Database.Of(parsed).Source();
                var keys = await ApiKeyRows.ListAsync(database, cancellation);
                output.Show(parsed, keys, Table);
                foreach (var key in keys.Where(key => key.UsedAt is not null && key.ExpiresAt - DateTime.UtcNow < ApiKeyRows.WarningTime))
                    errors.Say($"Warning: the key {key.Id} ({key.Name}) is valid only until {key.ExpiresAt:u}. Replace and remove it.");
            }),
            rotate.Running(errors, async (parsed, cancellation) =>
            {
                await Database.Of(parsed).NoteAsync($"give the key {parsed.GetRequiredValue(Id)} another secret", "", cancellation);
                await using var database = Database.Of(parsed).Source();
                output.Say((await ApiKeyRows.RotateAsync(database, parsed.GetRequiredValue(Id), cancellation) ?? throw Unknown(parsed)).Text);
            }),
            remove.Running(errors, async (parsed, cancellation) =>
            {
                await Database.Of(parsed).NoteAsync($"remove the key {parsed.GetRequiredValue(Id)}", "", cancellation);
                await using var database = Database.Of(parsed).Source();
                if (!await ApiKeyRows.RemoveAsync(database, parsed.GetRequiredValue(Id), cancellation))
                    throw Unknown(parsed);
                output.Say("The API key is revoked.");
            }),
        };
    }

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
