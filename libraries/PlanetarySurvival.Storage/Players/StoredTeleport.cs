using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>A player's latest teleport order.</summary>
/// <param name="Id">Identifies the order, as 16 hex digits.</param>
/// <param name="Place">The destination; null for the player's spawn point.</param>
/// <param name="ByOperator">False if the player asked to return to the spawn point.</param>
/// <param name="DueAt">The earliest time of the move.</param>
/// <param name="FinishedAt">When the player was moved; null while the order waits.</param>
public sealed record StoredTeleport(string Id, PlayerPlace? Place, bool ByOperator, DateTime DueAt, DateTime? FinishedAt)
{
    /// <summary>Reads a row of <see cref="TeleportsSql.Latest"/> or <see cref="TeleportsSql.SaveByOperator"/>.</summary>
    public static StoredTeleport Read(NpgsqlDataReader row) => new(
        $"{row.GetInt64(0):x16}", row.IsDBNull(1) ? null : new PlayerPlace(row.GetDouble(1), row.GetDouble(2), row.GetDouble(3)), row.GetBoolean(4),
        row.GetDateTime(5), row.GetFieldValue<DateTime?>(6));
}
