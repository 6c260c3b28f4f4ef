using System.Runtime.InteropServices;

namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>Records by id and by row.</summary>
internal class RecordList<TRecord>
    where TRecord : BodilessRecord
{
    private readonly List<TRecord> _records = [];
    private readonly Dictionary<BodyId, int> _rows = [];

    public int Count => _records.Count;

    /// <summary>Valid until a record comes or goes. The last one takes the row of one that is removed.</summary>
    public ReadOnlySpan<TRecord> All => CollectionsMarshal.AsSpan(_records);

    public TRecord? Find(BodyId id) => _rows.Count > 0 && _rows.TryGetValue(id, out var row) ? _records[row] : null;

    public void Add(TRecord record)
    {
        _rows.Add(record.Id, _records.Count);
        _records.Add(record);
        Index(record, 1);
    }

    public void Remove(BodyId id)
    {
        if (!_rows.Remove(id, out var row))
            return;

        Index(_records[row], -1);
        _records[row] = _records[^1];
        _records.RemoveAt(_records.Count - 1);
        if (row < _records.Count)
            _rows[_records[row].Id] = row;
    }

    /// <summary>A record has come (1) or gone (-1).</summary>
    protected virtual void Index(TRecord record, int change)
    {
    }
}
