using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Win32.SafeHandles;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>The files of this server's journal, those that former processes left included. Safe for use by several threads.</summary>
internal sealed partial class JournalFiles(IOptions<JournalOptions> options, ILogger<JournalFiles>? logger = null)
{
    private const string Extension = ".journal";

    private readonly string? _folder = string.IsNullOrWhiteSpace(options.Value.Folder) ? null : Path.GetFullPath(options.Value.Folder);
    private readonly Lock _lock = new();
    private readonly JournalShelf _shelf = new();
    private long _firstOwn = long.MaxValue;
    private long _lastNoted;
    private byte[] _commitMarker = [];

    /// <summary>Whether this server was given a folder.</summary>
    public bool IsOn => _folder is not null;

    /// <summary>Bytes of all files.</summary>
    public long Bytes => Existing().Sum(file => new FileInfo(PathOf(file)) is { Exists: true } info ? info.Length : 0);

    /// <summary>Creates the next file and makes its header and name durable. Throws what the disk throws.</summary>
    public (long File, SafeFileHandle Handle) Begin()
    {
        DurableFolder.Create(_folder!);
        var file = Existing().LastOrDefault() + 1;
        lock (_lock)
        {
            _firstOwn = Math.Min(_firstOwn, file);
            _commitMarker = JournalFormat.CommitMarker(_firstOwn);
        }

        var handle = File.OpenHandle(PathOf(file), FileMode.CreateNew, FileAccess.Write, FileShare.Read | FileShare.Delete);
        try
        {
            lock (_lock)
                _shelf.Add(file);
            RandomAccess.Write(handle, (byte[])[.. JournalFormat.Beginning, .. _commitMarker], 0);
            DurableFile.Flush(handle, PathOf(file));
            DurableFolder.Flush(_folder!);
            return (file, handle);
        }
        catch
        {
            handle.Dispose();
            throw;
        }
    }

    /// <summary>Writes a batch of frames, flushes it, and appends a commit marker. Returns the file's new length. Throws what the disk throws.</summary>
    public long Append(SafeFileHandle handle, long length, List<ReadOnlyMemory<byte>> frames)
    {
        RandomAccess.Write(handle, frames, length);
        DurableFile.Flush(handle, "The journal file");
        foreach (var frame in frames)
            length += frame.Length;

        // Written after the flush, so that it cannot reach the disk before the batch. The next flush covers it.
        RandomAccess.Write(handle, _commitMarker, length);
        return length + _commitMarker.Length;
    }

    /// <summary>Notes a record that is on disk.</summary>
    public void Note(long file, in JournalRecord record)
    {
        lock (_lock)
            _shelf.Add(file, record);
    }

    /// <summary>Indexes the files of former processes for retention, once each. Throws if the folder cannot be listed.</summary>
    public void NoteFormer(CancellationToken cancellation)
    {
        foreach (var file in Existing().Where(file => file > _lastNoted))
        {
            lock (_lock)
            {
                if (file >= _firstOwn)
                    return;
            }

            cancellation.ThrowIfCancellationRequested();
            lock (_lock)
                _shelf.Add(file);
            Scan(file, (in record, _) => Note(file, record), damaged: null);
            _lastNoted = file;
        }
    }

    /// <summary>Regions whose rows decide whether old files can go.</summary>
    public IReadOnlyList<RegionId> Undecided()
    {
        lock (_lock)
            return [.. _shelf.Undecided()];
    }

    /// <summary>Deletes files that are not needed, but never one that was found damaged; returns how many. Throws what the disk throws.</summary>
    /// <param name="isSettled">Whether the rows of a region say that its log at an epoch is needed no more.</param>
    public int RemoveUnneeded(Func<RegionId, ulong, bool> isSettled)
    {
        List<long> unneeded;
        lock (_lock)
            unneeded = _shelf.TakeUnneeded(isSettled);
        foreach (var file in unneeded)
            File.Delete(PathOf(file));
        return unneeded.Count;
    }

    /// <summary>Reads the newest state of a region at an epoch. A torn tail is left out. Throws if the folder cannot be listed.</summary>
    /// <exception cref="InvalidDataException">
    /// A file is corrupt, unreadable or of an unknown format, and no later record proves that this hides nothing of that region and epoch.
    /// </exception>
    public RegionTail Read(RegionId region, ulong epoch)
    {
        var search = new TailSearch(region, epoch);
        foreach (var file in Existing())
            Scan(file, (in record, firstFile) => search.Add(file, record, firstFile), (damage, firstFile) => search.Add(file, damage, firstFile));

        return search.Obstacle is { } obstacle
            ? throw new InvalidDataException(
                $"The journal file {PathOf(obstacle.File)} cannot be read at offset {obstacle.Damage.Offset}: {obstacle.Damage.Problem}. " +
                $"It may hold records of region {region}, epoch {epoch}.")
            : search.Tail;
    }

    private void Scan(long file, RecordFound found, Action<JournalDamage, long>? damaged)
    {
        ReadOnlySpan<byte> bytes = [];
        try
        {
            bytes = ReadShared(file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Report(new JournalDamage(0, exception.Message.TrimEnd('.')), firstFileOfWriter: 0);
        }

        for (var reader = new JournalReader(bytes); reader.Next();)
        {
            if (reader.Damage is { } damage)
                Report(damage, reader.FirstFileOfWriter);
            else
                found(reader.Record, reader.FirstFileOfWriter);
        }

        void Report(JournalDamage damage, long firstFileOfWriter)
        {
            bool isNew;
            lock (_lock)
                isNew = _shelf.Keep(file);
            if (isNew)
                Log.Damaged(logger ?? NullLogger<JournalFiles>.Instance, PathOf(file), damage.Offset, damage.Problem);
            damaged?.Invoke(damage, firstFileOfWriter);
        }
    }

    private long[] Existing()
    {
        if (!Directory.Exists(_folder))
            return [];

        return
        [
            .. Directory.EnumerateFiles(_folder, "*" + Extension)
                .Select(path => long.TryParse(Path.GetFileNameWithoutExtension(path), NumberStyles.None, CultureInfo.InvariantCulture, out var file) ? file : 0)
                .Where(file => file > 0).Order(),
        ];
    }

    // The newest may be written meanwhile, an old one deleted since nobody needs it.
    private ReadOnlySpan<byte> ReadShared(long file)
    {
        try
        {
            using var stream = new FileStream(PathOf(file), FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            var bytes = new byte[stream.Length];
            return bytes.AsSpan(0, stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false));
        }
        catch (FileNotFoundException)
        {
            return [];
        }
    }

    private string PathOf(long file) => Path.Combine(_folder!, file.ToString("D10", CultureInfo.InvariantCulture) + Extension);

    private delegate void RecordFound(in JournalRecord record, long firstFileOfWriter);

    private static partial class Log
    {
        [LoggerMessage(2060, LogLevel.Error,
            "The journal file {Path} cannot be read at offset {Offset}: {Problem}. The file is kept; a region that may need it stays closed.")]
        public static partial void Damaged(ILogger logger, string path, int offset, string problem);
    }
}
