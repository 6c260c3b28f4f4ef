using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Structures;

public class RunningBaseTests
{
    private const long Begun = 17_000_000_000;
    private const uint CycleTicks = 50;
    private static readonly BodyId Conveyor = new(3);
    private static readonly WorldPosition Foot = WorldPosition.FromMetres(50, 8000, 50);

    [Theory]
    [InlineData(0, 7)]
    [InlineData(5, 12)]
    [InlineData(Base.SleepTicksMax - 1, 6)]
    [InlineData(Base.SleepTicksMax, 7)]
    [InlineData(Base.SleepTicksMax + 1, 7)]
    [InlineData(400 * (long)Base.SleepTicksMax + 3, 7)]
    public void It_catches_up_with_a_day_at_most(long ticks, uint progress)
    {
        var one = Part();

        var looks = 1;
        while (!TryCatchUp(one, Begun + ticks))
            looks++;
        one.Keep();

        Assert.InRange(looks, 1, 1 + (int)(Base.SleepTicksMax / CycleTicks / RunningBase.JumpsMax * 2));
        Assert.True(one.Region.Entities.TryGet(Conveyor, out var kept));
        Assert.Equal((progress, Begun + ticks), (kept.Structure!.State.Progress, kept.Structure.StateAt));
    }

    [Fact]
    public void Bases_that_wake_at_once_share_what_a_tick_has_for_them()
    {
        var (one, other) = (Part(), Part());
        one.Wake(Begun, tick: 0);
        other.Wake(Begun, tick: 0);
        var jumps = RunningBase.JumpsMax;

        Assert.False(one.TryAdvance(Begun + Base.SleepTicksMax, ref jumps));
        Assert.InRange(jumps, -100, 0);
        var left = jumps;
        Assert.False(other.TryAdvance(Begun + Base.SleepTicksMax, ref jumps));
        Assert.Equal(left, jumps);
    }

    [Fact]
    public void A_clock_that_is_behind_stops_it_and_undoes_nothing()
    {
        var one = Part();

        Assert.True(TryCatchUp(one, Begun - 1000));
        one.Keep();

        Assert.True(one.Region.Entities.TryGet(Conveyor, out var kept));
        Assert.Equal((7u, Begun), (kept.Structure!.State.Progress, kept.Structure.StateAt));
    }

    private static bool TryCatchUp(RunningBase part, long now)
    {
        var jumps = RunningBase.JumpsMax;
        part.Wake(now, tick: 0);
        return part.TryAdvance(now, ref jumps);
    }

    /// <summary>Two conveyors carry the same iron to and fro between two storages, for ever.</summary>
    private static RunningBase Part()
    {
        var region = Regions.OwnedRegionTests.Of(new RegionView(
            RegionId.At(Foot), 1, "game-server-0", Guid.NewGuid(), null, default, IsReplicaSynced: false, Open: true, Moving: false));
        Build(1, "storage", 2.9, 0, new MachineState(0, 0, Units(Material.Iron, 1000)));
        Build(2, "storage", -2.9, 0, new MachineState(0, 0, Units(Material.Iron, 1000)));
        Build(3, "conveyor", 0, 0, new MachineState(0, 7, default));
        Build(4, "conveyor", 0, 32768, new MachineState(0, 7, default));
        EntityRecord[] all = [.. Enumerable.Range(0, 4).Select(row => region.Entities[row])];
        var members = BaseLayout.Connect(all.Select(lump => (lump.KindIn(GameContent.Standard)!, lump.Body, lump.Owner)), (_, _) => false).Single();
        return new RunningBase(GameContent.Standard, region, members, all, [true, true, true, true]);

        void Build(ulong id, string name, double ahead, ushort yaw, MachineState state)
        {
            var kind = GameContent.Standard.Structures.Single(kind => kind.Name == name);
            var body = BuildRules.Standing(kind, new BodyId(id), Foot, yaw);
            var way = System.Numerics.Vector3.Transform(
                System.Numerics.Vector3.UnitZ, new System.Numerics.Quaternion(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W));
            body = body with { X = body.X + way.X * ahead, Y = body.Y + way.Y * ahead, Z = body.Z + way.Z * ahead };
            var times = kind.Machine is null ? 0 : Begun;
            Assert.Equal(BodyRefusal.None, region.Entities.Add(new EntityRecord(body, kind.Item, 1, new Structure(new PlayerId(1), state, times, times))));
        }
    }

    private static Inventory Units(Item item, uint units)
    {
        var inventory = new Inventory();
        inventory[item.Number] = units;
        return inventory;
    }
}
