using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Journals;

/// <summary>Torn, corrupt and unknown journal files on a real disk.</summary>
public sealed class JournalDamageTests : IDisposable
{
    private const int Sector = 512;
    private static readonly RegionId s_region = new(0, 1, 2, 3);
    private static readonly RegionId s_other = new(0, 1, 2, 4);
    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-journal-").FullName;
    private readonly CapturedLogs _logs = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_flipped_bit_anywhere_is_reported_or_loses_nothing(bool hasMarkers)
    {
        var path = hasMarkers ? Write(Open(), Log(4, entryBytes: 3).Chunk(1)) : WriteWithoutMarkers(Log(4, entryBytes: 3));
        var bytes = File.ReadAllBytes(path);
        using var file = File.OpenHandle(path, access: FileAccess.Write, share: FileShare.ReadWrite);
        for (var bit = 0; bit < bytes.Length * 8; bit++)
        {
            RandomAccess.Write(file, [(byte)(bytes[bit / 8] ^ 1 << bit % 8)], bit / 8);
            var problem = Record.Exception(() => Assert.Equal(4, Open().Read(s_region, 1).Records.Count));
            Assert.True(problem is null or InvalidDataException, $"bit {bit}: {problem}");
            RandomAccess.Write(file, [bytes[bit / 8]], bit / 8);
        }
    }

    [Fact]
    public void Corruption_in_the_middle_is_reported_with_file_and_offset()
    {
        var frames = Log(100);
        var path = WriteWithoutMarkers(frames);
        var offset = JournalFormat.Beginning.Length + 49 * frames[0].Length;
        Change(path, bytes => bytes[offset + 50] ^= 1);

        var problem = Assert.Throws<InvalidDataException>(() => Open().Read(s_region, 1));

        Assert.Contains($"{path} cannot be read at offset {offset}:", problem.Message);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_file_that_is_cut_anywhere_has_a_torn_tail(bool hasMarkers)
    {
        var path = hasMarkers ? Write(Open(), Log(4, entryBytes: 3).Chunk(2)) : WriteWithoutMarkers(Log(4, entryBytes: 3));
        using var file = File.OpenHandle(path, access: FileAccess.Write, share: FileShare.ReadWrite);
        var counts = new List<int>();
        for (var length = RandomAccess.GetLength(file); length >= 0; length--)
        {
            RandomAccess.SetLength(file, length);
            counts.Add(Open().Read(s_region, 1).Records.Count);
        }

        Assert.Equal([4, 3, 2, 1, 0], counts.Distinct());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(10)]
    public void Any_sectors_of_the_unflushed_batch_may_be_zeros(int flushed)
    {
        var frames = Log(flushed + 20);
        var path = Write(Open(), frames[..flushed].Chunk(5));
        var before = File.ReadAllBytes(path);
        byte[] whole = [.. before, .. frames[flushed..].SelectMany(frame => frame)];
        var (first, sectors) = (before.Length / Sector, (whole.Length - 1) / Sector - before.Length / Sector + 1);
        for (var lost = 0; lost < 1 << sectors; lost++)
        {
            var bytes = whole.ToArray();
            for (var i = before.Length; i < bytes.Length; i++)
                bytes[i] = (lost >> i / Sector - first & 1) == 0 ? bytes[i] : default;
            File.WriteAllBytes(path, bytes);

            Assert.InRange(Open().Read(s_region, 1).Records.Count, flushed, frames.Length);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_sector_of_zeros_in_flushed_records_is_corruption(bool hasMarkers)
    {
        var path = hasMarkers ? Write(Open(), [Log(20)]) : WriteWithoutMarkers(Log(20));
        Change(path, bytes => Array.Clear(bytes, Sector, Sector));

        Assert.Throws<InvalidDataException>(() => Open().Read(s_region, 1));
    }

    [Theory]
    [InlineData("")]
    [InlineData("PSJ")]
    [InlineData("\0\0\0\0\0\0\0\0\0\0\0\0")]
    public void A_file_whose_header_was_never_written_is_empty_and_is_deleted(string content)
    {
        File.WriteAllText(PathOf(1), content);

        Assert.Empty(Open().Read(s_region, 1).Records);
        Assert.Equal(1, RemoveAll(Open()));
        Assert.Empty(_logs.Of(nameof(JournalFiles)));
    }

    [Theory]
    [InlineData(7, "the format PSJRNL03")]
    [InlineData(400, "bytes are corrupt")]
    public void A_file_that_cannot_be_read_is_kept_and_logged_once(int offset, string reason)
    {
        var path = Write(Open(), [Log(10)]);
        Change(path, bytes => bytes[offset] ^= 1);
        var (damaged, files) = (File.ReadAllBytes(path), Open());

        Assert.Equal(0, RemoveAll(files));
        Assert.Contains(reason, Assert.Throws<InvalidDataException>(() => files.Read(s_region, 1)).Message);
        Assert.Equal(1, RemoveAll(files));

        Assert.Equal(damaged, File.ReadAllBytes(path));
        Assert.Contains(path, Assert.Single(_logs.Of(nameof(JournalFiles))).Text);
    }

    [Fact]
    public void Damage_hides_nothing_of_a_region_whose_log_goes_on_without_a_gap()
    {
        var path = Write(Open(), Log(10).Zip(Log(10, region: s_other), (one, other) => new[] { one, other }));
        Change(path, bytes => bytes[bytes.AsSpan().IndexOf(Log(10)[5]) + 50] ^= 1);

        Assert.Throws<InvalidDataException>(() => Open().Read(s_region, 1));
        Assert.Equal(10, Open().Read(s_other, 1).Records.Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_a_complete_later_copy_makes_up_for_damage(bool completes)
    {
        var files = Open();
        Change(Write(files, [Log(10)]), bytes => bytes[400] ^= 1);
        Write(files, [[Frame(s_region, 1, 11, 100, begins: true, completes)]]);

        if (completes)
            Assert.Equal(11ul, Open().Read(s_region, 1).Number);
        else
            Assert.Throws<InvalidDataException>(() => Open().Read(s_region, 1));
    }

    [Fact]
    public void A_damaged_file_does_not_block_epochs_that_began_after_it()
    {
        File.WriteAllText(PathOf(1), "PSJRNL03 and more");
        Write(Open(), [Log(10, epoch: 5), [Frame(s_other, 5, 1, 100, begins: true, completes: false)]]);

        Assert.Equal(10, Open().Read(s_region, 5).Records.Count);
        Assert.Empty(Open().Read(s_other, 5).Records);
        Assert.Empty(Open().Read(s_region, 6).Records);
        Assert.Throws<InvalidDataException>(() => Open().Read(s_region, 4));
    }

    [Fact]
    public void Damage_in_the_file_of_a_later_process_does_not_block_an_earlier_epoch()
    {
        Write(Open(), [Log(10)]);
        Change(Write(Open(), [Log(10, region: s_other)]), bytes => bytes[400] ^= 1);

        Assert.Equal(10, Open().Read(s_region, 1).Records.Count);
    }

    [Fact]
    public void A_reader_that_knows_no_commit_markers_reads_and_deletes_files_that_have_them()
    {
        var (files, shelf, tail) = (Open(), new JournalShelf(), new RegionTail(s_region, 1));
        foreach (var file in (long[])[1, 2])
        {
            ReadOnlySpan<byte> rest = File.ReadAllBytes(Write(files, Log(10).Chunk(3)));
            for (var isJournal = JournalFormat.TryBegin(ref rest); isJournal && JournalFormat.TryNext(ref rest, out var record);)
            {
                shelf.Add(file, record);
                tail.Add(record);
            }
        }

        Assert.Equal(10, tail.Records.Count);
        Assert.Equal([1], shelf.TakeUnneeded((_, _) => false));
    }

    public void Dispose()
    {
        _logs.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>The files as a new process sees them.</summary>
    private JournalFiles Open() => new(Options.Create(new JournalOptions { Folder = _folder }), new LoggerFactory([_logs]).CreateLogger<JournalFiles>());

    private string PathOf(long file) => Path.Combine(_folder, $"{file:D10}.journal");

    private string Write(JournalFiles files, IEnumerable<byte[][]> batches)
    {
        var (file, handle) = files.Begin();
        using (handle)
        {
            foreach (var batch in batches)
                files.Append(handle, RandomAccess.GetLength(handle), [.. batch.Select(frame => (ReadOnlyMemory<byte>)frame)]);
        }

        return PathOf(file);
    }

    private string WriteWithoutMarkers(byte[][] frames)
    {
        File.WriteAllBytes(PathOf(1), (byte[])[.. JournalFormat.Beginning, .. frames.SelectMany(frame => frame)]);
        return PathOf(1);
    }

    private static int RemoveAll(JournalFiles files)
    {
        files.Begin().Handle.Dispose();
        files.NoteFormer(default);
        return files.RemoveUnneeded((_, _) => true);
    }

    private static void Change(string path, Action<byte[]> change)
    {
        var bytes = File.ReadAllBytes(path);
        change(bytes);
        File.WriteAllBytes(path, bytes);
    }

    /// <summary>A complete copy in one record, and records that follow it.</summary>
    private static byte[][] Log(int count, int entryBytes = 100, RegionId? region = null, ulong epoch = 1) =>
        [.. Enumerable.Range(1, count).Select(i => Frame(region ?? s_region, epoch, (ulong)i, entryBytes, begins: i == 1, completes: i == 1))];

    private static byte[] Frame(RegionId region, ulong epoch, ulong number, int entryBytes, bool begins, bool completes)
    {
        var frame = new byte[JournalFormat.FrameHeaderSize + JournalRecord.HeaderSize + entryBytes];
        var entries = Enumerable.Repeat((byte)7, entryBytes).ToArray();
        new JournalRecord(region, epoch, number, 1, beginsCopy: begins, completesCopy: completes, entries)
            .Write(frame.AsSpan(JournalFormat.FrameHeaderSize));
        JournalFormat.Seal(frame);
        return frame;
    }
}
