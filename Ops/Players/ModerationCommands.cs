using System.CommandLine;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json.Serialization;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Players;

/// <summary><c>ops kick</c>, <c>ban</c>, <c>unban</c>, <c>bans</c> and <c>player reset-password</c>. The gateway executes and audits them.</summary>
internal static class ModerationCommands
{
    private const int PermanentYear = 9999;
    private const int BanDaysMax = 36_500;

    private static readonly Argument<string> Name = new("name") { Description = "The player's login name." };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    /// <param name="time">Says when a ban starts.</param>
    public static IEnumerable<Command> Create(IAnsiConsole output, IAnsiConsole errors, TimeProvider time)
    {
        var reason = new Option<string>("--reason") { Description = "Why, for the audit log. A banned player sees it.", Required = true };
        yield return Asking(
            new Command("kick", "Saves and disconnects a player, who may return at once.") { Name, reason }, errors,
            async (gateway, parsed, cancellation) => output.Say(await OrderAsync(gateway, HttpMethod.Post, "kick", parsed, null, cancellation)
                ? $"Kicked {Player(parsed)}."
                : $"{Player(parsed)} is not playing."));

        var duration = new Option<TimeSpan?>("--for") { Description = "How long, such as 30m, 12h or 7d.", CustomParser = Arguments.Duration };
        var until = new Option<DateTimeOffset?>("--until") { Description = "The end, such as 2027-01-31T18:00:00Z.", CustomParser = Arguments.Timestamp };
        var forever = new Option<bool>("--forever") { Description = "Makes the ban permanent." };
        yield return Asking(
            new Command("ban", "Bans and kicks a player.") { Name, reason, duration, until, forever }, errors, async (gateway, parsed, cancellation) =>
            {
                var end = (parsed.GetValue(duration), parsed.GetValue(until), parsed.GetValue(forever)) switch
                {
                    ({ Days: > BanDaysMax }, _, _) => throw new CommandException(ExitCode.Usage, $"--for must be at most {BanDaysMax}d; use --forever."),
                    ({ } length, null, false) => time.GetUtcNow() + length,
                    (null, { } at, false) => at,
                    (null, null, true) => (DateTimeOffset?)null,
                    _ => throw new CommandException(ExitCode.Usage, "Pass exactly one of --for DURATION, --until TIME and --forever."),
                };
                await OrderAsync(gateway, HttpMethod.Put, "ban", parsed, end, cancellation);
                output.Say($"Banned {Player(parsed)} {End(end)}.");
            });

        yield return Asking(new Command("unban", "Lifts a player's ban.") { Name }, errors, async (gateway, parsed, cancellation) =>
        {
            await gateway.DoAsync(HttpMethod.Delete, Route(parsed, "ban"), cancellation);
            output.Say($"Lifted the ban of {Player(parsed)}.");
        });

        yield return Asking(new Command("bans", "Lists the bans that are in force.") { Showing.Json }, errors, async (gateway, parsed, cancellation) =>
            output.Show(parsed, await gateway.ReadAsync("admin/bans", OpsJson.Default.BansReply, cancellation), OpsJson.Default.BansReply, Table));

        async Task<bool> OrderAsync(MeshApi gateway, HttpMethod method, string what, ParseResult parsed, DateTimeOffset? end, CancellationToken cancellation)
        {
            using var order = JsonContent.Create(new ModerationOrder(parsed.GetRequiredValue(reason), end), OpsJson.Default.ModerationOrder);
            return (await gateway.AskAsync(method, Route(parsed, what), order, OpsJson.Default.KickedReply, cancellation)).WasPlaying;
        }
    }

    public static Command ResetPassword(IAnsiConsole output, IAnsiConsole errors) => Asking(
        new Command("reset-password", "Gives a player a random password and prints it once. Ends the player's logins. Needs an admin key.") { Name }, errors,
        async (gateway, parsed, cancellation) =>
            output.Say((await gateway.AskAsync(HttpMethod.Post, Route(parsed, "password"), null, OpsJson.Default.PasswordReply, cancellation)).Password));

    private static Command Asking(Command command, IAnsiConsole errors, Func<MeshApi, ParseResult, CancellationToken, Task> act) =>
        command.Asking(MeshApi.GatewayOptions).Running(errors, async (parsed, cancellation) =>
        {
            using var gateway = MeshApi.OfGateway(parsed);
            await act(gateway, parsed, cancellation);
        });

    // Anything else could change the route.
    private static string Player(ParseResult parsed) =>
        parsed.GetRequiredValue(Name).Trim().TrimStart('@') is { Length: > 0 } name && name.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_')
            ? name
            : throw new CommandException(ExitCode.Usage, "name must be a login name: letters a-z, digits, hyphens or underscores.");

    private static string Route(ParseResult parsed, string what) => $"admin/players/{Player(parsed)}/{what}";

    private static string End(DateTimeOffset? end) =>
        end is { Year: < PermanentYear } at ? at.UtcDateTime.ToString("'until' yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture) : "permanently";

    private static Table Table(BansReply reply)
    {
        var table = Cells.New("Player", "Banned", "Reason");
        foreach (var ban in reply.Bans)
            table.AddRow(Cells.Word(ban.Name), Cells.Word(End(ban.Until)), Cells.Sentence(ban.Reason, Color.Default));
        return table;
    }
}

internal sealed record ModerationOrder(string Reason, DateTimeOffset? Until);

internal sealed record KickedReply([property: JsonPropertyName("wasPlaying")] bool WasPlaying);

internal sealed record BansReply(IReadOnlyList<Ban> Bans);

internal sealed record Ban(string Name, DateTimeOffset Until, string Reason);

internal sealed record PasswordReply(string Password);
