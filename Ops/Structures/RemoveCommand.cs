using System.CommandLine;
using Npgsql;
using PlanetarySurvival.Ops.Players;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Structures;

/// <summary><c>ops remove</c>: stores removal orders for structures and item drops. Game servers carry them out.</summary>
internal static class RemoveCommand
{
    private const int IdsPerStatement = 1000;

    private static readonly Option<string?> Owner = new("--owner") { Description = "Removes what this player built or dropped: a name or id." };

    private static readonly Option<bool> Ownerless = new("--ownerless")
    {
        Description = "Removes the item drops that have no owner, such as those of earlier releases. Needs --near.",
    };

    private static readonly Option<BodyKind?> Only = new("--only")
    {
        Description = "Removes only structures, or only item drops.",
        CustomParser = result => Arguments.Name<BodyKind>(result),
    };

    private static readonly Option<bool> Yes = new("--yes") { Description = "Confirms the removal, which cannot be undone." };

    private enum BodyKind
    {
        Structures,
        Drops,
    }

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var command = new Command("remove", "Removes a player's structures, with their contents, and item drops. Without --yes it only lists them.")
        {
            Owner, Ownerless, Only, Places.Near, Places.Radius, Yes, Waiting.Option, Database.Option,
        };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            var near = Places.SphereOf(parsed);
            if (parsed.GetValue(Ownerless) == (parsed.GetValue(Owner) is not null))
                throw new CommandException(ExitCode.Usage, "Pass exactly one of --owner NAME and --ownerless.");
            if (parsed.GetValue(Ownerless) && (near is null || parsed.GetValue(Only) is BodyKind.Structures))
                throw new CommandException(ExitCode.Usage, "--ownerless needs --near, and applies only to item drops.");

            await using var database = Database.Of(parsed).Source();
            var world = await WorldLookup.OpenAsync(database, SchemaStep.Removals, cancellation);
            var owner = await world.FindPlayerAsync(parsed.GetValue(Owner), cancellation);
            var bodies = await FindAsync(database, owner, parsed.GetValue(Only), near, cancellation);
            if (bodies.Count == 0)
            {
                output.Say("Found nothing to remove.");
                return;
            }

            output.Show(Table(bodies, world));
            if (!parsed.GetValue(Yes))
                throw new CommandException(ExitCode.Usage, $"Nothing was removed. Removing {Count(bodies)} cannot be undone; pass --yes to confirm it.");

            var where = near is var (centre, radius) ? FormattableString.Invariant($" within {radius} m of {centre}") : "";
            var did = owner is null ? "remove ownerless item drops" : $"remove property of the player {owner:x16}";
            await Database.Of(parsed).NoteAsync(did, Count(bodies) + where, cancellation);
            foreach (var ids in bodies.Select(body => body.Id).Distinct().Chunk(IdsPerStatement))
                await database.ChangeRowsAsync(RemovalsSql.Save, [ids], cancellation);

            var waiting = await Waiting.UntilAsync(parsed, () => StillStoredAsync(database, bodies, cancellation), left => left.Count == 0, cancellation);
            output.Say($"Gone: {Count([.. bodies.Except(waiting)])}.");
            if (waiting.Count > 0)
                output.Say($"Waiting: {Count(waiting)}. They are removed as soon as a game server has their region open.");
        });
    }

    private static async Task<List<StoredBody>> FindAsync(
        NpgsqlDataSource database, long? owner, BodyKind? only, (PlayerPlace Centre, double RadiusMetres)? near, CancellationToken cancellation)
    {
        List<StoredBody> bodies = owner is not { } player
            ? await StoredBody.OwnerlessDropsAroundAsync(database, near!.Value.Centre, cancellation)
            :
            [
                .. only is BodyKind.Drops ? [] : await StoredBody.StructuresOfAsync(database, player, cancellation),
                .. only is BodyKind.Structures ? [] : await StoredBody.DropsOfAsync(database, player, cancellation),
            ];
        return near is var (centre, radius) ? bodies.FindAll(body => body.Place.DistanceMetres(centre) <= radius) : bodies;
    }

    private static async Task<List<StoredBody>> StillStoredAsync(NpgsqlDataSource database, List<StoredBody> bodies, CancellationToken cancellation)
    {
        await using var command = database.Command(RemovalsSql.Waiting, bodies.Select(body => body.Id).ToArray());
        await using var row = await command.ExecuteReaderAsync(cancellation);
        var stored = new HashSet<long>();
        while (await row.ReadAsync(cancellation))
            stored.Add(row.GetInt64(0));
        return bodies.FindAll(body => stored.Contains(body.Id));
    }

    private static string Count(List<StoredBody> bodies)
    {
        var structures = bodies.Count(body => body.IsStructure);
        var drops = bodies.Count - structures;
        return $"{structures} structure{(structures == 1 ? "" : "s")} and {drops} item drop{(drops == 1 ? "" : "s")}";
    }

    private static Table Table(List<StoredBody> bodies, WorldLookup world)
    {
        var table = Cells.New("Kind", "Name", "Count", "One is at");
        foreach (var group in bodies.GroupBy(body => body.Kind).OrderBy(group => (!group.First().IsStructure, group.Key)))
        {
            table.AddRow(
                Cells.Word(group.First().IsStructure ? "structure" : "item drop"), Cells.Word(world.ContentName(group.Key)),
                Cells.Number((ulong)group.Count()), Cells.Word(group.First().Place.ToString()));
        }

        return table;
    }
}
