using System.CommandLine;
using PlanetarySurvival.Ops.Structures;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Inspecting;

/// <summary><c>ops show</c>: the stored state of players and entities, with the names that the world has recorded for its game.</summary>
internal static class ShowCommands
{
    private const int TopDefault = 50;
    private const int TopMax = 1000;

    /// <param name="output">For what was found.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors) =>
        new("show", "Shows the items and components of a player or of entities, as they were last saved.")
        {
            Player(output, errors), Entity(output, errors), Entities(output, errors),
        };

    private static Command Player(IAnsiConsole output, IAnsiConsole errors)
    {
        var name = new Argument<string>("name") { Description = "The player's login name or id." };
        var command = new Command("player", "Shows a player.") { name, Database.Option, Showing.Json };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            await using var database = Database.Of(parsed).Source();
            var world = await WorldLookup.OpenAsync(database, SchemaStep.Game, cancellation);
            var id = (await world.FindPlayerAsync(parsed.GetRequiredValue(name), cancellation))!.Value;
            var file = await PlayerRows.ReadAsync(database, id, cancellation)
                ?? throw new CommandException(ExitCode.Refused, $"Player {id:x16} does not exist.");
            var state = file.State ?? throw new CommandException(ExitCode.Refused, $"{file.Name} has not played yet.");
            output.Show(parsed, StoredState.Of(file, state, world), StateTables.Details);
        });
    }

    private static Command Entity(IAnsiConsole output, IAnsiConsole errors)
    {
        var id = new Argument<long?>("id")
        {
            Description = "Its id, as Play, a log or 'ops show entities' prints it.",
            Arity = ArgumentArity.OneOrMore,
            CustomParser = BodySelection.ParseId,
        };
        var command = new Command("entity", "Shows an entity, a structure or an item drop.") { id, Database.Option, Showing.Json };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            await using var database = Database.Of(parsed).Source();
            var world = await WorldLookup.OpenAsync(database, SchemaStep.Aging, cancellation);
            var search = new BodySearch { Id = parsed.GetRequiredValue(id), KeepsState = true };

            // After a transfer, two regions' checkpoints can have it for a moment.
            var body = (await search.RunAsync(database, cancellation)).MaxBy(body => body.Decode().Revision)
                ?? throw new CommandException(
                    ExitCode.Refused, $"No checkpoint has the entity {search.Id:x16}. It is gone, or not saved yet.");
            output.Show(parsed, StoredState.Of(body, world), StateTables.Details);
        });
    }

    private static Command Entities(IAnsiConsole output, IAnsiConsole errors)
    {
        var top = new Option<int?>("--top")
        {
            Description = $"The number of entities, at most {TopMax}. Defaults to {TopDefault}.",
            CustomParser = result => Arguments.Whole(result, 1, TopMax),
        };
        var command = new Command("entities", "Lists the game's entities with their components. With --near, the nearest come first.")
        {
            BodySelection.Type, Places.Near, Places.Radius, top, Database.Option, Showing.Json,
        };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            var search = new BodySearch { Kind = BodyKind.Entities, Near = Places.SphereOf(parsed), KeepsState = true };
            await using var database = Database.Of(parsed).Source();
            var world = await WorldLookup.OpenAsync(database, SchemaStep.Aging, cancellation);
            var bodies = await BodySelection.WithType(search, parsed, world).RunAsync(database, cancellation);
            IReadOnlyList<StoredState> shown =
            [
                .. bodies.OrderBy(body => search.Near?.Centre.DistanceMetres(body.Place)).ThenBy(body => (ulong)body.Id)
                    .Take(parsed.GetValue(top) ?? TopDefault).Select(body => StoredState.Of(body, world)),
            ];
            output.Show(parsed, shown, StateTables.List);
            if (shown.Count < bodies.Count)
                errors.Say($"These are {shown.Count} of {bodies.Count}. --top shows more.");
        });
    }
}
