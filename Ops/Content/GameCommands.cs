using System.CommandLine;
using System.Text.Json.Serialization;
using PlanetarySurvival.Ops.Drawing;
using PlanetarySurvival.Ops.Exporting;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Content;

/// <summary><c>ops game</c>: shows and activates the world's game, and adds its plants.</summary>
internal static class GameCommands
{
    private const string Route = "admin/game";

    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var show = new Command("show", "Shows the game that the world runs, its plants, and what each game server was built with.");
        var name = new Argument<string>("game") { Description = "The game's name, as 'ops game show' prints it." };
        name.Validators.Add(given =>
        {
            if (given.Tokens is [{ Value: ['-', '-', ..] option }])
                given.AddError($"Unknown option '{option}'. Give the game's name. Grants of items need no activation.");
        });
        var activate = new Command("activate", "Turns on a game. It cannot be undone.") { name };
        var plants = new Command("plants", "Lets the game's new plants grow in the world. It cannot be undone.");
        return new Command("game", "Shows or activates the world's game, adds its plants, exports it, or draws its planet.")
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
            plants.AskingGateway(errors, async (gateway, _, cancellation) =>
                Show(await gateway.AskAsync<PlantsReply>(HttpMethod.Put, $"{Route}/plants", null, cancellation), output)),
        };
    }

    private static void Show(PlantsReply reply, IAnsiConsole output)
    {
        output.Say(reply.Added.Count > 0 ? $"Added {string.Join(", ", reply.Added)}. Players see the new plants within seconds."
            : reply.Plants.Count > 0 ? "No plant was waiting, so nothing has changed."
            : "The game has no plants, so nothing has changed.");
        Show(reply.Plants, output);
    }

    private static void Show(IReadOnlyList<PlantReply> plants, IAnsiConsole output)
    {
        if (plants.Where(plant => plant.Grows).Select(plant => plant.Name).ToArray() is [_, ..] growing)
            output.Say($"Plants that grow: {string.Join(", ", growing)}.");
        if (plants.Where(plant => !plant.Grows).Select(Describe).ToArray() is [_, ..] waiting)
            output.Say($"Plants that wait for 'ops game plants': {string.Join(", ", waiting)}.");

        static string Describe(PlantReply plant) =>
            plant.MissingFrom.Count == 0 ? plant.Name : $"{plant.Name} (not yet on {string.Join(", ", plant.MissingFrom)})";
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

        Show(world.Plants ?? [], output);
    }
}

internal sealed record ActivationRequest(string Game);

internal sealed record GameReply(string? Game, IReadOnlyList<ServerGameReply> Servers, IReadOnlyList<PlantReply>? Plants = null);

internal sealed record PlantsReply(IReadOnlyList<string> Added, IReadOnlyList<PlantReply> Plants);

internal sealed record PlantReply(string Name, bool Grows, [property: JsonPropertyName("missingFrom")] IReadOnlyList<string> MissingFrom);

internal sealed record ServerGameReply(
    string Name, [property: JsonPropertyName("hasStarted")] bool HasStarted, string? Game, string? Conflict);
