using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.World.Tests.Structures;

/// <summary>Players and lumps run into what has been built, stand on it, and go into what is hollow. All on level ground, where +y is up.</summary>
public class SolidStructuresTests
{
    private const int Second = ProtocolLimits.TickRate;
    private const ushort North = 0;
    private const ushort East = 16384;

    private static readonly StructureKind Storage = GameContent.Standard.Structures.Single(kind => kind.Name == "storage");
    private static readonly StructureKind Habitat = GameContent.Standard.Structures.Single(kind => kind.Name == "habitat");

    private readonly Scenery _scenery = new((x, y, z) => -y);
    private readonly SolidStructures _structures = new();

    [Fact]
    public void Who_runs_into_a_storage_stops_before_it_and_slides_along_it_when_askew()
    {
        Build(1, Storage, 4, 0);
        var player = At(0, 0);

        Go(player, 3 * Second, East);
        Assert.Equal(4 - 0.6 - PlayerSize.RadiusMetres, _scenery.Of(player).X, 1);
        Assert.True(player.OnGround);

        Go(player, Second, East / 2);
        Assert.True(_scenery.Of(player).Z > 1);
        Assert.False(IsInside(player));
    }

    [Fact]
    public void Who_jumps_onto_a_storage_stands_there_without_moving_by_a_bit_until_it_is_gone()
    {
        Build(1, Storage, 2, 0);
        var player = At(0.4, 0);

        // Against it first, then up and over its edge.
        Go(player, Second, East);
        Go(player, 30, East, PlayerButtons.Jump);
        Go(player, 12, East);
        Go(player, Second, default, stands: true);
        var before = player.Body;
        Go(player, Second, default, stands: true);
        Assert.Equal(before with { Fuel = player.Body.Fuel }, player.Body);
        Assert.Equal(0.8, _scenery.Of(player).Y, 2);

        Assert.True(_structures.Remove(new BodyId(1)));
        Go(player, Second, default, stands: true);
        Assert.Equal(0, _scenery.Of(player).Y, 2);
    }

    [Fact]
    public void A_habitat_is_entered_by_its_door_and_nowhere_else()
    {
        Build(1, Habitat, 0, 6);

        // Its back looks north, so its door looks to who comes from the south.
        var player = At(0, 0);
        Go(player, 4 * Second, North);
        Assert.InRange(_scenery.Of(player).Z, 7.2, 7.5);
        Go(player, 4 * Second, East);
        Assert.InRange(_scenery.Of(player).X, 1.2, 1.5);

        player = At(1.5, 0);
        Go(player, 3 * Second, North);
        Assert.InRange(_scenery.Of(player).Z, 3.5, 3.7);
        player = At(-6, 6);
        Go(player, 4 * Second, East);
        Assert.InRange(_scenery.Of(player).X, -2.5, -2.3);

        // From above one comes onto its roof.
        player = new Walker(_scenery.Field, Place(0, 12, 6));
        Go(player, 3 * Second, default, stands: true);
        Assert.Equal(3, _scenery.Of(player).Y, 2);
    }

    [Fact]
    public void Whoever_runs_jumps_and_flies_about_a_crowded_base_is_never_in_a_wall()
    {
        for (var i = 0; i < 12; i++)
            Build((ulong)i + 1, GameContent.Standard.Structures[i % GameContent.Standard.Structures.Count], i % 4 * 4 - 6, i / 4 * 4 - 4, (ushort)(i * 5000));

        var leg = Gen.Select(Gen.Int[0, 65535], Gen.Int[0, 15], Gen.Int[10, 90]);
        leg.Array[20].Sample(
            legs =>
            {
                var player = At(-8, -7);
                foreach (var (yaw, buttons, ticks) in legs)
                {
                    for (var tick = 0; tick < ticks; tick++)
                    {
                        Go(player, 1, (ushort)yaw, (PlayerButtons)buttons);
                        if (IsInside(player))
                            return false;
                    }
                }

                return true;
            },
            iter: Soak.Or(50, 200));
    }

    [Fact]
    public void A_lump_lies_on_a_storage_and_a_thrown_one_does_not_pass_through_a_wall()
    {
        var (field, world, structures) = (BodyGround.Flat(), new BodyWorld(BodyGround.Region), new SolidStructures());
        Stand(structures, 1, Storage, WorldPosition.FromMetres(0, BodyGround.SurfaceMetres, 0));
        Stand(structures, 2, Habitat, WorldPosition.FromMetres(10, BodyGround.SurfaceMetres, 0));
        world.Add(BodyGround.At(1, BodyShape.Box(0.2f, 0.2f, 0.2f), 0.1, 3002, 0.1));
        world.Add(BodyGround.At(2, BodyShape.Box(0.1f, 0.1f, 0.1f), 3, 3001.5, 0) with { Velocity = new(50, 0, 0) });

        for (var tick = 0; tick < 300; tick++)
            world.Step(field, [], structures);

        Assert.Equal(0, world.AwakeCount);
        Assert.Equal(3001.0, world.Get(1).Y, 1);
        Assert.InRange(world.Get(2).X, 0, 8);
    }

    [Fact]
    public void What_stands_there_already_is_no_change_and_what_is_gone_is_in_nobodys_way()
    {
        Build(1, Storage, 2, 0);
        Assert.False(Build(1, Storage, 2, 0));
        Build(2, Habitat, 2, 10);
        Assert.Equal(2, _structures.Count);

        Assert.True(_structures.KeepOnly(id => id.Value == 2));
        Assert.False(_structures.KeepOnly(id => id.Value == 2));
        Assert.False(_structures.Remove(new BodyId(1)));
        var player = At(0, 0);
        Go(player, 2 * Second, East);
        Assert.True(_scenery.Of(player).X > 5);
    }

    [Fact]
    public void One_that_is_nowhere_does_no_harm()
    {
        var far = new WorldPosition(long.MaxValue, long.MinValue, 0);
        Assert.True(_structures.Stand(new BodyId(1), Storage, far, Rotation.None));
        Assert.True(_structures.Stand(new BodyId(2), Storage, default, default));
        Assert.Equal(2, _structures.Count);
        Assert.True(_structures.Remove(new BodyId(1)) && _structures.Remove(new BodyId(2)));
    }

    private static bool Stand(SolidStructures structures, ulong id, StructureKind kind, WorldPosition foot, ushort yaw = 0)
    {
        var body = BuildRules.Standing(kind, new BodyId(id), foot, yaw);
        return structures.Stand(body.Id, kind, body.Place, new Rotation(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W));
    }

    private bool Build(ulong id, StructureKind kind, double x, double z, ushort yaw = 0) => Stand(_structures, id, kind, Place(x, 0, z), yaw);

    private WorldPosition Place(double x, double y, double z)
    {
        var place = _scenery.FromCentre(x, y, z);
        return WorldPosition.FromMetres(place.X, place.Y, place.Z);
    }

    private Walker At(double x, double z)
    {
        var player = _scenery.Walker(x, 0.1, z);
        Go(player, Second, default, stands: true);
        return player;
    }

    private void Go(Walker player, int ticks, ushort yaw, PlayerButtons buttons = PlayerButtons.None, bool stands = false)
    {
        var input = stands ? default : new PlayerInput(0, 127, yaw, 0, buttons);
        for (var tick = 0; tick < ticks; tick++)
            PlayerStep.Apply(ref player.Body, ref player.Inventory, ref player.Progress, input, player.Field, player.Region.Origin, _structures);
    }

    /// <summary>Whether the middle of the body, where its bones are, is in what is solid.</summary>
    private bool IsInside(Walker player)
    {
        var feet = player.FromCentre;
        for (var height = 0.3; height <= 1.5; height += 0.1)
        {
            foreach (var box in _structures.Near(feet))
            {
                var own = box.Axes.In(FloatVector.From(feet + new World.Space.DoubleVector(0, height, 0) - box.Centre));
                if (Math.Abs(own.X) < box.Shape.HalfX && Math.Abs(own.Y) < box.Shape.HalfY && Math.Abs(own.Z) < box.Shape.HalfZ)
                    return true;
            }
        }

        return false;
    }
}
