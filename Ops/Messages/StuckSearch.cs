using Npgsql;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Messages;

/// <summary>
/// Finds the stored timers and messages that were late at one moment. A parcel for an absent recipient is late once it expires.
/// </summary>
/// <param name="WorldTime">That moment, in milliseconds.</param>
/// <param name="RunningTime">The running time then.</param>
/// <param name="Late">By at least so much.</param>
internal sealed record StuckSearch(long WorldTime, long RunningTime, TimeSpan Late)
{
    /// <summary>Longer than a parcel pauses, and than the stored time lags.</summary>
    private const long AheadMilliseconds = 10 * 60_000;

    public static async Task<StuckSearch> BeginAsync(NpgsqlDataSource database, TimeSpan late, CancellationToken cancellation) =>
        await database.ReadRowsAsync(WorldClockSql.Read, [], row => new StuckSearch(Time(row, 0), Time(row, 1), late), cancellation)
            is [var search] ? search : new StuckSearch(0, 0, late);

    public async Task<List<StuckWork>> RunAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        var inRegions = await database.ReadRowsAsync(CheckpointsSql.DueBodies, [WorldTime], Read, cancellation);
        var parcels = await database.ReadRowsAsync(ParcelsSql.Due, [RunningTime + AheadMilliseconds], Read, cancellation);
        return [.. inRegions.Concat(parcels).OfType<StuckWork>().Where(work => work.Late >= Late).OrderByDescending(work => work.Late)];
    }

    private static long Time(NpgsqlDataReader row, int column) => row.GetFieldValue<DateTimeOffset>(column).ToUnixTimeMilliseconds();

    private StuckWork? Read(NpgsqlDataReader row)
    {
        var state = (byte[])row[2];
        var reader = new WireReader(state);
        if (EntityFormat.Read(ref reader) is not { HasBody: false } entity || !reader.Complete ||
            BodilessFormat.Read(entity) is not { Content: { } message } record)
            return null;

        var late = record switch
        {
            GameTimer timer => WorldTime - timer.DueAt,
            Parcel { Cause: ParcelCause.Absence } parcel => RunningTime - parcel.DueAt,
            _ => RunningTime - message.SentAt,
        };
        RegionId.TryUnpack((ulong)row.GetInt64(0), out var cell);
        return new StuckWork(record, message, cell, TimeSpan.FromMilliseconds(Math.Clamp(late, -1, WorldTime)), state);
    }
}

/// <summary>A timer, message or parcel as it is stored.</summary>
internal sealed record StuckWork(BodilessRecord Record, Message Message, RegionId Cell, TimeSpan Late, byte[] State)
{
    public long Id => (long)Record.Id.Value;

    public string Phase => Record is GameTimer ? "timer" : Message.Phase.ToString().ToLowerInvariant();
}
