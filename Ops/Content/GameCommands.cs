using System.CommandLine;
using System.Net.Http.Json;
using System.Text.Json.Serialization;
using PlanetarySurvival.Ops.Exporting;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Content;

/// <summary><c>ops game</c>: shows and activates the world's game.</summary>
internal static class GameCommands
{
    private const string Route = "admin/game";

    private const string ClientWarning = "Warning: no rule of the game applies to a client that does not name it, so its player cannot " +
        "be hurt. Once your clients are updated, make sure that the game servers have Simulation:RefuseClientsWithoutGame.";

    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var show = new Command("show", "Shows the game that the world runs, and the one that each game server was built with.");
        var name = new Argument<string?>("game") { Description = "The game's name, as 'ops game show' prints it.", Arity = ArgumentArity.ZeroOrOne };
        var mailboxOnly = new Option<bool>("--mailbox-only") { Description = "Activates only grants of items. A game can follow later." };
        var activate = new Command("activate", "Turns on a game and the mailbox. It cannot be undone, and released game servers no longer start on the world.")
        {
            name, mailboxOnly,
        };
        return new Command("game", "Shows or activates the world's game, or exports a game for clients in other engines.")
        {
            ExportCommand.Create(output, errors),
            show.AskingGateway(errors,
                async (gateway, _, cancellation) =>
                    Show(await gateway.ReadAsync(Route, OpsJson.Default.GameReply, cancellation), output)),
            activate.AskingGateway(errors, async (gateway, parsed, cancellation) =>
            {
                var game = parsed.GetValue(name);
                if (game is null != parsed.GetValue(mailboxOnly))
                    throw new CommandException(ExitCode.Usage, "Give either the game's name, which 'ops game show' prints, or --mailbox-only.");

                using var body = JsonContent.Create(new ActivationRequest(game), OpsJson.Default.ActivationRequest);
                Show(await gateway.AskAsync(HttpMethod.Put, Route, body, OpsJson.Default.GameReply, cancellation), output);
                if (game is not null)
                    output.Say(ClientWarning);
            }),
        };
    }

    private static void Show(GameReply world, IAnsiConsole output)
    {
        output.Say(world.Game is { } game ? $"The world runs the game {game}, and has a mailbox."
            : world.HasMailbox ? "The world runs no game, but has a mailbox."
            : "The world runs no game, and has no mailbox.");
        foreach (var server in world.Servers)
        {
            output.Say(server.IsUpgraded
                ? $"{server.Name} was built with {server.Game ?? "no game"}. {server.Conflict}".TrimEnd()
                : $"{server.Name} runs an older release, or is still starting.");
        }
    }
}

internal sealed record ActivationRequest([property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Game);

internal sealed record GameReply(string? Game, [property: JsonPropertyName("hasMailbox")] bool HasMailbox, IReadOnlyList<ServerGameReply> Servers);

internal sealed record ServerGameReply(string Name, [property: JsonPropertyName("isUpgraded")] bool IsUpgraded, string? Game, string? Conflict);
