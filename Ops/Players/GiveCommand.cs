using System.CommandLine;
using System.Globalization;
using System.Text.RegularExpressions;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Players;

/// <summary><c>ops give</c>: grants items through the mailbox.</summary>
internal static partial class GiveCommand
{
    private const int UnitsMax = 1_000_000;

    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var items = new Argument<string[]>("items")
        {
            Description = "Units and an item's name, such as '10 iron plate'; several are separated by commas. Without any, the player's grants are listed.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var key = new Option<string>("--key") { Description = "Names the grant, such as a ticket number: repeating it grants nothing. Defaults to a new key." };
        var command = new Command("give", "Grants items to a player exactly once. An offline player gets them at the next login.")
        {
            PlayerRoute.Name, items, key, Waiting.Option,
        };
        return command.AskingGateway(errors, async (gateway, parsed, cancellation) =>
        {
            var grants = parsed.GetValue(items) is [_, ..] words
                ? [await GiveAsync(gateway, Parse(string.Join(' ', words)), KeyOf(parsed.GetValue(key)), parsed, cancellation)]
                : await gateway.ReadAsync<MailReply[]>(PlayerRoute.Of(parsed, "mail"), cancellation);
            foreach (var grant in grants)
                output.Say(Describe(PlayerRoute.Player(parsed), grant));
            if (grants.Length == 0)
                output.Say($"{PlayerRoute.Player(parsed)} has no grants.");
        });
    }

    // Anything else could change the route.
    internal static string KeyOf(string? given) => (given?.Trim() ?? $"ops-{Guid.NewGuid():N}") is var key && key.Trim('.').Length > 0 &&
        key.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_' or '.' or ':')
            ? key
            : throw new CommandException(ExitCode.Usage, "--key must consist of letters a-z, digits, hyphens, underscores, dots or colons.");

    internal static Dictionary<string, long> Parse(string text)
    {
        // "1,000 stone" is one item.
        var parts = ThousandsSeparator().Replace(text, "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var items = new Dictionary<string, long>();
        foreach (var words in parts.Select(part => part.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)))
        {
            var (units, name) = words is [var first, _, ..] && IsNumber(first, out var number) ? (number, words[1..])
                : words is [_, .., var last] && IsNumber(last, out number) ? (number, words[..^1])
                : (0, words);
            if (units is < 1 or > UnitsMax)
                throw new CommandException(ExitCode.Usage, $"'{string.Join(' ', words)}' must be 1 to {UnitsMax} units and an item, such as '10 iron plate'.");

            items[string.Join(' ', name)] = items.GetValueOrDefault(string.Join(' ', name)) + units;
        }

        return items;

        static bool IsNumber(string word, out long number) => long.TryParse(word, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out number);
    }

    [GeneratedRegex(@"(?<=(^|\s)\d{1,3}(,\d{3})*),(?=\d{3}\b)")]
    private static partial Regex ThousandsSeparator();

    private static async Task<MailReply> GiveAsync(
        MeshApi gateway, Dictionary<string, long> items, string key, ParseResult parsed,
        CancellationToken cancellation)
    {
        var route = PlayerRoute.Of(parsed, $"mail/{key}");
        try
        {
            using var body = JsonContent.Create(new MailRequest(items), options: OpsJson.Options);
            await gateway.AskAsync<MailReply>(HttpMethod.Put, route, body, cancellation);
            return await Waiting.UntilAsync(parsed, () => gateway.ReadAsync<MailReply>(route, cancellation), IsDelivered, cancellation);
        }
        catch (CommandException problem) when (problem.Code == ExitCode.Unreachable)
        {
            throw new CommandException(problem.Code, $"{problem.Message} The grant may have been stored: repeat it with --key {key}.", problem);
        }
    }

    private static bool IsDelivered(MailReply grant) => grant.Status == "delivered";

    private static string Describe(string player, MailReply grant)
    {
        var items = string.Join(", ", grant.Items.Select(item => $"{item.Value} {item.Key}"));
        return IsDelivered(grant)
            ? $"{player} has received {items} (key {grant.Key})."
            : $"{items} (key {grant.Key}) will reach {player}; if the player is offline, at the next login.";
    }
}

internal sealed record MailRequest(Dictionary<string, long> Items);

internal sealed record MailReply(string Key, Dictionary<string, long> Items, string Status);
