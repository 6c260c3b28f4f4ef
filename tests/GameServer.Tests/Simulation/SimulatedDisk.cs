extern alias GameServer;

using GameServer::PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.GameServer.Tests.Simulation;

/// <summary>A server's disk with its journal: it keeps what was flushed, and of the rest some at a kill. Old files go as they do on a real one.</summary>
/// <param name="recordsPerFile">A new file begins after so many.</param>
internal sealed class SimulatedDisk(int recordsPerFile = 400)
{
    private readonly SortedDictionary<long, List<byte[]>> _files = [];
    private readonly List<byte[]> _unflushed = [];
    private readonly HashSet<Guid> _incarnations = [];
    private JournalShelf _shelf = new();

    public int Files => _files.Count;

    public bool HasUnflushed => _unflushed.Count > 0;

    /// <summary>A process begins a file.</summary>
    public void Begin(Guid incarnation)
    {
        _incarnations.Add(incarnation);
        var file = _files.Count == 0 ? 1 : _files.Keys.Last() + 1;
        _files.Add(file, []);
        _shelf.Add(file);
    }

    public void Write(byte[] record) => _unflushed.Add(record);

    /// <summary>How much is written and not yet flushed; the argument of a later <see cref="Flush"/>.</summary>
    public int Unflushed => _unflushed.Count;

    /// <summary>Keeps the first of the unflushed records, and says up to which number each region has come.</summary>
    public Dictionary<(RegionId Region, ulong Epoch), ulong> Flush(int count)
    {
        var numbers = new Dictionary<(RegionId, ulong), ulong>();
        var (number, file) = _files.Last();
        foreach (var bytes in _unflushed.Take(count))
        {
            Assert.True(JournalRecord.TryRead(bytes, out var record));
            file.Add(bytes);
            _shelf.Add(number, record);
            numbers[(record.Region, record.Epoch)] = record.Number;
        }

        _unflushed.RemoveRange(0, count);
        return numbers;
    }

    public bool IsFileFull => _files.Last().Value.Count >= recordsPerFile;

    /// <summary>The process is gone: of what was not flushed, a part may be there all the same.</summary>
    public void Crash(Random random)
    {
        if (_files.Count > 0)
            Flush(random.Next(_unflushed.Count + 1));
        _unflushed.Clear();
    }

    public void RemoveUnneeded(Func<RegionId, ulong, bool> isSettled)
    {
        foreach (var file in _shelf.TakeUnneeded(isSettled))
            _files.Remove(file);
    }

    /// <summary>The disk is exchanged for an empty one.</summary>
    public void Lose()
    {
        _files.Clear();
        _unflushed.Clear();
        _incarnations.Clear();
        _shelf = new JournalShelf();
    }

    /// <summary>As <c>RegionRecovery.ReadOwnAsync</c>.</summary>
    public void Answer(JournalRead read)
    {
        var tail = new RegionTail(read.Region, read.Epoch);
        foreach (var bytes in _files.Values.SelectMany(records => records))
        {
            Assert.True(JournalRecord.TryRead(bytes, out var record));
            tail.Add(record);
        }

        read.Records = tail.Records;
        if (tail.Records.Count == 0 && read.Incarnation != default && !_incarnations.Contains(read.Incarnation))
            read.Damaged("It is another volume.");
    }
}
