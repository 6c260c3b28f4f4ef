using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>A row of <c>player_mail</c>.</summary>
/// <param name="Key">Its sender's idempotency key.</param>
/// <param name="Items">What it grants, in ascending order of the items.</param>
/// <param name="SentAt">When it was accepted.</param>
/// <param name="IsDelivered">Whether the player's row has the items.</param>
public sealed record StoredMail(string Key, IReadOnlyList<PlayerItem> Items, DateTime SentAt, bool IsDelivered)
{
    /// <summary>Reads a row of <see cref="MailSql.Find"/> or <see cref="MailSql.OfPlayer"/>.</summary>
    public static StoredMail Read(NpgsqlDataReader row) =>
        new(row.GetString(0), PlayerItem.ReadStock(row.GetFieldValue<byte[]>(1)), row.GetDateTime(2), row.GetBoolean(3));
}
