using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>The buttons that a player holds in one tick.</summary>
[Flags]
public enum PlayerButtons : byte
{
    /// <summary>No button.</summary>
    None = 0,

    /// <summary>Jump, if on the ground; in water, swim up and out.</summary>
    Jump = 1,

    /// <summary>Run instead of walk.</summary>
    Run = 2,

    /// <summary>Gather loose material from the ground.</summary>
    Gather = 4,

    /// <summary>Fire the jetpack, if there is fuel; in water, swim up.</summary>
    Jetpack = 8,

    /// <summary>
    /// Marks an encoded input that carries a <see cref="PlayerAction"/>. The encoder sets it and the decoder clears it; do not set it yourself.
    /// </summary>
    Act = 16,
}

/// <summary>A player's input for one tick. Its sequence number follows from its position in an <see cref="InputPacket"/>.</summary>
/// <param name="Right">The sideways movement axis, -127 (left) to 127 (right).</param>
/// <param name="Forward">The forward movement axis, -127 (back) to 127 (forward).</param>
/// <param name="Yaw">The heading in 1/65536 turn.</param>
/// <param name="Pitch">The pitch in 1/65536 turn; up is positive.</param>
/// <param name="Buttons">The buttons held.</param>
/// <param name="Action">The action performed in this tick; none by default.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Right    sideways movement axis (right is positive), -127 to 127
///      1     1  Forward  forward movement axis, -127 to 127
///      2     2  Yaw      heading, 1/65536 turn, from the local frame's reference direction
///      4     2  Pitch    1/65536 turn, up is positive
///      6     1  Buttons  bit 4: an action follows; bits 5 to 7: the generation of a game's movement factors
///      7  0/17  Action   see PlayerAction; absent if bit 4 is not set
/// </code></remarks>
public readonly record struct PlayerInput(
    sbyte Right, sbyte Forward, ushort Yaw, short Pitch, PlayerButtons Buttons, PlayerAction Action = default)
{
    /// <summary>The encoded size in bytes without an action.</summary>
    public const int SizeMin = 7;

    /// <summary>The encoded size in bytes with an action.</summary>
    public const int SizeMax = SizeMin + PlayerAction.Bytes;

    /// <summary>The encoded size of this input in bytes.</summary>
    public int Size => Action.Kind == PlayerActionKind.None ? SizeMin : SizeMax;

    /// <summary>Writes <see cref="Size"/> bytes.</summary>
    public void Write(ref WireWriter writer)
    {
        var acts = Action.Kind != PlayerActionKind.None;
        writer.SByte(Right);
        writer.SByte(Forward);
        writer.UInt16(Yaw);
        writer.Int16(Pitch);
        writer.Byte((byte)(acts ? Buttons | PlayerButtons.Act : Buttons & ~PlayerButtons.Act));
        if (acts)
            Action.Write(ref writer);
    }

    /// <summary>Reads an input. Malformed data sets <see cref="WireReader.Failed"/>.</summary>
    public static PlayerInput Read(ref WireReader reader)
    {
        var (right, forward, yaw, pitch) = (reader.SByte(), reader.SByte(), reader.UInt16(), reader.Int16());
        var buttons = (PlayerButtons)reader.Byte();
        var action = (buttons & PlayerButtons.Act) != 0 ? PlayerAction.Read(ref reader) : default;
        return new PlayerInput(right, forward, yaw, pitch, buttons & ~PlayerButtons.Act, action);
    }
}
