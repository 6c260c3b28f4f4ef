using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>
/// Picks out of a journal, read from its beginning, the records that make one region's newest state at one epoch: the last complete copy and everything
/// that follows without a gap.
/// </summary>
internal sealed class RegionTail(RegionId region, ulong epoch)
{
    private List<byte[]> _whole = [];
    private ulong _wholeNumber;

    // A copy that is not complete yet. What came before it goes on meanwhile, with the same entries.
    private List<byte[]>? _growing;
    private ulong _growingNumber;

    /// <summary>The records, in order; none if no copy was ever complete.</summary>
    public IReadOnlyList<byte[]> Records => _whole;

    /// <summary>Of the last entry.</summary>
    public ulong Number => _wholeNumber;

    /// <summary>Takes the next record of the journal. True if <see cref="Records"/> now ends with it.</summary>
    public bool Add(in JournalRecord record)
    {
        if (record.Region != region || record.Epoch != epoch)
            return false;

        var follows = _whole.Count > 0 && record.Number - record.Count == _wholeNumber;
        if (record.BeginsCopy)
            _growing = [];
        else if (_growing is not null && record.Number - record.Count != _growingNumber)
            _growing = null;
        if (!follows && _growing is null)
            return false;

        var bytes = new byte[JournalRecord.HeaderSize + record.Entries.Length];
        record.Write(bytes);
        if (follows)
        {
            _whole.Add(bytes);
            _wholeNumber = record.Number;
        }

        if (_growing is null)
            return follows;

        _growing.Add(bytes);
        _growingNumber = record.Number;
        if (record.CompletesCopy)
            (_whole, _wholeNumber, _growing) = (_growing, _growingNumber, null);
        return follows || record.CompletesCopy;
    }
}
