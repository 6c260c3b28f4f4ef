using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// How many entities of each <see cref="EntityGroup"/> a client is shown: as many as its slots hold and its bandwidth carries at a good
/// rate. Each group has a share of both, so that none hides another.
/// </summary>
internal sealed class ViewQuotas
{
    public const int Groups = 4;

    /// <summary>A slot is free again only a round trip after its entity has left. These are kept for whatever comes near.</summary>
    public const int SpareSlots = 8;

    /// <summary>Each group gets so many on any link.</summary>
    private const int QuotaMin = 6;

    /// <summary>The mean interval that moving entities are to have, unless they need less: 11 Hz.</summary>
    private const float MovingTicks = 8;

    /// <summary>A quota follows the bandwidth only in steps of this share, because each change makes something appear or vanish.</summary>
    private const float StepShare = 0.12f;

    private static readonly float[] Shares = [0.35f, 0.2f, 0.25f, 0.07f];

    // Bits a tick for one entity. At first they are those of players in VR, creatures that walk, and things at rest.
    private readonly float[] _costs = [140 / MovingTicks, 80 / MovingTicks, 16 / Urgency.RestTicks, 16 / Urgency.RestTicks];
    private readonly (float Sum, int Count)[] _measured = new (float, int)[Groups];
    private readonly int[] _carried = new int[Groups];
    private readonly int[] _quotas = new int[Groups];

    public int this[EntityGroup group] => _quotas[(int)group];

    /// <summary>Whether the bandwidth keeps anything that is in range out of the slots.</summary>
    public bool IsShortOfBandwidth { get; private set; }

    /// <summary>Notes the size of an entity's last update, and the interval that it needs.</summary>
    public void Measure(EntityGroup group, int bits, float ticks)
    {
        ref var measured = ref _measured[(int)group];
        measured.Sum += bits / Math.Max(ticks, MovingTicks);
        measured.Count++;
    }

    /// <param name="inRange">The number of entities in each group.</param>
    /// <param name="bits">The bandwidth for them, in bits a tick.</param>
    public void Divide(ReadOnlySpan<int> inRange, float bits)
    {
        FollowCosts();
        var slots = SnapshotLimits.SlotsMax - SpareSlots;
        Span<int> shares = stackalloc int[Groups];
        for (var group = 0; group < Groups; group++)
            shares[group] = Math.Min(inRange[group], Math.Max((int)(Shares[group] * Math.Min(slots, bits / _costs[group])), QuotaMin));
        for (var group = 0; group < Groups; group++)
        {
            slots -= shares[group];
            bits -= shares[group] * _costs[group];
        }

        IsShortOfBandwidth = false;
        for (var group = 0; group < Groups; group++)
        {
            var carried = Math.Clamp(shares[group] + (int)(bits / _costs[group]), QuotaMin, 2 * SnapshotLimits.SlotsMax);
            if (Math.Abs(carried - _carried[group]) > StepShare * _carried[group])
                _carried[group] = carried;

            var held = Math.Min(inRange[group], shares[group] + slots);
            _quotas[group] = Math.Min(held, _carried[group]);
            IsShortOfBandwidth |= _quotas[group] < held;
            slots -= _quotas[group] - shares[group];
            bits = Math.Max(bits - (_quotas[group] - shares[group]) * _costs[group], 0);
        }
    }

    private void FollowCosts()
    {
        for (var group = 0; group < Groups; group++)
        {
            if (_measured[group] is (var sum, > 0 and var count))
                _costs[group] += (sum / count - _costs[group]) / 8;
        }

        Array.Clear(_measured);
    }
}
