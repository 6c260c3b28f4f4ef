using System.Buffers.Binary;

namespace PlanetarySurvival.Game;

/// <summary>
/// When an entity or item drop expires, in seconds of running time. It is stored as component 0, which no game can declare, so earlier
/// releases keep it like any component that they do not know.
/// </summary>
internal static class Expiry
{
    public const uint Never = uint.MaxValue;
    public const int Size = ComponentBlock.HeaderSize + sizeof(uint);

    public static TimeSpan Checked(TimeSpan lifetime, string subject) => lifetime is { TotalSeconds: >= 1, TotalDays: <= 3650 }
        ? lifetime
        : throw new InvalidOperationException($"The lifetime of {subject} is {lifetime}: expected 1 second to 3,650 days.");

    public static uint After(TimeSpan? lifetime, DateTimeOffset now) =>
        lifetime is null ? Never : (uint)Math.Clamp((now + lifetime.Value).ToUnixTimeSeconds() + 1, 1, Never);

    public static uint In(ReadOnlySpan<byte> block)
    {
        if (block is not [0, ..])
            return Never;

        Span<byte> bytes = [0, 0, 0, 0];
        var stored = ComponentBlock.Find(block, 0);
        stored[..Math.Min(sizeof(uint), stored.Length)].CopyTo(bytes);
        return BinaryPrimitives.ReadUInt32LittleEndian(bytes) is > 0 and var expiry ? expiry : Never;
    }

    /// <summary>False if it does not fit.</summary>
    public static bool TrySet(Span<byte> buffer, ref int length, uint expiry)
    {
        Span<byte> bytes = stackalloc byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, expiry == Never ? 0 : expiry);
        return ComponentBlock.TrySet(buffer, ref length, 0, bytes);
    }
}
