using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;

namespace PlanetarySurvival.Gossip.Membership;

/// <summary>What a message is for. The values are sent.</summary>
internal enum GossipMessageKind : byte
{
    /// <summary>Brings news and wants no answer.</summary>
    News = 1,

    /// <summary>"Are you there?" Wants an <see cref="Answer"/> with the same number.</summary>
    Probe = 2,

    /// <summary>Subject is there: the sender itself, or whom it was asked to probe.</summary>
    Answer = 3,

    /// <summary>"Ask Subject for me": whom the second record describes.</summary>
    ProbeForMe = 4,

    /// <summary>The sender is there, but Subject has not answered it (nack in Lifeguard).</summary>
    NoAnswer = 5,

    /// <summary>"What do you know of those behind Subject?", in the order of incarnations; the empty one is the beginning.</summary>
    Compare = 6,

    /// <summary>The records behind the Subject that was asked for, up to the Subject named here. The highest id is the end of the list.</summary>
    Page = 7,
}

/// <summary>A message: what it is for, and what the sender says about itself and others.</summary>
/// <param name="Kind">What it is for.</param>
/// <param name="To">The incarnation that it is meant for; empty when that is not known, at the first contact.</param>
/// <param name="Number">Of the question, repeated by the answer.</param>
/// <param name="Subject">Whom it is about; see the kinds.</param>
/// <param name="Records">The sender's own, then others.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind
///      1    16  To
///     17     4  Number    little-endian
///     21    16  Subject
///     37        Records   one after another to the end, the first of them the sender's
/// </code></remarks>
internal sealed record GossipMessage(GossipMessageKind Kind, Guid To, uint Number, Guid Subject, IReadOnlyList<GossipRecord> Records)
{
    /// <summary>Bytes before the records.</summary>
    public const int HeaderSize = 37;

    /// <summary>The highest of ids: no incarnation has it.</summary>
    public static readonly Guid End = Guid.AllBitsSet;

    /// <summary>What the sender says about itself.</summary>
    public GossipRecord Sender => Records[0];

    /// <summary>Writes the header.</summary>
    public static void WriteHeader(Span<byte> bytes, GossipMessageKind kind, Guid to, uint number, Guid subject)
    {
        bytes[0] = (byte)kind;
        to.TryWriteBytes(bytes[1..]);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[17..], number);
        subject.TryWriteBytes(bytes[21..]);
    }

    /// <summary>Reads a whole message; false if it is not one.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out GossipMessage? message)
    {
        message = null;
        if (bytes.Length is < HeaderSize or > GossipLimits.MessageBytesMax || !Enum.IsDefined((GossipMessageKind)bytes[0]))
            return false;

        var records = new List<GossipRecord>();
        var rest = bytes[HeaderSize..];
        while (!rest.IsEmpty)
        {
            if (!GossipRecord.TryRead(ref rest, out var record))
                return false;
            records.Add(record);
        }

        // Who speaks lives or says goodbye.
        if (records.Count == 0 || records[0].State is not (GossipState.Alive or GossipState.Left))
            return false;

        message = new GossipMessage(
            (GossipMessageKind)bytes[0], new Guid(bytes[1..17]), BinaryPrimitives.ReadUInt32LittleEndian(bytes[17..]), new Guid(bytes[21..37]), records);
        return true;
    }
}
