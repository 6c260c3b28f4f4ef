using System.CommandLine;
using System.Globalization;
using System.Text.Json.Serialization;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Players;

/// <summary><c>ops kick</c>, the commands for bans and mutes, and <c>player reset-password</c>. The gateway executes and audits them.</summary>
internal static class ModerationCommands
{
    private const int PermanentYear = 9999;
    private const int DaysMax = 36_500;

    private static readonly Option<string> Reason = new("--reason") { Description = "Why, for the audit log. A banned player sees it.", Required = true };
    private static readonly Option<TimeSpan?> For = new("--for") { Description = "How long, such as 30m, 12h or 7d.", CustomParser = Arguments.Duration };
    private static readonly Option<bool> Forever = new("--forever") { Description = "Makes it permanent." };

    private static readonly Option<DateTimeOffset?> Until = new("--until")
    {
        Description = "The end, such as 2027-01-31T18:00:00Z.",
        CustomParser = Arguments.Timestamp,
    };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    /// <param name="time">Says when a ban or mute starts.</param>
    public static IEnumerable<Command> Create(IAnsiConsole output, IAnsiConsole errors, TimeProvider time)
    {
        yield return new Command("kick", "Saves and disconnects a player, who may return at once.") { PlayerRoute.Name, Reason }
            .AskingGateway(errors, async (gateway, parsed, cancellation) =>
            {
                using var order = Order(parsed, end: null);
                var reply = await gateway.AskAsync<KickedReply>(HttpMethod.Post, PlayerRoute.Of(parsed, "kick"), order, cancellation);
                output.Say(reply.WasPlaying ? $"Kicked {PlayerRoute.Player(parsed)}." : $"{PlayerRoute.Player(parsed)} is not playing.");
            });

        yield return new Command("ban", "Bans and kicks a player.") { PlayerRoute.Name, Reason, For, Until, Forever }
            .AskingGateway(errors, async (gateway, parsed, cancellation) =>
            {
                var end = EndOf(parsed, time, isRequired: true);
                using var order = Order(parsed, end);
                await gateway.AskAsync<KickedReply>(HttpMethod.Put, PlayerRoute.Of(parsed, "ban"), order, cancellation);
                output.Say($"Banned {PlayerRoute.Player(parsed)} {End(end)}.");
            });

        yield return new Command("unban", "Lifts a player's ban.") { PlayerRoute.Name }.AskingGateway(errors, async (gateway, parsed, cancellation) =>
        {
            await gateway.DoAsync(HttpMethod.Delete, PlayerRoute.Of(parsed, "ban"), cancellation);
            output.Say($"Lifted the ban of {PlayerRoute.Player(parsed)}.");
        });

        yield return new Command("bans", "Lists the bans that are in force.") { Showing.Json }.AskingGateway(errors, async (gateway, parsed, cancellation) =>
            output.Show(parsed, await gateway.ReadAsync<BansReply>("admin/bans", cancellation), reply => Table("Banned", reply.Bans)));

        yield return new Command("mute", "Stops a player's chat; without --for or --until, permanently.") { PlayerRoute.Name, Reason, For, Until, Forever }
            .AskingGateway(errors, async (gateway, parsed, cancellation) =>
            {
                var end = EndOf(parsed, time, isRequired: false);
                using var order = Order(parsed, end);
                await gateway.DoAsync(HttpMethod.Put, PlayerRoute.Of(parsed, "mute"), cancellation, order);
                output.Say($"Muted {PlayerRoute.Player(parsed)} {End(end)}.");
            });

        yield return new Command("unmute", "Lets a player chat again.") { PlayerRoute.Name }.AskingGateway(errors, async (gateway, parsed, cancellation) =>
        {
            await gateway.DoAsync(HttpMethod.Delete, PlayerRoute.Of(parsed, "mute"), cancellation);
            output.Say($"Unmuted {PlayerRoute.Player(parsed)}.");
        });

        yield return new Command("mutes", "Lists the mutes that are in force.") { Showing.Json }.AskingGateway(errors, async (gateway, parsed, cancellation) =>
            output.Show(parsed, await gateway.ReadAsync<MutesReply>("admin/mutes", cancellation), reply => Table("Muted", reply.Mutes)));
    }

    public static Command ResetPassword(IAnsiConsole output, IAnsiConsole errors) =>
        new Command("reset-password", "Prints a new random password once, ends all logins and unlinks all identities. Needs an admin key.")
            { PlayerRoute.Name }
            .AskingGateway(errors, async (gateway, parsed, cancellation) => output.Say(
                (await gateway.AskAsync<PasswordReply>(HttpMethod.Post, PlayerRoute.Of(parsed, "password"), null, cancellation)).Password));

    // Null for permanent.
    private static DateTimeOffset? EndOf(ParseResult parsed, TimeProvider time, bool isRequired) =>
        (parsed.GetValue(For), parsed.GetValue(Until), parsed.GetValue(Forever)) switch
        {
            ({ Days: > DaysMax }, _, _) => throw new CommandException(ExitCode.Usage, $"--for must be at most {DaysMax}d; use --forever."),
            ({ } length, null, false) => time.GetUtcNow() + length,
            (null, { } at, false) => at,
            (null, null, var forever) when forever || !isRequired => null,
            _ => throw new CommandException(ExitCode.Usage, $"Pass {(isRequired ? "exactly" : "at most")} one of --for DURATION, --until TIME and --forever."),
        };

    private static JsonContent Order(ParseResult parsed, DateTimeOffset? end) =>
        JsonContent.Create(new ModerationOrder(parsed.GetRequiredValue(Reason), end), options: OpsJson.Options);

    private static string End(DateTimeOffset? end) =>
        end is { Year: < PermanentYear } at ? at.UtcDateTime.ToString("'until' yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture) : "permanently";

    private static Table Table(string heading, IReadOnlyList<Sanction> sanctions)
    {
        var table = Cells.New("Player", heading, "Reason");
        foreach (var sanction in sanctions)
            table.AddRow(Cells.Word(sanction.Name), Cells.Word(End(sanction.Until)), Cells.Sentence(sanction.Reason, Color.Default));
        return table;
    }
}

internal sealed record ModerationOrder(string Reason, DateTimeOffset? Until);

internal sealed record KickedReply([property: JsonPropertyName("wasPlaying")] bool WasPlaying);

internal sealed record BansReply(IReadOnlyList<Sanction> Bans);

internal sealed record MutesReply(IReadOnlyList<Sanction> Mutes);

internal sealed record Sanction(string Name, DateTimeOffset Until, string Reason);

internal sealed record PasswordReply(string Password);
