using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace PlanetarySurvival.Gossip.Membership;

/// <summary>What is said about a member. Of two records the one that beats the other stays, so their order and repeats do not matter.</summary>
/// <param name="Member">Who it is about.</param>
/// <param name="State">What is said.</param>
/// <param name="Objections">How often the member has objected to being called suspect or dead (SWIM 4.2 calls it the incarnation number).</param>
/// <param name="Accusers">Who got no answer themselves, if it is suspect.</param>
/// <remarks><code>
/// offset  size  field
///      0    16  Incarnation
///     16     1  State
///     17     1  Kind
///     18     4  Objections   little-endian
///     22    16  Address      IPv6, or IPv4 within it
///     38     2  Port         little-endian, not 0
///     40     1  NameLength   1 to 64
///     41     n  Name         ASCII letters, digits, '-', '.', '_'
///   41+n     1  Accusers     only of a suspect: how many, 1 to 4
///   42+n  16 m  Accusers     their incarnations
/// </code></remarks>
internal sealed record GossipRecord(GossipMember Member, GossipState State, uint Objections, Guid[] Accusers)
{
    private const int FixedSize = 41;
    private const int GuidSize = 16;

    /// <summary>The incarnation that it is about.</summary>
    public Guid Id => Member.Incarnation;

    /// <summary>Whether the member is gone as far as is known.</summary>
    public bool IsOver => State is GossipState.Dead or GossipState.Left;

    /// <summary>Its bytes.</summary>
    public int Size => FixedSize + Member.Name.Length + (State == GossipState.Suspect ? 1 + GuidSize * Accusers.Length : 0);

    /// <summary>
    /// Whether this replaces what was known (SWIM 4.2): a goodbye everything, else the member's newest objection, else the worse. Death is not
    /// final here: who was cut off for long comes back with an objection.
    /// </summary>
    public bool Beats(GossipRecord known)
    {
        if (State == GossipState.Left || known.State == GossipState.Left)
            return known.State != GossipState.Left;

        return Objections != known.Objections ? Objections > known.Objections : State > known.State;
    }

    /// <summary>Writes it; false, and nothing written, if there is no room.</summary>
    public bool TryWrite(Span<byte> bytes)
    {
        if (bytes.Length < Size)
            return false;

        Member.Incarnation.TryWriteBytes(bytes);
        bytes[16] = (byte)State;
        bytes[17] = (byte)Member.Kind;
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[18..], Objections);
        Member.Address.Address.MapToIPv6().TryWriteBytes(bytes[22..], out _);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes[38..], (ushort)Member.Address.Port);
        bytes[40] = (byte)Encoding.ASCII.GetBytes(Member.Name, bytes[FixedSize..]);

        if (State == GossipState.Suspect)
        {
            var accusers = bytes[(FixedSize + Member.Name.Length)..];
            accusers[0] = (byte)Accusers.Length;
            for (var i = 0; i < Accusers.Length; i++)
                Accusers[i].TryWriteBytes(accusers[(1 + i * GuidSize)..]);
        }

        return true;
    }

    /// <summary>Reads one from the beginning and moves on behind it; false if there is none.</summary>
    public static bool TryRead(ref ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out GossipRecord? record)
    {
        record = null;
        if (bytes.Length < FixedSize || !TryReadMember(bytes, out var member))
            return false;

        var state = (GossipState)bytes[16];
        var objections = BinaryPrimitives.ReadUInt32LittleEndian(bytes[18..]);
        var rest = bytes[(FixedSize + member.Name.Length)..];
        Guid[] accusers = [];
        if (!Enum.IsDefined(state) || (state == GossipState.Suspect && !TryReadAccusers(ref rest, out accusers)))
            return false;

        record = new GossipRecord(member, state, objections, accusers);
        bytes = rest;
        return true;
    }

    private static bool TryReadMember(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out GossipMember? member)
    {
        member = null;
        var incarnation = new Guid(bytes[..GuidSize]);
        var kind = (GossipKind)bytes[17];
        var port = BinaryPrimitives.ReadUInt16LittleEndian(bytes[38..]);
        int nameLength = bytes[40];
        if (incarnation == Guid.Empty || !Enum.IsDefined(kind) || port == 0 || bytes.Length < FixedSize + nameLength ||
            !IsName(bytes.Slice(FixedSize, nameLength)) || !TryReadAddress(bytes[22..38], out var address))
            return false;

        member = new GossipMember(incarnation, Encoding.ASCII.GetString(bytes.Slice(FixedSize, nameLength)), kind, new IPEndPoint(address, port));
        return true;
    }

    /// <summary>Whether these bytes can be a name: what others print and log.</summary>
    public static bool IsName(ReadOnlySpan<byte> name)
    {
        foreach (var letter in name)
        {
            if (!char.IsAsciiLetterOrDigit((char)letter) && letter is not ((byte)'-' or (byte)'.' or (byte)'_'))
                return false;
        }

        return name.Length is > 0 and <= GossipLimits.NameBytesMax;
    }

    // Nobody is at the address of everybody.
    private static bool TryReadAddress(ReadOnlySpan<byte> bytes, out IPAddress address)
    {
        address = new IPAddress(bytes);
        if (address.IsIPv4MappedToIPv6)
            address = address.MapToIPv4();

        return address.AddressFamily == AddressFamily.InterNetwork
            ? bytes[12] is > 0 and < 224
            : !address.Equals(IPAddress.IPv6Any) && !address.IsIPv6Multicast;
    }

    private static bool TryReadAccusers(ref ReadOnlySpan<byte> bytes, out Guid[] accusers)
    {
        accusers = [];
        if (bytes.IsEmpty || bytes[0] is 0 or > GossipLimits.AccusersMax || bytes.Length < 1 + GuidSize * bytes[0])
            return false;

        accusers = new Guid[bytes[0]];
        for (var i = 0; i < accusers.Length; i++)
            accusers[i] = new Guid(bytes.Slice(1 + i * GuidSize, GuidSize));

        bytes = bytes[(1 + GuidSize * accusers.Length)..];
        return true;
    }
}
