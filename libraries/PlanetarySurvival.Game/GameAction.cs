using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Game;

/// <summary>
/// A game's action in a <see cref="PlayerAction"/>: <c>Size</c> is its number, <c>X</c>, <c>Y</c> and <c>Z</c> are its six bytes, and <c>Item</c> is 1 if
/// <c>Target</c> is a player.
/// </summary>
internal static class GameAction
{
    public static PlayerAction Of<TAction>(Layout layout, TAction action, EntityId target, Hand hand)
        where TAction : unmanaged
    {
        Span<byte> bytes = stackalloc byte[Layout.ActionBytesMax];
        layout.Encode(action, bytes);
        return new PlayerAction(
            PlayerActionKind.Game, hand, new Item(target.IsPlayer ? (byte)1 : (byte)0), layout.Number, BinaryPrimitives.ReadInt16LittleEndian(bytes),
            BinaryPrimitives.ReadInt16LittleEndian(bytes[2..]), BinaryPrimitives.ReadInt16LittleEndian(bytes[4..]), target.Value);
    }

    public static EntityId TargetOf(in PlayerAction action) => new(action.Target, IsPlayer: action.Item.Number == 1);

    public static Span<byte> PayloadOf(scoped in PlayerAction action, Span<byte> bytes)
    {
        BinaryPrimitives.WriteInt16LittleEndian(bytes, action.X);
        BinaryPrimitives.WriteInt16LittleEndian(bytes[2..], action.Y);
        BinaryPrimitives.WriteInt16LittleEndian(bytes[4..], action.Z);
        return bytes;
    }
}
