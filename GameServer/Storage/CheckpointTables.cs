using Npgsql;
using NpgsqlTypes;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The statements of a <see cref="CheckpointCommit"/>. They throw what the database throws.</summary>
internal sealed class CheckpointTables(NpgsqlConnection connection, CancellationToken cancellation) : ICheckpointTables
{
    // CockroachDB refuses a message above 16 MiB.
    private const int PartBytesMax = 4 << 20;

    /// <summary>A save is repeated unchanged, so with a fixed time-out one that has grown during an outage would fail for ever.</summary>
    public static TimeSpan ExtraTime(SaveRegion save) => StorageLimits.SaveTimePerRow * (save.Players.Count + save.Chunks.Count + save.Entities.Count);

    public async Task<List<LogPosition>> ReadCommittedAsync(IReadOnlyCollection<RegionId> regions)
    {
        // PostgreSQL would scan this small table, and that predicate lock would make the saves of all regions conflict with each other.
        await using var batch = new NpgsqlBatch(connection);
        if (!connection.PostgresParameters.ContainsKey("crdb_version"))
            batch.BatchCommands.Add(Commands.ForBatch("SET LOCAL enable_seqscan = off"));
        batch.BatchCommands.Add(Commands.ForBatch(CheckpointsSql.ReadPositions, Packed(regions.Distinct())));
        var positions = new List<LogPosition>();
        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            if (RegionId.TryUnpack((ulong)reader.GetInt64(0), out var region))
                positions.Add(new LogPosition(region, (ulong)reader.GetInt64(1), (ulong)reader.GetInt64(2)));
        }

        return positions;
    }

    public async Task<Checkpoint?> ReadHeldAsync(LogPosition entry)
    {
        var rows = await connection.ReadRowsAsync(
            CheckpointsSql.ReadHeld, [Packed(SharedSpace.Of(entry.Region)), (long)entry.Epoch, (long)entry.Number],
            row => (row.GetString(0), row.GetGuid(1), row.GetFieldValue<byte[]>(2), new[] { row[3], row[4], row[5] }), cancellation);
        if (rows is not [var (server, incarnation, body, key)])
            return null;

        if (body.Length == 0)
        {
            var parts = await connection.ReadRowsAsync(CheckpointsSql.ReadHeldParts, key, row => (byte[])row[0], cancellation);
            body = [.. parts.SelectMany(part => part)];
        }

        return HeldCheckpointFormat.TryRead(body) is { } save && save.Position.Includes(entry) ? new(save, server, incarnation) : null;
    }

    /// <summary>A server that does not know the parts cannot read the empty body, and leaves the commit to this one's retry.</summary>
    public async Task HoldAsync(Checkpoint checkpoint)
    {
        var (save, server, incarnation) = checkpoint;
        var (region, epoch, number) = ((long)save.Region.Packed, (long)save.Epoch, (long)save.Number);
        var body = HeldCheckpointFormat.Write(save);
        var isSplit = body.Length > PartBytesMax;

        // The body has no gaps, and another server may commit it.
        await MarkGapsAsync(save);
        await using var command = connection.Command(CheckpointsSql.Hold, region, epoch, number, server, incarnation, isSplit ? [] : body);
        command.CommandTimeout += (int)ExtraTime(save).TotalSeconds;
        if (await command.ExecuteNonQueryAsync(cancellation) == 0 || !isSplit)
            return;

        await using var batch = new NpgsqlBatch(connection) { Timeout = command.CommandTimeout };
        batch.BatchCommands.Add(Commands.ForBatch(CheckpointsSql.DeleteHeldParts, new[] { region }, epoch, number));
        foreach (var (index, part) in body.Chunk(PartBytesMax).Index())
            batch.BatchCommands.Add(Commands.ForBatch(CheckpointsSql.HoldPart, region, epoch, number, index, part));
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    public async Task<IReadOnlyList<PlayerId>> WriteAsync(IReadOnlyList<Checkpoint> group)
    {
        await MarkGapsAsync(group[0].Save);
        await using var batch = new NpgsqlBatch(connection)
        {
            Timeout = connection.CommandTimeout + (int)group.Sum(member => ExtraTime(member.Save).TotalSeconds),
        };

        // Two regions save a player who crosses between them. In different orders they would deadlock, which PostgreSQL notices only after a second.
        var players = group.SelectMany(member => member.Save.Players.Select(row => (Row: row, Of: member)))
            .OrderBy(player => (player.Row.Player.Value, player.Row.Epoch)).ToArray();
        foreach (var (row, member) in players)
            batch.BatchCommands.Add(PlayerTable.Update(row, member.Incarnation));
        foreach (var member in group.OrderBy(member => member.Save.Region))
            Add(batch, member);
        await batch.ExecuteNonQueryAsync(cancellation);
        return [.. players.Where((player, i) => ReferenceEquals(player.Of, group[0]) && batch.BatchCommands[i].RecordsAffected == 0).Select(p => p.Row.Player)];
    }

    private async Task MarkGapsAsync(SaveRegion save)
    {
        foreach (var gap in save.Gaps)
        {
            await using var command = connection.Command(
                CheckpointsSql.MarkGap, (long)save.Region.Packed, (long)gap.Region.Packed, (long)gap.Epoch, (long)gap.Number);
            await command.ExecuteNonQueryAsync(cancellation);
        }
    }

    private static void Add(NpgsqlBatch batch, Checkpoint checkpoint)
    {
        var save = checkpoint.Save;
        batch.BatchCommands.Add(Commands.ForBatch(
            CheckpointsSql.SaveMetadata, (long)save.Region.Packed, (long)save.Epoch, (long)save.Number, checkpoint.Server, (long)save.Journal, save.Transfers,
            new NpgsqlParameter { Value = save.Heir?.Server ?? (object)DBNull.Value, NpgsqlDbType = NpgsqlDbType.Text },
            new NpgsqlParameter { Value = save.Heir?.Incarnation ?? (object)DBNull.Value, NpgsqlDbType = NpgsqlDbType.Uuid }));
        RegionTable.AddTo(batch, save);

        // The first checkpoint of an epoch removes what earlier owners left.
        if (save.Needs.Count > 0 || !save.Bases.Any(position => position.Epoch == save.Epoch))
        {
            object[] outdated = [Packed(SharedSpace.Of(save.Region)), (long)save.Epoch, (long)save.Number];
            batch.BatchCommands.Add(Commands.ForBatch(CheckpointsSql.DeleteHeld, outdated));
            batch.BatchCommands.Add(Commands.ForBatch(CheckpointsSql.DeleteHeldParts, outdated));
        }
    }

    private static long[] Packed(IEnumerable<RegionId> regions) => [.. regions.Select(region => (long)region.Packed)];
}
