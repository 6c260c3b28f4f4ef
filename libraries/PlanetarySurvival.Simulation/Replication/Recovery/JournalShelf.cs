using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>
/// Knows which files of a journal are still needed. A region's log begins anew in each file, and once that copy is complete the files before it are not
/// needed for it; nor are any once its rows say so.
/// </summary>
internal sealed class JournalShelf
{
    private readonly Dictionary<(RegionId Region, ulong Epoch), Stream> _streams = [];
    private readonly SortedDictionary<long, HashSet<(RegionId Region, ulong Epoch)>> _files = [];
    private readonly HashSet<long> _damaged = [];

    // The newest file may still be written.
    private IEnumerable<KeyValuePair<long, HashSet<(RegionId Region, ulong Epoch)>>> Removable =>
        _files.SkipLast(1).Where(file => !_damaged.Contains(file.Key));

    /// <summary>Exempts a damaged file from retention. False if it was exempt already.</summary>
    public bool Keep(long file) => _damaged.Add(file);

    /// <summary>A file exists, perhaps with nothing in it.</summary>
    public void Add(long file) => _files.TryAdd(file, []);

    /// <summary>A file holds a record. Those of one region and epoch are told in their order.</summary>
    public void Add(long file, in JournalRecord record)
    {
        Add(file);
        var key = (record.Region, record.Epoch);
        _files[file].Add(key);
        var stream = _streams.GetOrAdd(key);
        // As RegionTail reads it.
        if (record.BeginsCopy)
            stream.GrowsSince = file;
        else if (record.Number - record.Count != stream.Number)
            stream.GrowsSince = null;
        stream.Number = record.Number;
        if (record.CompletesCopy && stream.GrowsSince is { } first)
            (stream.First, stream.GrowsSince) = (first, null);
    }

    /// <summary>Regions whose rows decide whether old files can go.</summary>
    public IEnumerable<RegionId> Undecided() =>
        Removable.SelectMany(file => file.Value.Where(key => IsNeededFor(file.Key, key)).Select(key => key.Region)).Distinct();

    /// <summary>Files that nobody needs, the newest never being one of them; they are forgotten.</summary>
    /// <param name="isSettled">Whether the rows of a region say that its log at an epoch is needed no more.</param>
    public List<long> TakeUnneeded(Func<RegionId, ulong, bool> isSettled)
    {
        var unneeded = Removable.Where(file => file.Value.All(key => !IsNeededFor(file.Key, key) || isSettled(key.Region, key.Epoch)))
            .Select(file => file.Key).ToList();
        foreach (var file in unneeded)
            _files.Remove(file);
        foreach (var key in _streams.Keys.Where(key => !_files.Values.Any(keys => keys.Contains(key))).ToArray())
            _streams.Remove(key);
        return unneeded;
    }

    private bool IsNeededFor(long file, (RegionId, ulong) key) => _streams[key].First <= file;

    private sealed class Stream
    {
        /// <summary>Where the newest complete copy began; before the first, everything is kept.</summary>
        public long First { get; set; }

        public long? GrowsSince { get; set; }

        public ulong Number { get; set; }
    }
}
