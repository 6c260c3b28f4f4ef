using System.Buffers.Binary;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>The tails that a client has sent for the inputs that are not applied yet; see <see cref="GameAction"/>.</summary>
internal sealed class ActionTails
{
    // A turn has two slots, because two hands may act in it; see ActionPace.
    private const int Turns = ProtocolLimits.InputsOutstandingMax / PlayerAction.TicksBetween + 2;
    private const int Slots = 2 * Turns;
    private const int TailSize = Layout.ActionBytesMax - GameAction.HeadBytes;

    private readonly uint[] _sequences = new uint[Slots];
    private readonly byte[] _bytes = new byte[Slots * TailSize];

    /// <summary>A newer build's action may have more bytes, which are cut off.</summary>
    public void Take(ReadOnlySpan<byte> message) =>
        Add(BinaryPrimitives.ReadUInt32LittleEndian(message[1..]), message[GameAction.TailOffset..]);

    public void Add(uint sequence, ReadOnlySpan<byte> tail)
    {
        var slot = SlotOf(sequence);
        _sequences[slot] = sequence;
        BytesOf(slot).Clear();
        tail[..Math.Min(tail.Length, TailSize)].CopyTo(BytesOf(slot));
    }

    public bool TryCopy(uint sequence, Span<byte> tail) =>
        SlotOf(sequence) is var slot && _sequences[slot] == sequence && BytesOf(slot).TryCopyTo(tail);

    /// <summary>The slot that has the input's tail, or else the older one of its turn.</summary>
    private int SlotOf(uint sequence)
    {
        var first = 2 * (int)(sequence / PlayerAction.TicksBetween % Turns);
        var isFirst = _sequences[first] == sequence || (_sequences[first + 1] != sequence && _sequences[first] < _sequences[first + 1]);
        return isFirst ? first : first + 1;
    }

    private Span<byte> BytesOf(int slot) => _bytes.AsSpan(slot * TailSize, TailSize);
}
