using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Paths;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

/// <summary>The survival game's building set, without a server. Places are metres along the axes of the plot's grid.</summary>
public sealed class PieceMovementTests
{
    private readonly VoxelField _field = new(Plot.Define(null).CreatePlanet(7, GameRig.Planet.RadiusMetres));
    private readonly SolidStructures _solids = new();
    private PlayerBody _body;

    public PieceMovementTests() => _solids.Scenery = new Scenery(_field, Plot.Content, planted: 0);

    private FloatVector Feet => Plot.Grid.In(DoubleVector.From(Plot.Grid.Origin) + DoubleVector.From(_body.Position));

    [Theory]
    [InlineData(30, PlayerButtons.None)]
    [InlineData(127, PlayerButtons.None)]
    [InlineData(127, PlayerButtons.Run)]
    public void A_player_steps_onto_a_foundation_and_walks_up_and_down_the_stairs_without_leaving_the_ground(sbyte speed, PlayerButtons buttons)
    {
        BuildStairs();
        Put(0, -0.4f, -8);

        Walk(yaw: 0, until: () => Feet.Z > 4);
        Assert.InRange(Feet.Y, 2.99, 3.01);
        Walk(yaw: 32768, until: () => Feet.Z < -4);
        Assert.InRange(Feet.Y, -0.01, 0.01);

        void Walk(ushort yaw, Func<bool> until)
        {
            for (var tick = 0; !until(); tick++)
            {
                Step(new PlayerInput(0, speed, yaw, 0, buttons));
                Assert.True(tick < 2000 && _body.Flags == BodyFlags.OnGround, $"{_body.Flags} at {Feet.ToNumerics()} in tick {tick}");
            }
        }
    }

    [Fact]
    public void A_player_rests_on_the_stairs()
    {
        BuildStairs();
        Put(0, 1.8f, 0);
        var place = _body.Position;

        for (var tick = 0; tick < 200; tick++)
            Step(default);

        Assert.Equal((place, BodyFlags.OnGround), (_body.Position, _body.Flags));
    }

    [Fact]
    public void A_path_leads_through_a_doorway_and_up_the_stairs_but_not_through_a_wall()
    {
        BuildStairs();
        Add(Plot.PieceAt("doorway", 0, 0, -1));
        var footing = new Footing(_field, _solids);

        Assert.True(footing.CanWalk(Plot.Grid.Out(new(0, -0.4f, -8)), Plot.Grid.Out(new(0, 3, 4))));
        Assert.False(footing.CanWalk(Plot.Grid.Out(new(1.4f, -0.4f, -8)), Plot.Grid.Out(new(1.4f, 0, -4))));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void No_running_jumping_flying_or_push_gets_a_player_out_of_a_closed_room(int seed)
    {
        Add(
            Plot.PieceAt("foundation", 0, 0, 0), Plot.PieceAt("wall", 0, 0, 0), Plot.PieceAt("window", 0, 0, 1), Plot.PieceAt("wall", 0, 0, 0, 1),
            Plot.PieceAt("window", 1, 0, 0, 1), Plot.PieceAt("roof", 0, 1, 0), Plot.PieceAt("stairs", 0, 0, 0, seed));
        Put(1.4f, 0, -1.4f);
        var (random, input) = (new Random(seed), default(PlayerInput));
        for (var tick = 0; tick < 60_000; tick++)
        {
            if (tick % 40 == 0)
                input = new PlayerInput(0, 127, (ushort)random.Next(65536), 0, (PlayerButtons)random.Next(8) | PlayerButtons.Run);
            if (tick % 500 == 0)
                BodyMovement.Push(ref _body, new(random.Next(-59, 59), random.Next(-59, 59), random.Next(-59, 59)), Plot.Grid.Origin);
            Step(input);

            Assert.True(Feet is { X: > -2 and < 2, Y: > -0.05f and < 1.1f, Z: > -2 and < 2 }, $"{Feet.ToNumerics()} in tick {tick}");
        }
    }

    private void BuildStairs() => Add(
        Plot.PieceAt("foundation", 0, 0, -1), Plot.PieceAt("foundation", 0, 0, 0), Plot.PieceAt("stairs", 0, 0, 0), Plot.PieceAt("floor", 0, 1, 1));

    private void Add(params Piece[] pieces)
    {
        foreach (var piece in pieces)
            new TerrainChanges().Apply(_field, piece.Chunk, new ChunkScenery([piece], []));
    }

    private void Put(float x, float y, float z)
    {
        _body = new PlayerBody(Plot.Grid.Out(new FloatVector(x, y, z)).ToWorld().RelativeTo(Plot.Grid.Origin), default, BodyFlags.None, 0);
        for (var tick = 0; tick < 90; tick++)
            Step(default);
    }

    private void Step(in PlayerInput input) => BodyMovement.Move(ref _body, input, _field, _solids, Plot.Grid.Origin);
}
