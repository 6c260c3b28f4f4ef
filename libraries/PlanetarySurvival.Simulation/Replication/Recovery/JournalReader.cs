using System.Text;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>Reads one journal file and tells a torn tail, which was never acknowledged, from damage, which may hide acknowledged records.</summary>
/// <remarks>
/// A crash can tear only the batch that was being written: it may be cut short, and after a power loss any of its sectors may be zeros. Bytes that are
/// no frame count as a torn tail only if they look like that and nothing after them shows that they had been flushed. A commit marker shows it. Older
/// files have no markers, so there any intact frame after the bytes makes them damage.
/// </remarks>
internal ref struct JournalReader(ReadOnlySpan<byte> file)
{
    private const int SectorBytes = 512;

    private readonly ReadOnlySpan<byte> _file = file;
    private int _offset;

    /// <summary>The record that <see cref="Next"/> found; unset if it found damage.</summary>
    public JournalRecord Record { get; private set; }

    /// <summary>The damage that <see cref="Next"/> found; null if it found a record.</summary>
    public JournalDamage? Damage { get; private set; }

    /// <summary>The number of the first file of the process that wrote this one; 0 until a commit marker was read.</summary>
    public long FirstFileOfWriter { get; private set; }

    /// <summary>Moves to the next record or stretch of damage. False at the end of the file and at a torn tail.</summary>
    public bool Next()
    {
        Record = default;
        Damage = _offset == 0 ? ReadHeader() : null;
        while (Damage is null && _offset < _file.Length)
        {
            var rest = _file[_offset..];
            if (!JournalFormat.TryNext(ref rest, out var record))
            {
                Damage = SkipUnreadable();
                continue;
            }

            _offset = _file.Length - rest.Length;
            if (!JournalFormat.IsCommitMarker(record))
            {
                Record = record;
                return true;
            }

            FirstFileOfWriter = (long)record.Number;
        }

        return Damage is not null;
    }

    private JournalDamage? ReadHeader()
    {
        var rest = _file;
        if (JournalFormat.TryBegin(ref rest))
        {
            _offset = JournalFormat.Beginning.Length;
            return null;
        }

        _offset = _file.Length;
        if (JournalFormat.Beginning.StartsWith(_file.TrimEnd((byte)0)))
            return null;

        if (_file is [_, _, _, _, _, _, >= (byte)'0' and <= (byte)'9', >= (byte)'0' and <= (byte)'9', ..] && _file.StartsWith(JournalFormat.Beginning[..^2]))
            return new JournalDamage(0, $"it has the format {Encoding.ASCII.GetString(_file[..JournalFormat.Beginning.Length])}, which this build cannot read");

        _offset = FindFrame(1);
        return new JournalDamage(0, "its header is corrupt");
    }

    // Null if the bytes hide nothing.
    private JournalDamage? SkipUnreadable()
    {
        var (start, end) = (_offset, FindFrame(_offset + 1));
        var wasFlushed = FirstFileOfWriter == 0 ? end < _file.Length : HasCommitMarker(end);
        if (!wasFlushed && LooksTorn(start))
        {
            _offset = _file.Length;
            return null;
        }

        // A region's record is longer than a commit marker, because it has at least one entry.
        _offset = end;
        return FirstFileOfWriter != 0 && end - start == JournalFormat.CommitMarkerSize ? null : new JournalDamage(start, $"{end - start} bytes are corrupt");
    }

    private readonly bool LooksTorn(int start)
    {
        var rest = _file[start..];
        if (JournalFormat.DeclaredSize(rest) is not { } size)
            return !JournalFormat.HasChecksum(rest);
        if (JournalFormat.HasChecksum(rest[..size]))
            return false;

        for (var from = start; from < start + size; from += SectorBytes - from % SectorBytes)
        {
            if (!_file[from..Math.Min(_file.Length, from + SectorBytes - from % SectorBytes)].ContainsAnyExcept((byte)0))
                return true;
        }

        return false;
    }

    private readonly bool HasCommitMarker(int from)
    {
        while ((from = FindFrame(from)) < _file.Length)
        {
            var rest = _file[from..];
            if (JournalFormat.TryNext(ref rest, out var record) && JournalFormat.IsCommitMarker(record))
                return true;

            from = _file.Length - rest.Length;
        }

        return false;
    }

    // The offset of the next intact frame, or the length of the file.
    private readonly int FindFrame(int from)
    {
        for (; from < _file.Length; from++)
        {
            var rest = _file[from..];
            if (JournalFormat.TryNext(ref rest, out _))
                break;
        }

        return from;
    }
}

/// <summary>Bytes of a journal file that cannot be read and may hide acknowledged records.</summary>
/// <param name="Offset">Where they begin.</param>
/// <param name="Problem">What is wrong, as a clause.</param>
internal sealed record JournalDamage(int Offset, string Problem);
