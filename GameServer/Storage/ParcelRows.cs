using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Deposits parcels, and marks them as collected (rule G11). <c>ops remove</c> uses it too.</summary>
internal static class ParcelRows
{
    /// <summary>Adds what the parcels and receipts among a checkpoint's rows change in the table.</summary>
    public static void AddTo(NpgsqlBatch batch, IEnumerable<EntitySave> rows)
    {
        var records = rows.Select(row => (Row: row, Record: StoredRows.ParcelOf(row))).Where(saved => saved.Record is not null)
            .OrderBy(saved => saved.Row.Id).ToLookup(saved => saved.Record is Parcel);
        if (records[true].Select(saved => (saved.Row, Parcel: (Parcel)saved.Record!)).ToArray() is [_, ..] parcels)
        {
            batch.BatchCommands.Add(Commands.ForBatch(
                ParcelsSql.Deposit, Column(parcels, saved => (long)saved.Row.Id), Column(parcels, saved => (long)saved.Row.Cell.Packed),
                Column(parcels, saved => saved.Parcel.Recipient.IsNone ? null : (long?)saved.Parcel.Recipient.Value),
                Column(parcels, saved => Home(saved.Parcel.Cell)), Column(parcels, saved => (long)saved.Parcel.Cell.Packed),
                Column(parcels, saved => saved.Parcel.DueAt), Column(parcels, saved => saved.Row.State!)));
        }

        if (records[false].Select(saved => saved.Row).ToArray() is [_, ..] receipts)
        {
            batch.BatchCommands.Add(Commands.ForBatch(
                ParcelsSql.MarkCollected, Column(receipts, row => (long)row.Id), Column(receipts, row => (long)row.Cell.Packed)));
        }
    }

    public static long Home(RegionId region) => (long)region.Around(0).Packed;

    private static TValue[] Column<TRow, TValue>(TRow[] rows, Converter<TRow, TValue> value) => Array.ConvertAll(rows, value);
}
