using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>
/// Takes the records and the damage of all journal files in order, and decides whether they prove the newest state of a region at an epoch. It does no I/O.
/// </summary>
internal sealed class TailSearch(RegionId region, ulong epoch)
{
    private readonly List<(long File, JournalDamage Damage)> _suspects = [];
    private long _lastFileWithEpoch = long.MaxValue;

    /// <summary>What was found. It is the newest state only if there is no <see cref="Obstacle"/>.</summary>
    public RegionTail Tail { get; } = new(region, epoch);

    /// <summary>The first damage that may hide records of the region and epoch.</summary>
    public (long File, JournalDamage Damage)? Obstacle => _suspects is [var first, ..] ? first : null;

    public void Add(long file, JournalDamage damage, long firstFileOfWriter)
    {
        // An epoch belongs to one process, so only the files of that process can hide its records.
        if (firstFileOfWriter <= _lastFileWithEpoch)
            _suspects.Add((file, damage));
    }

    public void Add(long file, in JournalRecord record, long firstFileOfWriter)
    {
        if (record.Region != region || record.Epoch > epoch)
            return;

        // Damage hides nothing if the epoch began after it, or if the log goes on after it without a gap or with a complete copy.
        _lastFileWithEpoch = record.Epoch == epoch ? file : _lastFileWithEpoch;
        if (record.Epoch < epoch || Tail.Add(record))
            _suspects.Clear();
        else
            _suspects.RemoveAll(suspect => suspect.File < firstFileOfWriter);
    }
}
