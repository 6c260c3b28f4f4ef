namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>structure_events</c>.</summary>
public static class StructureEventsSql
{
    public static readonly string DeleteOlder = Retention.DeleteOldest("structure_events", "id", "at", "$2");
    public const string ForgetPlayer = "UPDATE structure_events SET player = NULL WHERE player = $1";

    public const string Save =
        """
        INSERT INTO structure_events (id, player, epoch, input, kind, owner, structure, structure_type, x, y, z, items, at, is_piece)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)
        ON CONFLICT (player, epoch, input) DO UPDATE SET kind = excluded.kind, owner = excluded.owner, structure = excluded.structure,
            structure_type = excluded.structure_type, x = excluded.x, y = excluded.y, z = excluded.z, items = excluded.items,
            at = excluded.at, is_piece = excluded.is_piece
        """;
}
