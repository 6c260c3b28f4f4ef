using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>Decodes rows of a checkpoint. Each error names table and key, so that an operator can find the row.</summary>
internal static class StoredRows
{
    /// <exception cref="InvalidDataException">The row is malformed, or holds an item or structure that the content does not define.</exception>
    public static EntityRecord ReadEntity(EntitySave row)
    {
        var reader = new WireReader(row.State);
        var entity = EntityFormat.Read(ref reader) with { DroppedBy = row.DroppedBy };
        return reader.Complete ? entity : throw new InvalidDataException(
            $"Row {(long)row.Id} of region_lumps is malformed, or holds an item or structure that the content does not define.");
    }

    /// <summary>The <see cref="EntityRecord.WakeTime"/> of a row that is written. One that cannot be read has none.</summary>
    public static WakeTime WakeTimeOf(EntitySave row) => TryReadExtended(row)?.WakeTime ?? default;

    /// <summary>The parcel or receipt in a row that is written; null for any other.</summary>
    public static ParcelRecord? ParcelOf(EntitySave row) =>
        TryReadExtended(row) is { HasBody: false } entity ? BodilessFormat.Read(entity) as ParcelRecord : null;

    /// <summary>The row of a parcel that no region has deposited.</summary>
    public static EntitySave RowOf(Parcel parcel)
    {
        var entity = parcel.ToEntity();
        var state = new byte[entity.SizeBound()];
        var writer = new WireWriter(state);
        entity.Write(ref writer);
        return new EntitySave(parcel.Id.Value, state[..writer.Length], parcel.Cell);
    }

    public static InvalidDataException Unreadable(ChunkId chunk) =>
        new(chunk.IsNone ? "A row of region_chunks has an invalid chunk id." : $"Row {(long)chunk.Packed} of region_chunks is malformed.");

    public static InvalidDataException UnreadableTransfers(RegionId region) =>
        new($"The transfers in row {(long)region.Packed} of region_journals are malformed.");

    private static EntityRecord? TryReadExtended(EntitySave row)
    {
        var reader = new WireReader(row.State);
        return EntityFormat.IsExtended(row.State) && EntityFormat.Read(ref reader) is var entity && reader.Complete ? entity : null;
    }
}
