using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Game;

/// <summary>
/// A game's action in a <see cref="PlayerAction"/>: <c>Size</c> is its number, <c>X</c>, <c>Y</c> and <c>Z</c> are its first six bytes, and
/// <c>Item</c> is 1 if <c>Target</c> is a player. <c>IsWide</c> says that the other bytes, its tail, are not all zero.
/// </summary>
/// <remarks>
/// A tail is sent before each packet that has its input, as <see cref="MessageKind.ActionTail"/>: kind (1), the input's sequence (4), tail.
/// </remarks>
internal static class GameAction
{
    public const int HeadBytes = 6;
    public const int TailOffset = 5;
    public const int TailMessageSizeMax = TailOffset + Layout.ActionBytesMax - HeadBytes;

    /// <summary>Encodes an action. The tail is null if it needs none.</summary>
    public static PlayerAction Of<TAction>(Layout layout, TAction action, EntityId target, Hand hand, out byte[]? tail)
        where TAction : unmanaged =>
        OfBytes(layout, layout.Encode(action, stackalloc byte[Layout.ActionBytesMax]), target, hand, out tail);

    public static PlayerAction OfBytes(Layout layout, scoped ReadOnlySpan<byte> payload, EntityId target, Hand hand, out byte[]? tail)
    {
        payload = payload.TrimEnd((byte)0);
        tail = payload.Length > HeadBytes ? payload[HeadBytes..].ToArray() : null;
        Span<byte> head = stackalloc byte[HeadBytes];
        payload[..Math.Min(HeadBytes, payload.Length)].CopyTo(head);
        return new PlayerAction(
            PlayerActionKind.Game, hand, new Item(target.IsPlayer ? (byte)1 : (byte)0), layout.Number,
            BinaryPrimitives.ReadInt16LittleEndian(head), BinaryPrimitives.ReadInt16LittleEndian(head[2..]),
            BinaryPrimitives.ReadInt16LittleEndian(head[4..]), target.Value)
        {
            IsWide = tail is not null,
        };
    }

    public static EntityId TargetOf(in PlayerAction action) => new(action.Target, IsPlayer: action.Item.Number == 1);

    /// <summary>Writes the first six bytes.</summary>
    public static Span<byte> PayloadOf(scoped in PlayerAction action, Span<byte> bytes)
    {
        BinaryPrimitives.WriteInt16LittleEndian(bytes, action.X);
        BinaryPrimitives.WriteInt16LittleEndian(bytes[2..], action.Y);
        BinaryPrimitives.WriteInt16LittleEndian(bytes[4..], action.Z);
        return bytes;
    }

    public static Span<byte> TailMessage(uint sequence, scoped ReadOnlySpan<byte> tail, Span<byte> buffer)
    {
        buffer[0] = (byte)MessageKind.ActionTail;
        BinaryPrimitives.WriteUInt32LittleEndian(buffer[1..], sequence);
        tail.CopyTo(buffer[TailOffset..]);
        return buffer[..(TailOffset + tail.Length)];
    }
}
