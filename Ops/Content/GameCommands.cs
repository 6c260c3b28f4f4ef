using System.CommandLine;
using System.Text.Json.Serialization;
using PlanetarySurvival.Ops.Drawing;
using PlanetarySurvival.Ops.Exporting;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Content;

/// <summary><c>ops game</c>: shows and activates the world's game.</summary>
internal static class GameCommands
{
    private const string Route = "admin/game";

    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var show = new Command("show", "Shows the game that the world runs, and the one that each game server was built with.");
        var name = new Argument<string>("game") { Description = "The game's name, as 'ops game show' prints it." };
        name.Validators.Add(given =>
        {
            if (given.Tokens is [{ Value: ['-', '-', ..] option }])
                given.AddError($"Unknown option '{option}'. Give the game's name. Grants of items need no activation.");
        });
        var activate = new Command("activate", "Turns on a game. It cannot be undone.") { name };
        return new Command("game", "Shows or activates the world's game, exports a game for other engines, or draws its planet.")
        {
            ExportCommand.Create(output, errors),
            PlanetCommand.Create(output, errors),
            show.AskingGateway(errors,
                async (gateway, _, cancellation) =>
                    Show(await gateway.ReadAsync<GameReply>(Route, cancellation), output)),
            activate.AskingGateway(errors, async (gateway, parsed, cancellation) =>
            {
                var request = new ActivationRequest(parsed.GetRequiredValue(name));
                using var body = JsonContent.Create(request, options: OpsJson.Options);
                Show(await gateway.AskAsync<GameReply>(HttpMethod.Put, Route, body, cancellation), output);
            }),
        };
    }

    private static void Show(GameReply world, IAnsiConsole output)
    {
        output.Say(world.Game is { } game ? $"The world runs the game {game}." : "The world runs no game.");
        foreach (var server in world.Servers)
        {
            output.Say(server.HasStarted
                ? $"{server.Name} was built with {server.Game ?? "no game"}. {server.Conflict}".TrimEnd()
                : $"{server.Name} is still starting.");
        }
    }
}

internal sealed record ActivationRequest(string Game);

internal sealed record GameReply(string? Game, IReadOnlyList<ServerGameReply> Servers);

internal sealed record ServerGameReply(
    string Name, [property: JsonPropertyName("hasStarted")] bool HasStarted, string? Game, string? Conflict);
