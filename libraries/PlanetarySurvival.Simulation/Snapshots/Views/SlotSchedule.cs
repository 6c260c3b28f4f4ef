using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>Which slots of a <see cref="ClientView"/> are in use, and when each needs attention. A snapshot then touches only the few that do.</summary>
internal struct SlotSchedule
{
    /// <summary>The room that a list of slots needs.</summary>
    public const int Capacity = 256;

    private const int Lanes = 16;

    private Masks _used;
    private Waits _waits;

    /// <summary>Takes the lowest free slot, which is due at once. False if there is none.</summary>
    public bool TryAdd(out byte slot)
    {
        var group = ((ReadOnlySpan<ushort>)_used).IndexOfAnyExcept(ushort.MaxValue);
        slot = (byte)(group * Lanes + BitOperations.TrailingZeroCount(~_used[group]));
        if (slot >= SnapshotLimits.SlotsMax)
            return false;

        _used[group] |= (ushort)(1 << (slot % Lanes));
        _waits[slot] = 0;
        return true;
    }

    public void Remove(byte slot) => _used[slot / Lanes] &= (ushort)~(1 << (slot % Lanes));

    /// <summary>The slot is due after so many ticks, and from then on until the next call.</summary>
    public void Set(byte slot, uint ticks) => _waits[slot] = (byte)ticks;

    /// <summary>Lists the slots in use, ascending.</summary>
    public readonly Span<byte> Used(Span<byte> list)
    {
        var count = 0;
        for (var group = 0; group < Capacity / Lanes; group++)
            count = Append(list, count, group, _used[group]);
        return list[..count];
    }

    /// <summary>Lets up to 255 ticks pass, and lists the slots that are due, ascending.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Span<byte> Advance(uint ticks, Span<byte> list)
    {
        var count = 0;
        for (var group = 0; group < Capacity / Lanes; group++)
        {
            if (_used[group] == 0)
                continue;

            var waits = ((Span<byte>)_waits).Slice(group * Lanes, Lanes);
            var left = Vector128.SubtractSaturate(Vector128.Create<byte>(waits), Vector128.Create((byte)ticks));
            left.CopyTo(waits);
            count = Append(list, count, group, Vector128.IsZero(left).ExtractMostSignificantBits() & _used[group]);
        }

        return list[..count];
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int Append(Span<byte> list, int count, int group, uint mask)
    {
        for (; mask != 0; mask &= mask - 1)
            list[count++] = (byte)(group * Lanes + BitOperations.TrailingZeroCount(mask));
        return count;
    }

    [InlineArray(Capacity / Lanes)]
    private struct Masks
    {
        private ushort _first;
    }

    [InlineArray(Capacity)]
    private struct Waits
    {
        private byte _first;
    }
}
