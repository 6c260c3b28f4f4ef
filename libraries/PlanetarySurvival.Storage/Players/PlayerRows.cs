using System.Runtime.CompilerServices;
using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>Reads all rows that speak of one player, whichever program wrote them.</summary>
public static class PlayerRows
{
    private const double UnitsPerMetre = 1024;
    private const int EventsMax = 10_000;

    /// <summary>Reads what there is about a player; null if there is no such account. Throws what the database throws.</summary>
    public static Task<PlayerFile?> ReadAsync(NpgsqlDataSource database, long player, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            var accounts = await ReadAsync(
                connection, "SELECT name, created_at, session FROM accounts WHERE player = $1", player,
                row => new PlayerFile($"{player:x16}", row.GetString(0), row.GetDateTime(1), row.GetInt64(2)), token);
            if (accounts is not [var file])
                return null;

            var states = await ReadAsync(
                connection, "SELECT x, y, z, experience, technologies, inventory, updated_at FROM players WHERE player = $1", player, State, token);
            var transfers = await ReadAsync(
                connection, "SELECT at, from_server, to_server, arrived FROM authority_transfers WHERE player = $1 ORDER BY at DESC LIMIT 10000", player,
                row => new PlayerTransfer(row.GetDateTime(0), row.GetString(1), row.GetString(2), row.GetBoolean(3)), token);
            var friends = await ReadAsync(connection, PlayerListSql.Friends.Names, player,
                row => row.GetString(0), token);
            var bans = await ReadAsync(connection, "SELECT until, reason FROM bans WHERE player = $1", player, Ban, token);

            file = file with { State = states.FirstOrDefault(), Friends = friends, Transfers = transfers, Ban = bans.FirstOrDefault() };
            return await AddNewerTablesAsync(file, connection, player, token);
        }, cancellation);

    /// <summary>Reads the ids of all accounts, a page at a time. Throws what the database throws.</summary>
    public static async IAsyncEnumerable<long[]> IdsAsync(NpgsqlDataSource database, [EnumeratorCancellation] CancellationToken token)
    {
        for (var last = 0L; await database.ReadRowsAsync(AccountsSql.PageOfIds, [last], row => row.GetInt64(0), token) is [_, ..] ids;)
        {
            last = ids[^1];
            yield return [.. ids];
        }
    }

    /// <summary>Reads the identities that are linked to a player.</summary>
    public static Task<List<PlayerIdentity>> ReadIdentitiesAsync(NpgsqlConnection connection, long player, CancellationToken cancellation) => ReadAsync(
        connection, IdentitiesSql.OfPlayer, player,
        row => new PlayerIdentity(row.GetString(0).Split(' ')[0], row.GetString(1), row.GetString(2), row.GetDateTime(3)), cancellation);

    // The program that creates a table may not have migrated this world yet.
    private static async Task<PlayerFile> AddNewerTablesAsync(PlayerFile file, NpgsqlConnection connection, long player, CancellationToken cancellation)
    {
        if (await SchemaStep.Identities.IsAppliedAsync(connection, cancellation))
            file = file with { Identities = await ReadIdentitiesAsync(connection, player, cancellation) };

        if (await SchemaStep.BlocksMutesAndTeleports.IsAppliedAsync(connection, cancellation))
        {
            file = file with
            {
                Blocks = await ReadAsync(connection, PlayerListSql.Blocks.Names, player, row => row.GetString(0), cancellation),
                Mute = (await ReadAsync(connection, MutesSql.Latest, player, Ban, cancellation)).FirstOrDefault(),
                Teleport = (await ReadAsync(connection, TeleportsSql.Latest, player, StoredTeleport.Read, cancellation)).FirstOrDefault(),
            };
        }

        if (await SchemaStep.StructureEvents.IsAppliedAsync(connection, cancellation))
        {
            var events = await new StructureEventSearch(EventsMax) { Player = player }.RunAsync(connection, cancellation);
            var ofPieces = await ReadPieceEventsAsync(connection, player, cancellation);
            file = file with { History = events.ConvertAll(Event), PieceHistory = ofPieces };
        }

        if (await SchemaStep.Reports.IsAppliedAsync(connection, cancellation))
        {
            var reports = await ReadAsync(connection, ReportsSql.ByReporter, player, StoredReport.Read, cancellation);
            file = file with { Reports = reports.ConvertAll(one => new FiledReport(one.At, $"{one.Reported:x16}", one.Reason)) };
        }

        if (!await SchemaStep.Game.IsAppliedAsync(connection, cancellation))
            return file;

        var extensions = await ReadAsync(connection, PlayersSql.Extension, player, row => row.GetFieldValue<byte[]>(0), cancellation);
        return file with
        {
            Mail = await ReadAsync(connection, MailSql.OfPlayer, player, StoredMail.Read, cancellation),
            State = extensions is [var extension] ? WithExtension(file.State!, extension) : file.State,
        };
    }

    private static async Task<List<PlayerPieceEvent>> ReadPieceEventsAsync(
        NpgsqlConnection connection, long player, CancellationToken token)
    {
        var events = await new StructureEventSearch(EventsMax) { Player = player, OfPieces = true }.RunAsync(connection, token);
        var names = (await connection.ReadRowsAsync(WorldSettingsSql.PieceNames, [], row => (row.GetInt32(0), row.GetString(1)), token))
            .ToDictionary();
        return events.ConvertAll(one => new PlayerPieceEvent(
            one.At, one.Action.ToString().ToLowerInvariant(),
            new PlayerPiece(names.GetValueOrDefault(one.StructureType) ?? $"#{one.StructureType}", one.Place)));
    }

    // See PlayerGameState: the mailbox cursor, a pending teleport and the last finished one come first.
    private static PlayerState WithExtension(PlayerState state, byte[] extension)
    {
        var rest = extension[(9 + (extension[8] % 128 == 0 ? 0 : 24) + (extension[8] < 128 ? 0 : 8))..];
        var bag = PlayerItem.ReadBag(rest);
        var components = rest[(2 + 6 * bag.Length)..];
        return state with { Inventory = [.. state.Inventory, .. bag], Components = components.Length == 0 ? null : components };
    }

    private static PlayerBan Ban(NpgsqlDataReader row) => new(row.GetDateTime(0), row.GetString(1));

    private static PlayerStructureEvent Event(StoredStructureEvent stored) =>
        new(stored.At, stored.Action.ToString().ToLowerInvariant(), new PlayerStructure(stored.StructureType, stored.Place), stored.Items);

    private static PlayerState State(NpgsqlDataReader row)
    {
        var (technologies, inventory) = (row.GetInt64(4), row.GetFieldValue<byte[]>(5));
        return new PlayerState(
            row.IsDBNull(0) ? null : new PlayerPlace(row.GetInt64(0) / UnitsPerMetre, row.GetInt64(1) / UnitsPerMetre, row.GetInt64(2) / UnitsPerMetre),
            row.GetInt64(3),
            [.. Enumerable.Range(0, 64).Where(i => (technologies >> i & 1) != 0)],
            PlayerItem.ReadAll(inventory),
            row.GetDateTime(6));
    }

    private static Task<List<T>> ReadAsync<T>(
        NpgsqlConnection connection, string sql, long player, Func<NpgsqlDataReader, T> read, CancellationToken cancellation) =>
        connection.ReadRowsAsync(sql, [player], read, cancellation);
}
