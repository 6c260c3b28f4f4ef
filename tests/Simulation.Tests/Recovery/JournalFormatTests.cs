using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulation.Tests.Recovery;

public class JournalFormatTests
{
    [Fact]
    public void A_file_is_written_as_its_layout_says()
    {
        var file = File(Record(new RegionId(0, 1, -2, 3), 5, number: 9, count: 2, [1, 2, 3], begins: true));

        Assert.Equal(
            "50534A524E4C3032" + "20000000" + "8BA056CE" + "01" + Hex(new RegionId(0, 1, -2, 3).Packed) + Hex(5) + Hex(9) + "02000000" + "010203",
            Convert.ToHexString(file));
    }

    [Fact]
    public void What_was_written_is_read()
    {
        var random = new Random(1);
        var entries = Enumerable.Range(0, 40).Select(i => Bytes(random, i * 7)).ToArray();
        var file = File([.. entries.Select((bytes, i) => Record(new RegionId(0, i, 0, 0), (ulong)i, (ulong)i + 3, 1, bytes, i % 3 == 0, i % 5 == 0))]);

        ReadOnlySpan<byte> rest = file;
        Assert.True(JournalFormat.TryBegin(ref rest));
        for (var i = 0; i < entries.Length; i++)
        {
            Assert.True(JournalFormat.TryNext(ref rest, out var record));
            Assert.Equal((new RegionId(0, i, 0, 0), (ulong)i, (ulong)i + 3, 1u), (record.Region, record.Epoch, record.Number, record.Count));
            Assert.Equal((i % 3 == 0, i % 5 == 0), (record.BeginsCopy, record.CompletesCopy));
            Assert.Equal(entries[i], record.Entries);
        }

        Assert.Equal(0, rest.Length);
    }

    [Fact]
    public void A_file_that_is_cut_anywhere_gives_the_records_that_are_whole()
    {
        byte[][] records = [.. Enumerable.Range(1, 4).Select(i => Record(new RegionId(0, 1, 2, 3), 1, (ulong)i, 1, new byte[i]))];
        var file = File(records);
        for (var length = 0; length <= file.Length; length++)
        {
            var (whole, end) = (0, JournalFormat.Beginning.Length);
            while (whole < records.Length && end + records[whole].Length <= length)
                end += records[whole++].Length;

            Assert.Equal(whole, Numbers(file.AsSpan(0, length)).Count);
        }
    }

    [Fact]
    public void A_flipped_bit_ends_the_reading_before_its_record()
    {
        byte[][] records = [.. Enumerable.Range(1, 3).Select(i => Record(new RegionId(0, 1, 2, 3), 1, (ulong)i, 1, new byte[i]))];
        var file = File(records);
        for (var bit = 0; bit < file.Length * 8; bit++)
        {
            var (whole, end) = (0, JournalFormat.Beginning.Length);
            while (end < file.Length && bit / 8 >= end + records[whole].Length)
                end += records[whole++].Length;

            file[bit / 8] ^= (byte)(1 << bit % 8);
            var numbers = Numbers(file);
            file[bit / 8] ^= (byte)(1 << bit % 8);
            Assert.True(numbers.Count == (bit / 8 < JournalFormat.Beginning.Length ? 0 : whole), $"bit {bit}: {numbers.Count} records");
        }
    }

    [Fact]
    public void Zeros_and_noise_at_the_end_are_no_records()
    {
        var record = Record(new RegionId(0, 1, 2, 3), 1, 1, 1, [7]);
        for (var seed = 0; seed < 200; seed++)
            Assert.Equal([1ul], Numbers([.. File(record), .. seed == 0 ? new byte[100] : Bytes(new Random(seed), 100)]));
    }

    private static List<ulong> Numbers(ReadOnlySpan<byte> rest)
    {
        var numbers = new List<ulong>();
        for (var isFile = JournalFormat.TryBegin(ref rest); isFile && JournalFormat.TryNext(ref rest, out var record);)
            numbers.Add(record.Number);
        return numbers;
    }

    private static byte[] File(params byte[][] frames) => [.. JournalFormat.Beginning, .. frames.SelectMany(frame => frame)];

    private static byte[] Record(
        RegionId region, ulong epoch, ulong number, uint count, byte[] entries, bool begins = false, bool completes = false)
    {
        var frame = new byte[JournalFormat.FrameHeaderSize + JournalRecord.HeaderSize + entries.Length];
        new JournalRecord(region, epoch, number, count, beginsCopy: begins, completesCopy: completes, entries)
            .Write(frame.AsSpan(JournalFormat.FrameHeaderSize));
        JournalFormat.Seal(frame);
        return frame;
    }

    private static byte[] Bytes(Random random, int length)
    {
        var bytes = new byte[length];
        random.NextBytes(bytes);
        return bytes;
    }

    private static string Hex(ulong value) => Convert.ToHexString(BitConverter.GetBytes(value));
}
