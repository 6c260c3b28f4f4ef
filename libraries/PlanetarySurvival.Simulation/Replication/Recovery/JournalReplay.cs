using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>Makes a region of what its owner's journal has, as a replica makes one of the log that it is sent.</summary>
internal static class JournalReplay
{
    /// <summary>The region at the end of the records, which begin with a copy of everything; null if they make none.</summary>
    public static Replica? Run(RegionId region, ulong epoch, IEnumerable<byte[]> records, Planet planet)
    {
        var replica = new Replica(region, epoch, planet);
        foreach (var bytes in records)
        {
            if (!JournalRecord.TryRead(bytes, out var record) || record.Region != region || record.Epoch != epoch)
                return null;

            var reader = new WireReader(record.Entries);
            if (!replica.TryApply(record.Number, record.Count, ref reader))
                return null;
        }

        return replica.IsComplete ? replica : null;
    }
}
