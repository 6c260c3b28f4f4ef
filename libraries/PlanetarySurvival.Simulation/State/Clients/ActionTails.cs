using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.State;

/// <summary>The tails that a client has sent for the inputs that are not applied yet; see <see cref="GameAction"/>.</summary>
internal sealed class ActionTails
{
    private const int Slots = ProtocolLimits.InputsOutstandingMax / PlayerAction.TicksBetween + 2;
    private const int TailSize = Layout.ActionBytesMax - GameAction.HeadBytes;

    private readonly uint[] _sequences = new uint[Slots];
    private readonly byte[] _bytes = new byte[Slots * TailSize];

    /// <summary>A newer build's action may have more bytes, which are cut off.</summary>
    public void Take(ReadOnlySpan<byte> message) =>
        Add(BinaryPrimitives.ReadUInt32LittleEndian(message[1..]), message[GameAction.TailOffset..]);

    public void Add(uint sequence, ReadOnlySpan<byte> tail)
    {
        _sequences[SlotOf(sequence)] = sequence;
        BytesOf(sequence).Clear();
        tail[..Math.Min(tail.Length, TailSize)].CopyTo(BytesOf(sequence));
    }

    public bool TryCopy(uint sequence, Span<byte> tail) => _sequences[SlotOf(sequence)] == sequence && BytesOf(sequence).TryCopyTo(tail);

    private static int SlotOf(uint sequence) => (int)(sequence / PlayerAction.TicksBetween % Slots);

    private Span<byte> BytesOf(uint sequence) => _bytes.AsSpan(SlotOf(sequence) * TailSize, TailSize);
}
