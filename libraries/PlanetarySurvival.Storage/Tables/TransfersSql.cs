namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>authority_transfers</c>.</summary>
public static class TransfersSql
{
    public static readonly string DeleteOlder = Retention.DeleteOldest("authority_transfers", "source, epoch, count", "at", "$2");

    public const string Insert =
        """
        INSERT INTO authority_transfers
            (source, epoch, count, player, from_server, to_server, target, arrived, duration_ms, at)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
        ON CONFLICT (source, epoch, count) DO NOTHING
        """;

    public const string ById = $"{Select} WHERE source = $1 AND epoch = $2 AND count = $3";
    public const string NewestOfPlayer = $"{Select} WHERE player = $1 ORDER BY at DESC LIMIT 50";
    public const string NewestOfName = $"{Select} JOIN accounts ON accounts.player = authority_transfers.player WHERE name_key = $1 ORDER BY at DESC LIMIT 50";

    private const string Select =
        "SELECT source, epoch, count, authority_transfers.player, from_server, target, to_server, arrived, duration_ms, at FROM authority_transfers";
}
