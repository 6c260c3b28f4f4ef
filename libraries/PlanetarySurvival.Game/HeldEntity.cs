using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Game;

/// <summary>An entity in a player's hand. It is part of the player's record, so one transfer moves both. The id is 0 if none.</summary>
/// <remarks>
/// In the player's component 0, after the <see cref="Mobility"/>, each hand has a slot of fixed size: Id (8), Type (2), Revision (4), the
/// length of its components (1), and those.
/// </remarks>
internal readonly ref struct HeldEntity(BodyId id, ushort type, uint revision, ReadOnlySpan<byte> components)
{
    public const int ComponentBytesMax = 100;

    /// <summary>The bytes of a player's component 0 up to the end of the hands.</summary>
    public const int PlayerBytes = Mobility.Size + 2 * SlotSize;

    public const int HeaderSize = 15;

    private const int SlotSize = HeaderSize + ComponentBytesMax;

    public BodyId Id { get; } = id;

    public ushort Type { get; } = type;

    public uint Revision { get; } = revision;

    public ReadOnlySpan<byte> Components { get; } = components;

    /// <summary>Reads a hand of a player's block. The buffer, of <see cref="PlayerBytes"/>, restores the trailing zeros.</summary>
    public static HeldEntity In(scoped ReadOnlySpan<byte> block, Hand hand, Span<byte> buffer)
    {
        var stored = ComponentBlock.Find(block, 0);
        buffer.Clear();
        stored[..Math.Min(stored.Length, PlayerBytes)].CopyTo(buffer);
        var slot = SlotOf(buffer, hand);
        var components = slot.Slice(HeaderSize, Math.Min((int)slot[HeaderSize - 1], ComponentBytesMax));
        return new HeldEntity(
            new BodyId(BinaryPrimitives.ReadUInt64LittleEndian(slot)), BinaryPrimitives.ReadUInt16LittleEndian(slot[8..]),
            BinaryPrimitives.ReadUInt32LittleEndian(slot[10..]), components);
    }

    public static bool IsAnyIn(ReadOnlySpan<byte> block) => block is [0, > Mobility.Size, ..] &&
        (!Mobility.IsExtendedIn(block) || ComponentBlock.Find(block, 0)[Mobility.Size..PlayerBytes].ContainsAnyExcept((byte)0));

    /// <summary>Writes it into the <see cref="PlayerBytes"/> of a player's component 0.</summary>
    public void Write(Span<byte> component, Hand hand)
    {
        var slot = SlotOf(component, hand);
        slot.Clear();
        BinaryPrimitives.WriteUInt64LittleEndian(slot, Id.Value);
        BinaryPrimitives.WriteUInt16LittleEndian(slot[8..], Type);
        BinaryPrimitives.WriteUInt32LittleEndian(slot[10..], Revision);
        slot[HeaderSize - 1] = (byte)Components.Length;
        Components.CopyTo(slot[HeaderSize..]);
    }

    private static Span<byte> SlotOf(Span<byte> component, Hand hand) =>
        component.Slice(Mobility.Size + (hand == Hand.Right ? 0 : SlotSize), SlotSize);
}
