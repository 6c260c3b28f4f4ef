using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Games;

/// <summary>
/// The grants of shops and operators, in the database. The game server that has a player polls them, and keeps the cursor with the player's items.
/// </summary>
internal sealed class Mailboxes(NpgsqlDataSource database)
{
    /// <summary>The most mail that may wait for one player.</summary>
    public const int PendingMax = 1000;

    /// <summary>Stores a grant, unless its key has been used.</summary>
    /// <param name="player">Who gets it.</param>
    /// <param name="key">Unique among the player's mail.</param>
    /// <param name="items">The units by item name. Case matters only between items whose names differ in nothing else.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public Task<MailResult> PutAsync(PlayerId player, string key, IReadOnlyList<(string Name, uint Units)> items, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            if (!(await GameActivation.ReadActivationAsync(connection, token)).HasMailbox)
                return new MailResult(MailOutcome.NotActivated);

            var (stock, unknown) = await ResolveAsync(connection, items, token);
            if (unknown is not null)
                return new MailResult(MailOutcome.UnknownItem) { Item = unknown };
            if (await connection.ReadRowsAsync(MailSql.Find, [(long)player.Value, key], StoredMail.Read, token) is [var known])
                return new MailResult(known.Items.SequenceEqual(ItemsOf(stock)) ? MailOutcome.Repeated : MailOutcome.KeyInUse);

            return new MailResult(await AddAsync(connection, player, key, stock, token));
        }, cancellation);

    /// <summary>A player's mail, oldest first; only that with a key, unless that is null.</summary>
    public Task<List<MailReply>> ReadAsync(PlayerId player, string? key, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            if (!await SchemaStep.Game.IsAppliedAsync(connection, token))
                return [];

            object[] values = key is null ? [(long)player.Value] : [(long)player.Value, key];
            var all = await connection.ReadRowsAsync(key is null ? MailSql.OfPlayer : MailSql.Find, values, StoredMail.Read, token);
            int[] numbers = [.. all.SelectMany(mail => mail.Items).Select(item => item.Item).Distinct()];
            var names = (await connection.ReadRowsAsync(WorldSettingsSql.ItemsNumbered, [numbers], ReadItem, token)).ToDictionary();
            return all.ConvertAll(mail => new MailReply(
                mail.Key, mail.Items.ToDictionary(item => names.GetValueOrDefault(item.Item, $"#{item.Item}"), item => item.Units), mail.SentAt,
                mail.IsDelivered ? MailReply.Delivered : MailReply.Pending));
        }, cancellation);

    // The number is the database's time where that is higher, so that it is not used again after the database has lost its newest rows.
    private static async Task<MailOutcome> AddAsync(NpgsqlConnection connection, PlayerId player, string key, Stock items, CancellationToken cancellation)
    {
        var states = await connection.ReadRowsAsync(
            MailSql.State, [(long)player.Value], row => (row.GetDateTime(0), row.GetInt64(1), row.GetInt64(2)),
            cancellation);
        if (states is not [var (now, last, pending)])
            return MailOutcome.NoPlayer;
        if (pending >= PendingMax)
            return MailOutcome.Full;

        var number = Math.Max(last + 1, (long)(now - DateTime.UnixEpoch).TotalMicroseconds);
        await using var add = connection.Command(MailSql.Add, (long)player.Value, number, key, Encode(items));
        await add.ExecuteNonQueryAsync(cancellation);
        return MailOutcome.Accepted;
    }

    private static async Task<(Stock Items, string? Unknown)> ResolveAsync(
        NpgsqlConnection connection, IReadOnlyList<(string Name, uint Units)> items, CancellationToken cancellation)
    {
        string[] names = [.. items.Select(item => item.Name)];
        var known = await connection.ReadRowsAsync(
            WorldSettingsSql.ItemsNamed, [names, Array.ConvertAll(names, name => name.ToLowerInvariant())], ReadItem, cancellation);
        var stock = new Stock();
        foreach (var (name, units) in items)
        {
            var matches = known.FindAll(item => item.Name == name) is [_] exact
                ? exact
                : known.FindAll(item => item.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
            if (matches is not [var match])
                return (default, name);

            stock[new ItemId((ushort)match.Number)] += units;
        }

        return (stock, null);
    }

    private static (int Number, string Name) ReadItem(NpgsqlDataReader row) => (row.GetInt32(0), row.GetString(1));

    private static IEnumerable<PlayerItem> ItemsOf(Stock stock)
    {
        foreach (var (item, units) in stock)
            yield return new PlayerItem(item.Number, units);
    }

    private static byte[] Encode(in Stock items)
    {
        var bytes = new byte[items.SizeMax];
        var writer = new WireWriter(bytes);
        items.Write(ref writer);
        return bytes[..writer.Length];
    }
}

internal enum MailOutcome
{
    Accepted,
    Repeated,
    KeyInUse,
    UnknownItem,
    NotActivated,
    NoPlayer,
    Full,
}

/// <summary>The outcome of <see cref="Mailboxes.PutAsync"/>.</summary>
internal sealed record MailResult(MailOutcome Outcome)
{
    /// <summary>The name that is no item's.</summary>
    public string? Item { get; init; }
}

/// <summary>One mail.</summary>
/// <param name="Key">Its idempotency key.</param>
/// <param name="Items">The units by item name.</param>
/// <param name="SentAt">When it was accepted.</param>
/// <param name="Status"><c>pending</c>, or <c>delivered</c> once the player's saved state has the items.</param>
internal sealed record MailReply(string Key, IReadOnlyDictionary<string, uint> Items, DateTime SentAt, string Status)
{
    public const string Pending = "pending";
    public const string Delivered = "delivered";
}
