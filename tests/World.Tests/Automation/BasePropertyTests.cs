using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.World.Tests.Automation;

public class BasePropertyTests
{
    private const int Ticks = 500;

    private static readonly GameContent Content = GameContent.Standard;

    /// <summary>One base is written down and read after each tick, so that nothing but its states leads it on. The other one jumps.</summary>
    [Fact]
    public void Catching_up_gives_the_same_bits_as_each_tick_on_its_own() => Gen.Int.Sample(
        seed =>
        {
            var random = new Random(seed);
            var machines = RandomBase.Of(random);
            var asleep = new Base(Content, machines);
            for (var tick = 0; tick < Ticks;)
            {
                var ticks = random.Next(1, 200);
                asleep.Advance((uint)ticks);
                for (var end = tick + ticks; tick < end; tick++)
                {
                    var watched = new Base(Content, machines);
                    watched.Advance(1);
                    machines = Kept(machines, watched);
                }

                for (var i = 0; i < machines.Length; i++)
                    Assert.True(machines[i].State == asleep[i], $"seed {seed}, tick {tick}, machine {i}: {machines[i].Kind.Name}");

                // Somebody comes by.
                var (row, item, units) = (random.Next(machines.Length), new Item((byte)random.Next(Inventory.ItemCount)), (uint)random.Next(50));
                var visited = new Base(Content, machines);
                Assert.Equal(visited.Take(row, item, units), asleep.Take(row, item, units));
                Assert.Equal(visited.Put(row, Material.Coal, units), asleep.Put(row, Material.Coal, units));
                machines = Kept(machines, visited);
            }
        },
        iter: Soak.Or(25, 100));

    [Fact]
    public void Nothing_is_lost_or_made_of_nothing() => Gen.Int.Sample(
        seed =>
        {
            var machines = RandomBase.Of(new Random(seed));
            var works = new Base(Content, machines);
            var expected = Materials(machines.Select(machine => machine.State));

            works.Advance(20_000);

            expected.Add(works.Mined);
            var found = Materials(Enumerable.Range(0, machines.Length).Select(row => works[row]));
            found.Add(works.Burned);
            for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
                Assert.True(expected[i] == found[i], $"seed {seed}: {expected[i]} units of {(Material)i} became {found[i]}");
        },
        iter: 100);

    private static Machine[] Kept(Machine[] machines, Base works)
    {
        var buffer = new byte[MachineState.SizeMax];
        return [.. machines.Select((machine, row) =>
        {
            var writer = new WireWriter(buffer);
            works[row].Write(ref writer);
            var reader = new WireReader(buffer.AsSpan(0, writer.Length));
            var state = MachineState.Read(ref reader, Content);
            Assert.True(reader.Complete);
            return machine with { State = state };
        })];
    }

    private static MaterialAmounts Materials(IEnumerable<MachineState> states)
    {
        var sum = new MaterialAmounts();
        foreach (var state in states)
            Content.AddMaterials(ref sum, state.Contents);
        return sum;
    }
}
