using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Reads friend lists, block lists, mutes, teleports, mail, deadlines and named entities. Its methods throw what the database throws.
/// </summary>
/// <remarks>
/// The poll is one batch without an explicit transaction, which is one round trip. Its results do not depend on each other.
/// </remarks>
internal sealed class DirectiveTables(NpgsqlDataSource database)
{
    /// <summary>Minutes of grants at the highest rate of a key.</summary>
    private const int RecentMailMax = 10_000;

    private readonly OrderedDictionary<(PlayerId Player, ulong Number), object[]> _recentMail = [];
    private readonly DueCellsQuery _dueCells = new();
    private bool _hasAllTables;

    /// <summary>Reads all but <see cref="Directives.Removals"/>. One call at a time.</summary>
    public async Task<Directives> ReadAsync(LoadDirectives request, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        _hasAllTables = _hasAllTables || await SchemaStep.BlocksMutesAndTeleports.IsAppliedAsync(connection, cancellation);

        await using var batch = new NpgsqlBatch(connection);
        batch.BatchCommands.Add(Commands.ForBatch(PlayerListSql.Friends.OfPlayers, Ids(request.Owners)));
        if (_hasAllTables)
        {
            var players = Ids(request.Players);
            batch.BatchCommands.Add(Commands.ForBatch(PlayerListSql.Blocks.OfPlayers, players));
            batch.BatchCommands.Add(Commands.ForBatch(MutesSql.MutedAmong, players));
            batch.BatchCommands.Add(Commands.ForBatch(TeleportsSql.DueAmong, players));
        }

        if (request.Deadlines is { } page)
            batch.BatchCommands.Add(_dueCells.For(page));

        if (request.Subscribed is [_, ..] copies)
        {
            batch.BatchCommands.Add(Commands.ForBatch(
                CheckpointsSql.ReadSomeBodies, copies.Select(copy => (long)copy.Cell.Packed).Distinct().ToArray(),
                copies.Select(copy => (long)copy.Id).ToArray()));
        }

        batch.BatchCommands.Add(Commands.ForBatch(MailSql.PendingAmong, Ids(request.Players)));

        await using var row = await batch.ExecuteReaderAsync(cancellation);
        var directives = new Directives { Friends = await NextListsAsync() };
        if (_hasAllTables)
            directives = directives with { Blocked = await NextListsAsync(), Muted = await NextAsync(() => Player(0)), Teleports = await NextAsync(Teleport) };
        if (request.Deadlines is { } searched)
        {
            directives = directives with { DueCells = (await NextAsync(Cell)).FindAll(cell => !cell.IsNone) };
            _dueCells.Found(searched, directives.DueCells.Count);
        }

        if (request.Subscribed.Count > 0)
            directives = directives with { Copies = await NextAsync(() => new EntitySave((ulong)row.GetInt64(1), (byte[])row[2], Cell())) };
        return directives with { Mail = await NextAsync(() => ReadMail(row)) };

        PlayerId Player(int column) => new((ulong)row.GetInt64(column));

        RegionId Cell() => RegionId.TryUnpack((ulong)row.GetInt64(0), out var cell) ? cell : default;

        TeleportOrder Teleport() => new(
            Player(0), (ulong)row.GetInt64(1),
            row.IsDBNull(2) ? null : WorldPosition.FromMetres(row.GetDouble(2), row.GetDouble(3), row.GetDouble(4)))
        {
            IsByPlayer = !row.GetBoolean(5),
        };

        async Task<ILookup<PlayerId, PlayerId>> NextListsAsync() =>
            (await NextAsync(() => (Of: Player(0), Listed: Player(1)))).ToLookup(pair => pair.Of, pair => pair.Listed);

        async Task<List<T>> NextAsync<T>(Func<T> read)
        {
            var rows = new List<T>();
            while (await row.ReadAsync(cancellation))
                rows.Add(read());
            await row.NextResultAsync(cancellation);
            return rows;
        }
    }

    /// <summary>Marks an order as carried out, unless a newer one has replaced it.</summary>
    public Task FinishAsync(FinishTeleport request, CancellationToken cancellation) =>
        database.ChangeRowsAsync(
            request.IsRefused ? TeleportsSql.Refuse : TeleportsSql.Finish, [(long)request.Player.Value, (long)request.Id], cancellation);

    /// <summary>
    /// Writes back the recent mail whose items a save holds. If the database had lost a key but not its items, a repeated call would grant
    /// them again (rule C2).
    /// </summary>
    public async Task RewriteMailAsync(SaveRegion save, CancellationToken cancellation)
    {
        var players = save.Players.Select(row => row.Player).ToHashSet();
        object[][] rows;
        lock (_recentMail)
            rows = [.. _recentMail.Where(mail => players.Contains(mail.Key.Player)).Select(mail => mail.Value)];
        foreach (var row in rows)
            await database.ChangeRowsAsync(MailSql.Import, row, cancellation);
    }

    private Mail ReadMail(NpgsqlDataReader row)
    {
        var (player, number) = (new PlayerId((ulong)row.GetInt64(0)), (ulong)row.GetInt64(1));
        lock (_recentMail)
        {
            if (_recentMail.TryAdd((player, number), [row[0], row[1], row[4], row[3], row[5]]) && _recentMail.Count > RecentMailMax)
                _recentMail.RemoveAt(0);
        }

        var reader = new WireReader(row.GetFieldValue<byte[]>(3));
        var items = Stock.Read(ref reader);
        return new Mail(player, number, (ulong)row.GetInt64(2), reader.Complete ? items : null);
    }

    private static long[] Ids(IEnumerable<PlayerId> players) => [.. players.Select(player => (long)player.Value)];
}
