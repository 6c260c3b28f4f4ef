using System.Buffers.Binary;

namespace PlanetarySurvival.Simulation.Regions;

/// <summary>
/// An encoded <c>PlayerGameState</c>. Logs, transfers and rows carry it without looking into it. It is empty for a player who has nothing of a game and
/// never got mail; such a player keeps the released formats.
/// </summary>
public readonly record struct PlayerExtension
{
    private readonly byte[]? _bytes;

    public PlayerExtension(ReadOnlySpan<byte> bytes) => _bytes = bytes.IsEmpty ? null : bytes.ToArray();

    public ReadOnlySpan<byte> Bytes => _bytes;

    /// <summary>The number of the last mail that the player has received.</summary>
    public ulong MailNumber => Bytes.Length >= sizeof(ulong) ? BinaryPrimitives.ReadUInt64LittleEndian(Bytes) : 0;

    public bool Equals(PlayerExtension other) => Bytes.SequenceEqual(other.Bytes);

    public override int GetHashCode() => Bytes.Length;
}
