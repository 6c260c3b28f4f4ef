using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// A server's journal files in memory, byte for byte as <c>JournalFiles</c> writes them. Reading and retention are decided by the server's own code.
/// </summary>
/// <param name="recordsPerFile">A new file begins after so many.</param>
internal sealed class SimulatedDisk(int recordsPerFile = 400)
{
    private const int SectorBytes = 512;

    private readonly SortedDictionary<long, List<byte>> _files = [];
    private readonly List<byte[]> _unflushed = [];
    private readonly HashSet<Guid> _incarnations = [];
    private JournalShelf _shelf = new();
    private byte[] _commitMarker = [];
    private long _file;
    private int _records;

    public bool IsEmpty => _files.Count == 0;

    /// <summary>How much is written and not yet flushed; the argument of a later <see cref="Flush"/>.</summary>
    public int Unflushed => _unflushed.Count;

    public bool IsFileFull => _records >= recordsPerFile;

    /// <summary>A process begins a file. Before its first, it indexes those of former processes.</summary>
    public void Begin(Guid incarnation)
    {
        (_file, _records) = (_files.Keys.LastOrDefault() + 1, 0);
        if (_incarnations.Add(incarnation))
        {
            _commitMarker = JournalFormat.CommitMarker(_file);
            IndexFormerFiles();
        }

        _files.Add(_file, [.. JournalFormat.Beginning, .. _commitMarker]);
        _shelf.Add(_file);
    }

    public void Write(ReadOnlySpan<byte> record)
    {
        var frame = new byte[JournalFormat.FrameHeaderSize + record.Length];
        record.CopyTo(frame.AsSpan(JournalFormat.FrameHeaderSize));
        JournalFormat.Seal(frame);
        _unflushed.Add(frame);
    }

    /// <summary>Keeps the first of the unflushed records, and says up to which number each region has come.</summary>
    public Dictionary<(RegionId Region, ulong Epoch), ulong> Flush(int count)
    {
        var numbers = new Dictionary<(RegionId, ulong), ulong>();
        foreach (var frame in _unflushed.Take(count))
        {
            if (!JournalRecord.TryRead(frame.AsSpan(JournalFormat.FrameHeaderSize), out var record))
                throw new InvalidDataException("A server wrote a journal record that cannot be read.");

            _files[_file].AddRange(frame);
            _shelf.Add(_file, record);
            numbers[(record.Region, record.Epoch)] = record.Number;
        }

        _files[_file].AddRange(_commitMarker);
        _unflushed.RemoveRange(0, count);
        _records += count;
        return numbers;
    }

    /// <summary>The unflushed batch is written whole or cut at any byte. After a power loss one of its sectors may be zeros.</summary>
    public void Crash(Random random)
    {
        if (_unflushed.Count == 0)
            return;

        byte[] batch = [.. _unflushed.SelectMany(frame => frame)];
        var (file, length) = (_files[_file], random.Next(3) == 0 ? batch.Length : random.Next(batch.Length));
        var (start, hit) = (file.Count, file.Count + random.Next(length));
        file.AddRange(batch.AsSpan(0, length));
        if (random.Next(3) == 0)
            CollectionsMarshal.AsSpan(file)[Math.Max(start, hit - hit % SectorBytes)..Math.Min(file.Count, hit - hit % SectorBytes + SectorBytes)].Clear();
        _unflushed.Clear();
    }

    /// <summary>Flips one bit of a file, most often the newest, and says where.</summary>
    public (long File, int Offset) Corrupt(Random random)
    {
        var (number, file) = _files.ElementAt(Math.Min(random.Next(2 * _files.Count), _files.Count - 1));
        var offset = random.Next(file.Count);
        file[offset] ^= (byte)(1 << random.Next(8));
        return (number, offset);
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
    }

    /// <summary>As <c>RegionRecovery.ReadOwnAsync</c>.</summary>
    public void Answer(JournalRead read)
    {
        var search = new TailSearch(read.Region, read.Epoch);
        foreach (var (file, bytes) in _files)
        {
            for (var reader = new JournalReader(CollectionsMarshal.AsSpan(bytes)); reader.Next();)
            {
                if (reader.Damage is not { } damage)
                {
                    search.Add(file, reader.Record, reader.FirstFileOfWriter);
                    continue;
                }

                _shelf.Keep(file);
                search.Add(file, damage, reader.FirstFileOfWriter);
            }
        }

        if (search.Obstacle is { } obstacle)
            read.Damaged($"File {obstacle.File}, offset {obstacle.Damage.Offset}: {obstacle.Damage.Problem}.");
        else if (search.Tail.Records.Count == 0 && read.Incarnation != default && !_incarnations.Contains(read.Incarnation))
            read.Damaged("It is another volume.");
        else
            read.Records = search.Tail.Records;
    }

    private void IndexFormerFiles()
    {
        _shelf = new JournalShelf();
        foreach (var (file, bytes) in _files)
        {
            _shelf.Add(file);
            for (var reader = new JournalReader(CollectionsMarshal.AsSpan(bytes)); reader.Next();)
            {
                if (reader.Damage is null)
                    _shelf.Add(file, reader.Record);
                else
                    _shelf.Keep(file);
            }
        }
    }
}
