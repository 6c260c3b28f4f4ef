using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>An owner's irrevocable release of an epoch to the target of its migration (rule L8).</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind                25
///      1     8  Region
///      9     8  Epoch               that has ended
///     17     8  Number              of its last log entry
///     25    16  ToIncarnation
///     41     1  AreArrivalsDurable  1: every player's arrival was durable, so none has to be hidden (rule T4)
///     42     n  To                  text
/// </code></remarks>
internal sealed record HandOver(RegionId Region, ulong Epoch, ulong Number, string To, Guid ToIncarnation, bool AreArrivalsDurable)
{
    public const int SizeMax = 43 + ProtocolLimits.ServerNameBytesMax;

    public static HandOver? Read(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame[1..]);
        var (packed, epoch, number) = (reader.UInt64(), reader.UInt64(), reader.UInt64());
        var (incarnation, areDurable) = (reader.Guid(), reader.Byte() != 0);
        var to = reader.Text(ProtocolLimits.ServerNameBytesMax);
        return reader.Complete && RegionId.TryUnpack(packed, out var region) ? new HandOver(region, epoch, number, to, incarnation, areDurable) : null;
    }

    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)PeerFrameKind.HandOver);
        writer.UInt64(Region.Packed);
        writer.UInt64(Epoch);
        writer.UInt64(Number);
        writer.Guid(ToIncarnation);
        writer.Byte(AreArrivalsDurable ? (byte)1 : (byte)0);
        writer.Text(To);
        return writer.Length;
    }

    /// <summary>What the coordinators are expected to make of the region's entry. Until they have, the new owner counts on no replica.</summary>
    public RegionView Next(RegionView view) =>
        new(Region, Epoch + 1, To, ToIncarnation, view.Owner, view.OwnerIncarnation, BackupSynced: false, Open: true, Moving: false) { IsProvisional = true };
}
