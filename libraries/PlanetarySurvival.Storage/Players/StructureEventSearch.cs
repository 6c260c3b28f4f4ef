using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>A search of the structure history. An event must meet every condition that is set.</summary>
/// <param name="Top">The most events to return.</param>
public sealed record StructureEventSearch(int Top)
{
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
        var (sql, values) = StructureEventsSql.Newest(this);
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
