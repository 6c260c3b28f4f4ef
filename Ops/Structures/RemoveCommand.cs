using System.CommandLine;
using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Ops.Pieces;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Pieces;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Structures;

/// <summary>
/// <c>ops remove</c>: stores removal orders for structures, pieces, item drops and entities. Game servers carry them out.
/// </summary>
internal static class RemoveCommand
{
    private const int IdsPerStatement = 1000;

    private static readonly Option<string?> Owner = new("--owner") { Description = "Removes what this player built or dropped: a name or id." };

    private static readonly Option<bool> Ownerless = new("--ownerless")
    {
        Description = "Removes the item drops that have no owner, such as those of earlier releases.",
    };

    private static readonly Option<BodyKind?> Only = new("--only")
    {
        Description = "Removes only structures, pieces, item drops, or the game's entities. Entities are otherwise left alone.",
        CustomParser = result => Arguments.Name<BodyKind>(result),
    };

    private static readonly Option<long?> Id = new("--id")
    {
        Description = "Removes this entity, structure, piece or item drop.",
        Arity = ArgumentArity.OneOrMore,
        AllowMultipleArgumentsPerToken = true,
        CustomParser = BodySelection.ParseId,
    };

    private static readonly Option<bool> Yes = new("--yes") { Description = "Confirms the removal, which cannot be undone." };

    private static readonly Option<TimeSpan?> Abandoned = new("--abandoned")
    {
        Description = "Only if neither the owner nor a friend of the owner has played for so long, such as 90d.",
        CustomParser = Arguments.Duration,
    };

    private static readonly Option<TimeSpan?> Unchanged = new("--unchanged")
    {
        Description = "Only what has not moved or changed for so long, such as 30d. Pieces are left alone.",
        CustomParser = Arguments.Duration,
    };

    private static readonly Option<RegionId?> Region = new("--region")
    {
        Description = "Only in this region, as 'ops mesh' and alerts name it.",
        CustomParser = result => RegionId.TryParse(result.Tokens.Single().Value.Trim(), out var region)
            ? region
            : Arguments.Refuse<RegionId?>(result, $"a region such as {new RegionId(0, -1, 3, 0)}"),
    };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var command = new Command("remove", "Removes structures, pieces, item drops or entities. Without --yes it only lists them.")
        {
            Id, BodySelection.Type, Owner, Ownerless, Only, Abandoned, Unchanged, Region, Places.Near, Places.Radius, Yes,
            Waiting.Option, Database.Option,
        };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            var search = SearchOf(parsed);

            await using var database = Database.Of(parsed).Source();
            var world = await WorldLookup.OpenAsync(database, SchemaStep.Lookups, cancellation);
            search = search with { Owner = search.Owner ?? await world.FindPlayerAsync(parsed.GetValue(Owner), cancellation) };
            search = BodySelection.WithType(search, parsed, world);
            if (parsed.GetValue(Only) is { } only && only != search.Kind)
                throw new CommandException(ExitCode.Usage, "That type is a structure, but --only asks for entities.");

            if (search is { Kind: BodyKind.Pieces, Unchanged: not null })
                throw new CommandException(ExitCode.Usage, "The world does not record when a piece has changed; use --abandoned.");

            var bodies = search.Kind == BodyKind.Pieces ? [] : await search.RunAsync(database, cancellation);
            var found = await FindPiecesAsync(database, search, world, cancellation);
            var pieces = found.Selected;
            if (bodies.Count + pieces.Count == 0)
            {
                output.Say("Found nothing to remove.");
                return;
            }

            output.Show(Table(bodies, pieces, world));
            if (!parsed.GetValue(Yes))
            {
                throw new CommandException(
                    ExitCode.Usage,
                    $"Nothing was removed. Removing {Count(bodies, pieces.Count)} cannot be undone; pass --yes to confirm it.");
            }

            var did = search.Owner switch
            {
                null when search is { Id: not null } or { Type: not null } => "remove by id or type",
                null => "remove by age or area",
                0 => "remove ownerless item drops",
                var owner => $"remove property of the player {owner:x16}",
            };
            await Database.Of(parsed).NoteAsync(did, Count(bodies, pieces.Count) + Conditions(search, world), cancellation);
            foreach (var some in bodies.DistinctBy(body => body.Id).Chunk(IdsPerStatement))
            {
                object[] values = [Array.ConvertAll(some, body => body.Id), Array.ConvertAll(some, body => body.Cell)];
                await database.ChangeRowsAsync(RemovalsSql.Save, values, cancellation);
            }

            if (pieces.Count > 0)
                await PieceRemoval.OrderAsync(database, found, cancellation);

            var (waiting, standing) = (bodies, pieces);
            var left = await Waiting.UntilAsync(parsed, CountLeftAsync, count => count == 0, cancellation);
            output.Say($"Gone: {Count([.. bodies.Except(waiting)], pieces.Count - standing.Count)}.");
            if (left > 0)
                output.Say($"Waiting: {Count(waiting, standing.Count)}. They are removed as soon as a game server has their region open.");

            async Task<int> CountLeftAsync()
            {
                waiting = await StillStoredAsync(database, bodies, cancellation);
                standing = await PieceRemoval.StillStoredAsync(database, standing, cancellation);
                return waiting.Count + standing.Count;
            }

            string Count(List<StoredBody> some, int ofPieces) => pieces.Count == 0 ? CountBodies(some)
                : $"{(bodies.Count == 0 ? "" : $"{CountBodies(some)}, and ")}{ofPieces} piece{(ofPieces == 1 ? "" : "s")}";
        });
    }

    private static async Task<FoundPieces> FindPiecesAsync(
        NpgsqlDataSource database, BodySearch search, WorldLookup world, CancellationToken cancellation)
    {
        if (!world.HasPieces || search is not { Kind: null or BodyKind.Pieces, Owner: not 0, Unchanged: null })
            return new FoundPieces([], []);

        var pieces = new PieceSearch
        {
            Builder = search.Owner,
            Kind = search.Type,
            Id = search.Id,
            Near = search.Near,
            Region = search.Region,
            Abandoned = search.Abandoned,
        };
        return await pieces.RunAsync(database, cancellation);
    }

    private static BodySearch SearchOf(ParseResult parsed)
    {
        var search = new BodySearch
        {
            Owner = parsed.GetValue(Ownerless) ? 0 : null,
            Id = parsed.GetValue(Id),
            Kind = parsed.GetValue(Only),
            Near = Places.SphereOf(parsed),
            Region = parsed.GetValue(Region),
            Unchanged = parsed.GetValue(Unchanged),
            Abandoned = parsed.GetValue(Abandoned),
        };
        var hasOwner = parsed.GetValue(Owner) is not null;
        var hasType = parsed.GetValue(BodySelection.Type) is not null;
        var mistake = search switch
        {
            { Owner: 0 } when hasOwner => "Pass only one of --owner NAME and --ownerless.",
            { Owner: 0, Kind: BodyKind.Structures or BodyKind.Pieces } => "--ownerless applies only to item drops.",
            { Abandoned: not null } and ({ Owner: 0 } or { Kind: BodyKind.Entities }) => "--abandoned needs an owner; use --unchanged.",
            { Owner: 0 } or { Kind: BodyKind.Drops } when hasType => "--type applies only to entities, structures and pieces.",
            { Id: null, Near: null, Region: null, Unchanged: null, Abandoned: null } when !hasOwner && !hasType =>
                "Say what to remove, with --id, --type, --owner, --near, --region, --abandoned or --unchanged.",
            _ => null,
        };
        return mistake is null ? search : throw new CommandException(ExitCode.Usage, mistake);
    }

    private static string Conditions(BodySearch search, WorldLookup world) =>
        (search.Id is { } id ? $" with the id {id:x16}" : "") +
        (search.Type is { } type ? $" of the type {TypeName(search.Kind, type, world)}" : "") +
        (search.Near is var (centre, radius) ? FormattableString.Invariant($" within {radius} m of {centre}") : "") +
        (search.Region is { } region ? $" in region {region}" : "") +
        (search.Abandoned is { } absence ? $", abandoned for {absence}" : "") +
        (search.Unchanged is { } age ? $", unchanged for {age}" : "");

    private static async Task<List<StoredBody>> StillStoredAsync(NpgsqlDataSource database, List<StoredBody> bodies, CancellationToken cancellation)
    {
        await using var command = database.Command(RemovalsSql.Waiting, bodies.Select(body => body.Id).ToArray());
        await using var row = await command.ExecuteReaderAsync(cancellation);
        var stored = new HashSet<long>();
        while (await row.ReadAsync(cancellation))
            stored.Add(row.GetInt64(0));
        return bodies.FindAll(body => stored.Contains(body.Id));
    }

    private static string TypeName(BodyKind? kind, int type, WorldLookup world) =>
        kind == BodyKind.Pieces ? world.PieceName(type) : world.ContentName(type, isEntity: kind == BodyKind.Entities);

    private static string CountBodies(List<StoredBody> bodies)
    {
        if (bodies is [{ Kind: BodyKind.Entities }, ..])
            return $"{bodies.Count} {(bodies.Count == 1 ? "entity" : "entities")}";

        var structures = bodies.Count(body => body.Kind == BodyKind.Structures);
        var drops = bodies.Count - structures;
        return $"{structures} structure{(structures == 1 ? "" : "s")} and {drops} item drop{(drops == 1 ? "" : "s")}";
    }

    private static Table Table(List<StoredBody> bodies, List<Piece> pieces, WorldLookup world)
    {
        var table = Cells.New("Kind", "Name", "Count", "One is at");
        foreach (var group in bodies.GroupBy(body => (body.Kind, body.Type)).OrderBy(group => group.Key))
        {
            var (kind, type) = group.Key;
            table.AddRow(
                Cells.Word(kind switch { BodyKind.Structures => "structure", BodyKind.Drops => "item drop", _ => "entity" }),
                Cells.Word(TypeName(kind, type, world)),
                Cells.Number((ulong)group.Count()), Cells.Word(group.First().Place.ToString()));
        }

        foreach (var group in pieces.GroupBy(piece => piece.Kind).OrderBy(group => group.Key))
        {
            table.AddRow(
                Cells.Word("piece"), Cells.Word(world.PieceName(group.Key)), Cells.Number((ulong)group.Count()),
                Cells.Word(PieceSearch.PlaceOf(group.First().Centre).ToString()));
        }

        return table;
    }
}
