using System.Diagnostics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.World.Tests.Automation;

public class BaseTests(ITestOutputHelper output)
{
    private const uint Minute = 60 * Base.TicksPerSecond;

    private static readonly GameContent Content = GameContent.Standard;
    private static readonly Item Plate = Content.Items.Single(kind => kind.Name == "iron plate").Item;

    // The rows of PlateWorks.
    private const int Generator = 0, Miner = 1, Smelter = 3, Storage = 5, Battery = 6;

    /// <summary>A unit of coal burns for a minute. In that the miner brings 3 times 16 iron, of which the smelter makes 6 plates.</summary>
    [Fact]
    public void A_mine_and_a_smelter_make_plates_on_coal_power()
    {
        var works = new Base(Content, PlateWorks(coal: 60));

        works.Advance(30 * Minute);

        Assert.Equal(30, works.Burned[(int)Material.Coal]);
        Assert.Equal(30u, works[Generator].Contents[(int)Material.Coal]);
        Assert.Equal(30 * 3 * 16, works.Mined[(int)Material.Iron]);
        Assert.InRange(works[Storage].Contents[Plate.Number], 30u * 6 - 5, 30u * 6);
    }

    [Fact]
    public void The_battery_carries_it_through_when_the_coal_ends_and_then_all_stands_still()
    {
        var works = new Base(Content, PlateWorks(coal: 10));

        works.Advance(10 * Minute);
        var (plates, energy) = (works[Storage].Contents[Plate.Number], works[Battery].Progress);
        Assert.False(works.IsWorking(Generator));
        Assert.True(works.IsWorking(Miner));
        Assert.True(energy > 0);

        works.Advance(60 * Minute);
        Assert.False(works.IsWorking(Miner));
        Assert.True(works[Storage].Contents[Plate.Number] > plates);
        Assert.True(works[Battery].Progress < energy);

        var (miner, battery) = (works[Miner], works[Battery]);
        Assert.Equal(1, works.Advance(60 * Minute));
        Assert.Equal((miner, battery), (works[Miner], works[Battery]));

        Assert.Equal(5u, works.Put(Generator, Material.Coal, 5));
        Assert.True(works.IsWorking(Miner));
    }

    [Fact]
    public void A_full_storage_stops_the_chain_and_taking_something_out_starts_it_again()
    {
        var works = new Base(Content, PlateWorks(coal: 500));
        var room = works.Put(Storage, Material.Stone, uint.MaxValue);
        Assert.Equal(20u * 1024, room);

        // Until the battery is full too.
        works.Advance(120 * Minute);
        Assert.False(works.IsWorking(Miner));
        Assert.False(works.IsWorking(Smelter));
        Assert.False(works.IsWorking(Generator));
        Assert.Equal(0u, works[Storage].Contents[Plate.Number]);

        Assert.Equal(1024u, works.Take(Storage, Material.Stone, 1024));
        works.Advance(Minute);
        Assert.True(works.IsWorking(Smelter));
        Assert.True(works[Storage].Contents[Plate.Number] > 0);
    }

    /// <summary>The battery is not charged by the 100 W that are left over: it would be an event each tick.</summary>
    [Fact]
    public void With_too_little_power_some_machines_work_for_a_turn_and_the_others_wait()
    {
        var ground = Units(Material.Iron, 1);
        var works = new Base(
            Content,
            [
                Machine("generator", Units(Material.Coal, 100)), Machine("battery"), .. Enumerable.Repeat(Machine("miner") with { Ground = ground }, 4),
            ]);

        var jumps = works.Advance(200);

        Assert.Equal([true, true, true, false], Enumerable.Range(2, 4).Select(works.IsWorking));
        Assert.Equal((0u, 0u), (works[1].Progress, works[5].Progress));
        Assert.Equal(1, jumps);
    }

    [Fact]
    public void A_machine_without_a_power_pole_stands_still()
    {
        var works = new Base(Content, [Machine("generator", Units(Material.Coal, 1)), Machine("miner") with { Ground = Units(Material.Ice, 1), Grid = null }]);

        works.Advance(60 * Minute);

        Assert.Equal(0, works.Mined.Total + works.Burned.Total);
    }

    [Fact]
    public void A_day_of_a_large_base_passes_without_allocations_however_it_is_divided()
    {
        // So little iron that no storage is full before the day ends, and never two miners at the same time.
        var machines = Enumerable.Range(0, 14).SelectMany(i => PlateWorks(coal: 1000, iron: 3, first: 7 * i)).Append(Machine("battery"))
            .Append(Machine("battery")).Select((machine, row) => machine with { State = machine.State with { Progress = (uint)row } }).ToArray();
        var (day, parts) = (new Base(Content, machines), new Base(Content, machines));
        for (var hour = 0; hour < 24; hour++)
            parts.Advance(Base.SleepTicksMax / 24);

        var (allocated, start) = (Allocations.SoFar(), Stopwatch.GetTimestamp());
        var jumps = day.Advance(Base.SleepTicksMax);
        var time = Stopwatch.GetElapsedTime(start);
        allocated = GC.GetAllocatedBytesForCurrentThread() - allocated;

        output.WriteLine($"{machines.Length} machines pass a day in {jumps} jumps and {time.TotalMilliseconds:0} ms.");
        Assert.Equal(0, allocated);
        Assert.All(machines, (_, row) => Assert.Equal(day[row], parts[row]));
        Assert.Contains(Enumerable.Range(0, machines.Length), row => machines[row].Ground.Total > 0 && day.IsWorking(row));
    }

    private static Machine[] PlateWorks(uint coal, uint iron = 16, int first = 0) =>
    [
        Machine("generator", Units(Material.Coal, coal)),
        Machine("miner") with { Ground = Units(Material.Iron, iron) },
        Machine("conveyor") with { From = first + Miner, To = first + Smelter },
        Machine("smelter", recipe: "roll an iron plate"),
        Machine("conveyor") with { From = first + Smelter, To = first + Storage },
        Machine("storage"),
        Machine("battery"),
    ];

    internal static Machine Machine(string name, Inventory contents = default, string? recipe = null)
    {
        var number = Content.Recipes.SingleOrDefault(one => one.Name == recipe)?.Number ?? 0;
        return new Machine(Content.Structures.Single(kind => kind.Name == name), new MachineState((ushort)number, 0, contents), Grid: 0);
    }

    internal static Inventory Units(Material material, uint units)
    {
        var inventory = new Inventory();
        inventory[(int)material] = units;
        return inventory;
    }
}
