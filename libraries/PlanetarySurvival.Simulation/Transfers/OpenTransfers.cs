using System.Buffers;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// A region's open transfers as its row in the database has them, from the same transaction as its players and item drops. With them a checkpoint
/// is a complete state, which needs no journal.
/// </summary>
/// <remarks>Entries of the log, one after the other: Intent, Outcome, Watermark.</remarks>
internal static class OpenTransfers
{
    /// <summary>As they are now; what the database has already, if nothing changed, so that a save of little allocates little.</summary>
    public static byte[] Of(OwnedRegion region)
    {
        var entries = region.Transfers.Outgoing.Count + region.Transfers.Outcomes.Count + region.Transfers.Watermarks.Count;
        var buffer = ArrayPool<byte>.Shared.Rent(entries * RegionLog.EntrySizeMax);
        var writer = new WireWriter(buffer);
        foreach (var (id, transfer) in region.Transfers.Outgoing)
            writer.Put((byte)LogEntryKind.Intent).Put(id).Put(transfer.Intent);
        foreach (var (id, outcome) in region.Transfers.Outcomes)
            writer.Put((byte)LogEntryKind.Outcome).Put(id).Put(outcome.Decision);
        foreach (var lowestOpen in region.Transfers.Watermarks.Values)
            writer.Put((byte)LogEntryKind.Watermark).Put(lowestOpen);
        var bytes = buffer.AsSpan(0, writer.Length);
        var transfers = region.Durability.SavedTransfers is { } saved && bytes.SequenceEqual(saved) ? saved : bytes.ToArray();
        ArrayPool<byte>.Shared.Return(buffer);
        return transfers;
    }

    /// <summary>Gives them to the region that opens. False if they are malformed.</summary>
    public static bool TryRestore(ReadOnlySpan<byte> bytes, OwnedRegion region, uint tick)
    {
        var reader = new WireReader(bytes);
        while (reader.Remaining > 0 && !reader.Failed)
        {
            var (kind, id) = ((LogEntryKind)reader.Byte(), TransferId.Read(ref reader));
            switch (kind)
            {
                case LogEntryKind.Intent:
                    region.Transfers.Outgoing[id] = new OutgoingTransfer(id, TransferIntent.Read(ref reader), TransferState.Asking);
                    break;
                case LogEntryKind.Outcome:
                    region.Transfers.Outcomes[id] = new TransferOutcome(TransferDecision.Read(ref reader), 0, tick);
                    break;
                case LogEntryKind.Watermark:
                    region.Transfers.Watermarks[id.Source] = id;
                    break;
                default:
                    reader.Fail();
                    break;
            }
        }

        return reader.Complete;
    }
}
