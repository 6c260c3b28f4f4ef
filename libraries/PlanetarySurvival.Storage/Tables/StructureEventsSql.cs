namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>structure_events</c>.</summary>
public static class StructureEventsSql
{
    public static readonly string DeleteOlder = Retention.DeleteOldest("structure_events", "id", "at", "$2");
    public const string ForgetPlayer = "UPDATE structure_events SET player = NULL WHERE player = $1";

    public const string Save =
        """
        INSERT INTO structure_events (id, player, epoch, input, kind, owner, structure, structure_type, x, y, z, items, at)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
        ON CONFLICT (player, epoch, input) DO UPDATE SET kind = excluded.kind, owner = excluded.owner, structure = excluded.structure,
            structure_type = excluded.structure_type, x = excluded.x, y = excluded.y, z = excluded.z, items = excluded.items, at = excluded.at
        """;

    /// <summary>The query for a search, with only those conditions that the search sets, so that it can use their index.</summary>
    internal static (string Sql, object[] Values) Newest(StructureEventSearch search)
    {
        var values = new List<object>();
        List<string> conditions = ["true"];
        if (search.Player is { } player)
            conditions.Add($"player = {Value(player)}");
        if (search.Owner is { } owner)
            conditions.Add($"owner = {Value(owner)}");
        if (search.Action is { } action)
            conditions.Add($"kind = {Value((int)action)}");
        if (search.Before is { } before)
            conditions.Add($"at < {Value(before.UtcDateTime)}");
        if (search.Near is var (centre, radius))
        {
            (string Column, double At)[] axes = [("x", centre.X), ("y", centre.Y), ("z", centre.Z)];
            conditions.AddRange(axes.Select(axis => $"{axis.Column} BETWEEN {Value(axis.At - radius)} AND {Value(axis.At + radius)}"));
            var squares = axes.Select(axis => $"({axis.Column} - {Value(axis.At)})").Select(offset => $"{offset} * {offset}");
            conditions.Add($"{string.Join(" + ", squares)} <= {Value(radius * radius)}");
        }

        var sql =
            $"""
            SELECT at, player, kind, owner, structure, structure_type, x, y, z, items FROM structure_events
            WHERE {string.Join(" AND ", conditions)} ORDER BY at DESC, input DESC LIMIT {Value((long)search.Top)}
            """;
        return (sql, [.. values]);

        string Value(object value)
        {
            values.Add(value);
            return $"${values.Count}";
        }
    }
}
