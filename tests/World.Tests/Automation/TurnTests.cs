using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;
using static PlanetarySurvival.World.Tests.Automation.BaseTests;

namespace PlanetarySurvival.World.Tests.Automation;

/// <summary>Whatever competes in a machine network takes turns.</summary>
public class TurnTests
{
    private const uint Hour = 3600 * Base.TicksPerSecond;

    private static readonly GameContent Content = GameContent.Standard;
    private static readonly Item Plate = Content.Items.Single(kind => kind.Name == "iron plate").Item;
    private static readonly Machine Generator = Machine("generator", Units(Material.Coal, 100));

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public void Conveyors_out_of_one_smelter_share_its_plates(int lines)
    {
        var smelter = Machine("smelter", Units(Material.Iron, 360 * 8), "roll an iron plate");
        var works = new Base(Content, [Generator, smelter, .. Lines(lines, row => Machine("conveyor") with { From = 1, To = row })]);

        works.Advance(Hour + 100);

        AssertEven(Enumerable.Range(0, lines).Select(line => works[2 + 2 * line].Contents[Plate.Number]), 360, tolerance: 1);
    }

    [Theory]
    [InlineData(1u)]
    [InlineData(16u)]
    [InlineData(17u)]
    public void Conveyors_out_of_one_miner_share_its_ore_whatever_a_cycle_brings(uint units)
    {
        var miner = Machine("miner") with { Ground = Units(Material.Iron, units) };
        var works = new Base(Content, [Generator, miner, .. Lines(2, row => Machine("conveyor") with { From = 1, To = row })]);

        works.Advance(Hour + 100);

        AssertEven([works[2].Contents[(int)Material.Iron], works[4].Contents[(int)Material.Iron]], 180 * units, 18 * units);
    }

    [Fact]
    public void Conveyors_into_one_generator_share_its_demand()
    {
        var lines = Lines(2, row => Machine("conveyor") with { From = row, To = 0 }, Units(Material.Coal, 100));
        var works = new Base(Content, [Machine("generator", Units(Material.Coal, 500)), Machine("battery"), .. lines]);

        works.Advance(Hour / 2 + 100);

        AssertEven([100 - works[2].Contents[(int)Material.Coal], 100 - works[4].Contents[(int)Material.Coal]], 30, tolerance: 1);
    }

    [Fact]
    public void The_items_of_a_storage_share_a_conveyor()
    {
        var goods = Units(Material.Stone, 5000);
        goods[(int)Material.Iron] = 5000;
        var works = new Base(Content, [Machine("storage", goods), Machine("storage"), Machine("conveyor") with { From = 0, To = 1 }]);

        works.Advance(Hour / 4);

        AssertEven([works[1].Contents[(int)Material.Stone], works[1].Contents[(int)Material.Iron]], 180 * 16, tolerance: 18 * 16);
    }

    [Fact]
    public void Machines_share_too_little_power()
    {
        var miners = Enumerable.Repeat(Machine("miner") with { Ground = Units(Material.Iron, 1) }, 4);
        var works = new Base(Content, [Generator, Machine("battery"), .. miners]);

        works.Advance(2 * 600);

        Assert.Equal([3u, 6, 6, 3], Enumerable.Range(2, 4).Select(row => works[row].Contents[(int)Material.Iron]));
    }

    [Fact]
    public void The_turn_is_kept_in_the_saved_state()
    {
        var smelter = Machine("smelter", Units(Material.Iron, 6 * 8), "roll an iron plate");
        Machine[] machines = [Generator, smelter, .. Lines(2, row => Machine("conveyor") with { From = 1, To = row })];

        for (var second = 0; second < 70; second++)
        {
            var works = new Base(Content, machines);
            works.Advance(Base.TicksPerSecond);
            machines = [.. machines.Select((machine, row) => machine with { State = works[row] })];
        }

        Assert.Equal((3u, 3u), (machines[2].State.Contents[Plate.Number], machines[4].State.Contents[Plate.Number]));
    }

    // Each line is a storage, and a conveyor that is made from the storage's row.
    private static IEnumerable<Machine> Lines(int count, Func<int, Machine> conveyor, Inventory contents = default) =>
        Enumerable.Range(0, count).SelectMany(line => new[] { Machine("storage", contents), conveyor(2 + 2 * line) });

    private static void AssertEven(IEnumerable<uint> shares, uint total, uint tolerance)
    {
        var all = shares.ToArray();
        Assert.Equal(total, all.Sum(share => share));
        Assert.All(all, share => Assert.InRange(share, total / all.Length - tolerance, total / all.Length + tolerance));
    }
}
