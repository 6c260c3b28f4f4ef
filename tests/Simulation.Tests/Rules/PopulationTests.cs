using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Each cell is populated once, whoever visits it and however often.</summary>
[Trait("Tier", "2")]
public sealed class PopulationTests
{
    private const int Second = ProtocolLimits.TickRate;

    private static readonly WorldPosition Meadow = GameRig.Beside(10, 10);
    private static readonly GameDefinition Game = Define(_ => { });

    [Theory]
    [InlineData(Planet.RadiusMetresMin)]
    [InlineData(9000)]
    [InlineData(Planet.RadiusMetresMax)]
    public void Cells_cover_the_planet_once_and_have_about_the_same_size(int radius)
    {
        var random = new Random(radius);
        for (var i = 0; i < 3000; i++)
        {
            // Every third place is on an edge of the cube.
            var x = random.NextDouble() - 0.5;
            var y = i % 3 == 0 ? -x : random.NextDouble() - 0.5;
            var place = new DoubleVector(x, y, random.NextDouble() - 0.5).NormalizedOr(default) * radius;
            var id = CellId.At(place, radius);

            Assert.Equal(id, CellId.At(id.Direction(0.01, 0.99) * radius, radius));
            Assert.InRange((id.Direction(0.5, 0.5) * radius - place).Length, 0, 62);
            Assert.InRange((id.Direction(0, 0.5) - id.Direction(1, 0.5)).Length * radius, 40, 80);
        }
    }

    // Worlds store which cells they have populated.
    [Fact]
    public void Cells_and_their_random_numbers_never_change()
    {
        var rig = Visit(Game);

        var first = rig.All<Stone>().MinBy(stone => stone.Place.DistanceMetres(Meadow));
        Assert.Equal(new CellId(205, 5, 168, 29), CellId.At(new DoubleVector(4000, -4500, -7000), 9000));
        Assert.Equal((0, 28237, 6), (first.Place.X, first.Place.Z, first.Value.Luck));
    }

    [Fact]
    public void A_cell_gets_the_same_things_once_also_on_a_border_after_a_restart_and_from_another_side()
    {
        var rig = Visit(Game);
        var stones = rig.All<Stone>().ToHashSet();
        Assert.InRange(stones.Count, 16, 49);

        var again = Visit(Game, rig.Entities);
        again.Join(GameRig.Beside(-3, -3));
        again.Run(2 * Second);
        var other = new GameRig(Game, populates: true);
        other.Join(GameRig.Beside(-3, -3));
        other.Run(2 * Second);

        Assert.Equal(stones.Union(other.All<Stone>()).ToHashSet(), again.All<Stone>().ToHashSet());
        Assert.Equal(again.All<Stone>().Count(), again.All<Stone>().Distinct().Count());
    }

    [Fact]
    public void A_rule_that_is_added_later_runs_for_visited_cells_but_not_where_players_have_built()
    {
        var later = Define(game => game.OnFirstVisit(2, (c, cell) => c.Spawn("flower", cell.Centre)));
        var before = Visit(Game);
        var cells = before.All<Stone>().Count();

        var rig = Visit(later, [.. before.Entities, GameRig.Built(Game, "habitat", 7, GameRig.Beside(-6, 8), owner: 9)]);

        Assert.Equal((cells, cells - 1), (rig.All<Stone>().Count(), rig.All<Flower>().Count()));
        Assert.All(rig.All<Flower>(), flower => Assert.True(flower.Place.DistanceMetres(Meadow) > 30));
    }

    [Fact]
    public void The_ground_has_its_height_material_and_edits()
    {
        var spot = GameRig.Beside(10, 13);
        var found = new List<Ground?>();
        var rig = new GameRig(
            Define(game => game.OnAction<Survey>((c, _) => found.AddRange(c.GroundAt(spot), c.GroundAt(GameRig.Beside(99, 9))))));
        var player = rig.Join(Meadow);

        player.Perform(new Survey());
        player.Do(PlayerActionKind.Dig, place: spot, size: 24);
        player.Perform(new Survey());

        var (natural, dug) = (found[0]!.Value, found[2]!.Value);
        Assert.Equal(spot.MetresFromCentre - GameRig.Planet.WaterMetres, natural.HeightMetres, 0.05);
        Assert.Equal((Material.Soil, 0, null), (natural.Material, natural.WaterDepthMetres, found[1]));
        Assert.InRange(natural.HeightMetres - dug.HeightMetres, 0.5, 2);
    }

    [Fact]
    public void The_ground_is_the_top_of_what_has_been_filled_in_above_it()
    {
        var spot = GameRig.Beside(10, 13);
        var found = default(Ground?);
        var rig = new GameRig(Define(game =>
        {
            game.OnAction<Heap>((c, _) => c.Fill(Vertical.Above(spot, 5), 1, Material.Stone, default));
            game.OnAction<Survey>((c, _) => found = c.GroundAt(spot));
        }));
        var player = rig.Join(Meadow);

        player.Perform(new Heap());
        rig.Run(Second);
        player.Perform(new Survey());

        Assert.Equal(6, found!.Value.Place.MetresFromCentre - spot.MetresFromCentre, 0.2);
        Assert.Equal(Material.Stone, found.Value.Material);
    }

    [Theory]
    [InlineData(10, 100)]
    [InlineData(10, 300)]
    [InlineData(90, 300)]
    public void A_player_high_above_keeps_no_cell_from_one_on_the_ground(double x, double metres)
    {
        var rig = new GameRig(Game, populates: true);
        var above = Vertical.Above(GameRig.Beside(x, 10), metres);
        var flyer = rig.Join(above);
        rig.Join(Meadow);

        for (var tick = 0; tick < 3 * Second; tick++)
        {
            flyer.Put(above);
            rig.Run(1);
        }

        Assert.Empty(Visit(Game).All<Stone>().Except(rig.All<Stone>()));
    }

    [Fact]
    public void A_rule_that_fails_is_tried_again_later_and_holds_up_no_other()
    {
        var readyAt = GameRig.Start.AddSeconds(30).ToUnixTimeMilliseconds();
        var rig = Visit(Define(game => game.OnFirstVisit(2, (c, cell) => c.Spawn(c.Now < readyAt ? "unknown" : "flower", cell.Centre))));
        var cells = rig.All<Stone>().Count();

        rig.Run(40 * Second);
        Assert.Equal((cells, 0), (rig.Failures.Count(), rig.All<Flower>().Count()));

        rig.Run(21 * Second);
        Assert.Equal(cells, rig.All<Flower>().Count());
    }

    [Fact]
    public void Population_leaves_half_of_a_region_free_and_says_so()
    {
        var crowd = Enumerable.Range(1, RegionEntities.CountMax / 2 - 1).Select(
            id => GameRig.Entity(Game, "flower", (ulong)id, GameRig.Beside(900, 900)));

        var rig = Visit(Game, crowd);

        Assert.Equal(RegionEntities.CountMax / 2, rig.Players[0].State.Region.Entities.RoomForEntities);
        Assert.Contains("only 512 places of that kind left", rig.Failures.Distinct().Single(), StringComparison.Ordinal);
    }

    [Fact]
    public void Population_waits_for_the_structures_of_a_neighbour()
    {
        var rig = new GameRig(Game, populates: true);
        rig.Join(GameRig.Beside(1950, 500));

        rig.Run(3 * Second);

        Assert.NotEmpty(rig.All<Stone>());
        Assert.All(rig.All<Stone>(), stone => Assert.True(stone.Place.RelativeTo(default).X < 1980));
    }

    [Fact]
    public void A_newcomer_to_the_survival_game_finds_an_outcrop_that_grows_back()
    {
        var rig = new GameRig(GameDefinition.Of<Samples.Survival>(), populates: true);
        var player = rig.JoinAsNew();
        rig.Run(2 * Second);
        var outcrop = player.Bodies.MinBy(body => body.Place.DistanceMetres(player.Place));
        Assert.InRange(outcrop.Place.DistanceMetres(player.Place), 0, 60);
        var place = outcrop.Place.RelativeTo(default);
        player = rig.Join(GameRig.Beside(place.X, place.Z + 1.5));

        Assert.Equal(ActionRefusal.None, player.Perform(new Samples.Quarry(), outcrop.Id));
        Assert.Equal(ActionRefusal.Nothing, player.Perform(new Samples.Quarry(), outcrop.Id));
        rig.RunUntil(() => player["iron"] + player["copper"] + player["coal"] == Samples.Outcrops.Units);
        rig.Later = TimeSpan.FromMilliseconds(Samples.Outcrops.RegrowsMilliseconds);
        rig.Run(Second);

        Assert.Equal(ActionRefusal.None, player.Perform(new Samples.Quarry(), outcrop.Id));
    }

    private static GameRig Visit(GameDefinition game, IEnumerable<EntityRecord>? stored = null)
    {
        // Each rig counts the same ids, unlike the next epoch of a real region.
        var renamed = stored?.Select(one => one.HasBody ? one with { Body = one.Body with { Id = new(one.Body.Id.Value + 1) } } : one);
        var rig = new GameRig(game, renamed, populates: true);
        rig.Join(Meadow);
        rig.Run(3 * Second);
        return rig;
    }

    private static GameDefinition Define(Action<GameBuilder> define) => new(new InlineGame(game =>
    {
        game.Static(1, "stone", BodyShape.Sphere(1)).With<Stone>();
        game.Static(2, "flower", BodyShape.Sphere(1)).With<Flower>();
        game.OnFirstVisit(1, (c, cell) => c.Spawn("stone", cell.At(c.Random(100) / 100.0, 0.5), new Stone(c.Random(1000))));
        define(game);
    }));

    [Component(1, Seen.Nearby)]
    private record struct Stone(int Luck);

    [Component(2, Seen.Nearby)]
    private record struct Flower;

    [Action(1)]
    private record struct Survey;

    [Action(2)]
    private record struct Heap;
}
