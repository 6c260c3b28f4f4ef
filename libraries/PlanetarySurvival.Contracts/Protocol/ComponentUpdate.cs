using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// One entry of the message <see cref="MessageKind.ComponentUpdates"/>: all that the client may see of one player's or entity's components. It replaces the
/// previous entry for that id. The message is its kind, followed by one or more entries.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Flags       1: IsPlayer; 2: IsPassable; 4: a bag follows
///      1     8  Id
///      9   2+n  Components  each its number (1), length (1) and bytes
///      .   0/n  Bag         of the client's own player
/// </code></remarks>
public readonly ref struct ComponentUpdate
{
    /// <summary>The encoded size in bytes without components and bag.</summary>
    public const int SizeMin = 11;

    private const int PlayerFlag = 1;
    private const int PassableFlag = 2;
    private const int BagFlag = 4;

    /// <summary>The id of the player or body.</summary>
    public ulong Id { get; init; }

    /// <summary>Whether <see cref="Id"/> is a player's.</summary>
    public bool IsPlayer { get; init; }

    /// <summary>Whether this is a structure that nothing collides with, such as an open door.</summary>
    public bool IsPassable { get; init; }

    /// <summary>The visible components.</summary>
    public ReadOnlySpan<byte> Components { get; init; }

    /// <summary>The bag of the client's own player; empty for all others.</summary>
    public Bag Bag { get; init; }

    /// <summary>The encoded size in bytes.</summary>
    public int Size => SizeMin + Components.Length + (Bag.IsEmpty ? 0 : Bag.Size);

    /// <summary>Writes <see cref="Size"/> bytes.</summary>
    public void Write(ref WireWriter writer)
    {
        writer.Byte((byte)((IsPlayer ? PlayerFlag : 0) | (IsPassable ? PassableFlag : 0) | (Bag.IsEmpty ? 0 : BagFlag)));
        writer.UInt64(Id);
        writer.UInt16((ushort)Components.Length);
        writer.Bytes(Components);
        if (!Bag.IsEmpty)
            Bag.Write(ref writer);
    }

    /// <summary>Reads one entry. Malformed data sets <see cref="WireReader.Failed"/>.</summary>
    public static ComponentUpdate Read(scoped ref WireReader reader)
    {
        var flags = reader.Byte();
        return new ComponentUpdate
        {
            IsPlayer = (flags & PlayerFlag) != 0,
            IsPassable = (flags & PassableFlag) != 0,
            Id = reader.UInt64(),
            Components = reader.Bytes(reader.UInt16()),
            Bag = (flags & BagFlag) != 0 ? Bag.Read(ref reader) : default,
        };
    }
}
