using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>A search of the structure history. An event must meet every condition that is set.</summary>
/// <param name="Top">The most events to return.</param>
public sealed record StructureEventSearch(int Top)
{
    /// <summary>Searches the events of pieces instead. They are many, and would hide those of structures in a common list.</summary>
    public bool OfPieces { get; init; }

    /// <summary>Who acted.</summary>
    public long? Player { get; init; }

    /// <summary>Whose structure it was.</summary>
    public long? Owner { get; init; }

    /// <summary>What was done.</summary>
    public StructureAction? Action { get; init; }

    /// <summary>Only earlier events.</summary>
    public DateTimeOffset? Before { get; init; }

    /// <summary>The sphere that holds the structure's centre.</summary>
    public (PlayerPlace Centre, double RadiusMetres)? Near { get; init; }

    /// <summary>Returns the events, newest first. Throws what the database throws.</summary>
    public async Task<List<StoredStructureEvent>> RunAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var hasPieces = await SchemaStep.PieceEvents.IsAppliedAsync(connection, cancellation);
        if (OfPieces && !hasPieces)
            return [];

        var (sql, values) = Query(hasPieces);
        await using var command = connection.Command(sql, values);
        await using var row = await command.ExecuteReaderAsync(cancellation);
        var events = new List<StoredStructureEvent>();
        while (await row.ReadAsync(cancellation))
        {
            events.Add(new StoredStructureEvent(
                row.GetDateTime(0), row.GetFieldValue<long?>(1), (StructureAction)row.GetInt32(2), row.GetInt64(3), row.GetInt64(4), row.GetInt32(5),
                new PlayerPlace(row.GetDouble(6), row.GetDouble(7), row.GetDouble(8)), PlayerItem.ReadWithBag(row.GetFieldValue<byte[]>(9))));
        }

        return events;
    }

    /// <summary>The query has only those conditions that are set, so that it can use their index.</summary>
    internal (string Sql, object[] Values) Query(bool hasPieces)
    {
        var values = new List<object>();
        List<string> conditions = [hasPieces ? $"is_piece = {Value(OfPieces)}" : "true"];
        if (Player is { } player)
            conditions.Add($"player = {Value(player)}");
        if (Owner is { } owner)
            conditions.Add($"owner = {Value(owner)}");
        if (Action is { } action)
            conditions.Add($"kind = {Value((int)action)}");
        if (Before is { } before)
            conditions.Add($"at < {Value(before.UtcDateTime)}");
        if (Near is var (centre, radius))
        {
            (string Column, double At)[] axes = [("x", centre.X), ("y", centre.Y), ("z", centre.Z)];
            conditions.AddRange(axes.Select(axis => $"{axis.Column} BETWEEN {Value(axis.At - radius)} AND {Value(axis.At + radius)}"));
            var squares = axes.Select(axis => $"({axis.Column} - {Value(axis.At)})").Select(offset => $"{offset} * {offset}");
            conditions.Add($"{string.Join(" + ", squares)} <= {Value(radius * radius)}");
        }

        var sql =
            $"""
            SELECT at, player, kind, owner, structure, structure_type, x, y, z, items FROM structure_events
            WHERE {string.Join(" AND ", conditions)} ORDER BY at DESC, input DESC LIMIT {Value((long)Top)}
            """;
        return (sql, [.. values]);

        string Value(object value)
        {
            values.Add(value);
            return $"${values.Count}";
        }
    }
}

/// <summary>A row of <c>structure_events</c>. <c>Player</c> is null if the player has been deleted.</summary>
public sealed record StoredStructureEvent(
    DateTime At, long? Player, StructureAction Action, long Owner, long Structure, int StructureType, PlayerPlace Place, IReadOnlyList<PlayerItem> Items);

/// <summary>The stored values of the simulation's <c>StructureEventKind</c>.</summary>
public enum StructureAction
{
    Built = 1,
    Fetched = 2,
    Dismantled = 3,
    Destroyed = 4,
}
