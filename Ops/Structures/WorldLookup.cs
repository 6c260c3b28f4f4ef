using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Structures;

/// <summary>Translates between the numbers in a world's tables and the names that operators use.</summary>
internal sealed class WorldLookup(
    NpgsqlDataSource database, Dictionary<(int Number, bool IsEntity), string> content, Dictionary<int, string> messages,
    Dictionary<int, string> pieces, GameSchema schema)
{
    /// <summary>The components of all builds that the world has run.</summary>
    public GameSchema Schema => schema;

    /// <summary>Whether a build with pieces has run. No chunk of another world has any.</summary>
    public bool HasPieces => pieces.Count > 0;

    /// <summary>Reads the names of the world's items and structures. Refuses a database that lacks the migration which the command needs.</summary>
    public static async Task<WorldLookup> OpenAsync(NpgsqlDataSource database, SchemaStep needed, CancellationToken cancellation)
    {
        if (!await database.RunSerializableAsync(needed.IsAppliedAsync, cancellation))
            throw new CommandException(ExitCode.Refused, "The database lacks the tables of this command. Upgrade the game servers first.");

        var content = await database.ReadRowsAsync(
            WorldSettingsSql.Content, [], row => (Kind: row.GetString(0), Number: row.GetInt32(1), Name: row.GetString(2)), cancellation);
        var messages = content.Where(entry => entry.Kind == "message").ToDictionary(entry => entry.Number, entry => entry.Name);
        var pieces = content.Where(entry => entry.Kind == "piece").ToDictionary(entry => entry.Number, entry => entry.Name);
        return new WorldLookup(database, content.Where(entry => entry.Kind is "item" or "structure" or "entity type")
            .ToDictionary(entry => (entry.Number, entry.Kind == "entity type"), entry => entry.Name),
            messages, pieces, new GameSchema(content));
    }

    /// <summary>The name of an item or structure type, or its number if the world no longer has it.</summary>
    public string ContentName(int number, bool isEntity = false) => content.GetValueOrDefault((number, isEntity)) ?? $"#{number}";

    public string PieceName(int number) => pieces.GetValueOrDefault(number) ?? $"#{number}";

    public string MessageName(int number) => messages.GetValueOrDefault(number) ?? $"#{number}";

    /// <summary>
    /// The entity type, or else the structure, or else the piece with a name. <see cref="BodyKind.Structures"/> skips the entity types, and
    /// <see cref="BodyKind.Pieces"/> both.
    /// </summary>
    public (BodyKind Kind, int Number) FindType(string name, BodyKind? only)
    {
        // An entity type is recorded with how it moves: "sheep (walking)".
        var types = content.Where(entry => entry.Key.IsEntity ? only != BodyKind.Structures : IsStructure(entry.Key.Number))
            .OrderByDescending(entry => entry.Key.IsEntity).ThenBy(entry => entry.Key.Number)
            .Select(entry => entry.Key.IsEntity
                ? (Kind: BodyKind.Entities, entry.Key.Number, Name: entry.Value[..entry.Value.LastIndexOf(" (")])
                : (Kind: BodyKind.Structures, entry.Key.Number, Name: entry.Value))
            .Where(_ => only != BodyKind.Pieces).ToList();
        if (only is null or BodyKind.Pieces)
            types.AddRange(pieces.Select(piece => (BodyKind.Pieces, piece.Key, piece.Value)));
        if (types.Find(type => type.Name.Equals(name.Trim(), StringComparison.OrdinalIgnoreCase)) is { Name: not null } found)
            return (found.Kind, found.Number);

        var known = types.Count == 0 ? "none" : string.Join(", ", types.Select(type => type.Name));
        throw new CommandException(ExitCode.Refused, $"The world has no such type. It has {known}.");

        static bool IsStructure(int number) => number is >= Inventory.ItemCount and < ItemId.BagMin;
    }

    /// <summary>The player with a login name, or else with an id, which is all that is left of a deleted player. Null for no text.</summary>
    public async Task<long?> FindPlayerAsync(string? nameOrId, CancellationToken cancellation)
    {
        if (nameOrId?.Trim().TrimStart('@') is not { } name)
            return null;

        return await database.ReadRowsAsync(AccountsSql.IdByName, [name.ToLowerInvariant()], row => row.GetInt64(0), cancellation) is [var found] ? found
            : PlayerId.TryParse(name, out var id) ? (long)id.Value
            : throw new CommandException(ExitCode.Refused, $"Player {Cells.Printable(name)} does not exist.");
    }

    /// <summary>The names of those players that exist.</summary>
    public async Task<Dictionary<long, string>> PlayerNamesAsync(IEnumerable<long> players, CancellationToken cancellation) =>
        (await database.ReadRowsAsync(AccountsSql.Names, [players.Distinct().ToArray()], row => (row.GetInt64(0), row.GetString(1)), cancellation))
        .ToDictionary();
}
