using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulation.Tests.Recovery;

public class RegionTailTests
{
    private static readonly RegionId Region = new(0, 1, 2, 3);

    [Fact]
    public void The_newest_complete_copy_counts_and_what_follows_it() =>
        Assert.Equal([3, 4, 5], Numbers([new(1, 1, Begins: true, Completes: true), new(2), new(3, Begins: true), new(4, Completes: true), new(5)]));

    [Fact]
    public void While_a_copy_grows_the_former_one_goes_on() =>
        Assert.Equal([1, 2, 3, 4], Numbers([new(1, Begins: true, Completes: true), new(2), new(3, Begins: true), new(4)]));

    [Fact]
    public void After_a_gap_nothing_counts_until_a_copy_is_complete()
    {
        Assert.Equal([1, 2], Numbers([new(1, Begins: true, Completes: true), new(2), new(4), new(5, Begins: true), new(6)]));
        Assert.Equal([5, 6], Numbers([new(1, Begins: true, Completes: true), new(2), new(4), new(5, Begins: true), new(6, Completes: true)]));
    }

    [Fact]
    public void A_copy_with_a_gap_is_none() =>
        Assert.Empty(Numbers([new(1, Begins: true), new(3), new(4, Completes: true), new(5)]));

    [Fact]
    public void Other_regions_and_epochs_are_not_looked_at()
    {
        var tail = new RegionTail(Region, epoch: 7);
        Add(tail, new(1, Begins: true, Completes: true), Region, 6);
        Add(tail, new(1, Begins: true, Completes: true), new RegionId(0, 1, 2, 4), 7);
        Assert.Empty(tail.Records);
        Add(tail, new(4, Count: 4, Begins: true, Completes: true), Region, 7);
        Assert.Equal(4ul, tail.Number);
    }

    private static List<int> Numbers(Written[] records)
    {
        var tail = new RegionTail(Region, epoch: 1);
        foreach (var record in records)
            Add(tail, record, Region, 1);

        var numbers = new List<int>();
        foreach (var bytes in tail.Records)
        {
            Assert.True(JournalRecord.TryRead(bytes, out var record));
            numbers.Add((int)record.Number);
        }

        Assert.Equal(numbers.LastOrDefault(), (int)tail.Number);
        return numbers;
    }

    private static void Add(RegionTail tail, Written written, RegionId region, ulong epoch) =>
        tail.Add(new JournalRecord(region, epoch, written.Number, written.Count, written.Begins, written.Completes));

    private readonly record struct Written(ulong Number, uint Count = 1, bool Begins = false, bool Completes = false);
}
