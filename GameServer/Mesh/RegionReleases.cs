using System.Collections.Concurrent;
using PlanetarySurvival.Simulation.Ownership;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>Regions that this server gave up and that no leader knows to be given up yet.</summary>
internal sealed class RegionReleases
{
    /// <summary>Regions that may wait; the coordinators wait for the lease to run out instead if there are more.</summary>
    public const int PendingMax = 4096;

    private readonly ConcurrentDictionary<(ulong Region, ulong Epoch), ReleaseRegion> _pending = new();
    private int _count;

    /// <summary>Takes no lock, unlike the dictionary's own property.</summary>
    public bool IsEmpty => Volatile.Read(ref _count) <= 0;

    /// <summary>Takes a region. Called by the tick thread, rarely. False if too many wait.</summary>
    public bool TryAdd(ReleaseRegion request)
    {
        if (_count >= PendingMax)
            return false;

        var key = (request.Region.Packed, request.Epoch);
        if (_pending.TryAdd(key, request))
            Interlocked.Increment(ref _count);
        return true;
    }

    /// <summary>Those that wait, sorted: the hash of a tuple differs between processes, and a seed must replay the same order.</summary>
    public Wire.RegionEpoch[] Pending() =>
    [
        .. _pending.Values.Select(r => new Wire.RegionEpoch { Region = r.Region.Packed, Epoch = r.Epoch, Settled = r.Settled, Overfull = r.IsOverfull })
            .OrderBy(pair => (pair.Region, pair.Epoch)),
    ];

    /// <summary>A leader has committed these.</summary>
    public void Done(IEnumerable<Wire.RegionEpoch> released)
    {
        Interlocked.Add(ref _count, -released.Count(pair => _pending.TryRemove((pair.Region, pair.Epoch), out _)));
    }
}
