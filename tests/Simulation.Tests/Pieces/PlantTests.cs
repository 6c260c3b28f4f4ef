using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

public sealed class PlantTests
{
    [Fact]
    public void A_plant_costs_nothing_until_one_player_harvests_it_and_grows_back_when_there_is_room()
    {
        var plot = new Plot();
        var plant = plot.PlantNear(0, 0);
        var (first, second) = (plot.Rig.Join(Plot.Beside(plant, 2)), plot.Rig.Join(Plot.Beside(plant, -2)));
        Assert.Empty(plot.Rig.Owner.Terrain.Chunks);

        Assert.Equal(ActionRefusal.None, first.Do(PlayerActionKind.Harvest, plant.Id).Refusal);
        Assert.Equal(ActionRefusal.Gone, second.Do(PlayerActionKind.Harvest, plant.Id).Refusal);
        Assert.Equal((24u, 0u), (first["wood"], second["wood"]));

        second.Put(plant.Foot);
        plot.Rig.Later = TimeSpan.FromSeconds(plant.Kind.RegrowsSeconds);
        plot.Rig.Run(3 * ProtocolLimits.TickRate);
        Assert.Null(plot.Scenery.FindPlant(plant.Id));

        second.Put(Plot.Beside(plant, -2));
        plot.Rig.RunUntil(() => plot.Scenery.FindPlant(plant.Id) is not null);
        Assert.Empty(plot.Rig.Owner.Terrain.Chunks);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_plant_stops_only_a_player_who_is_shown_it(bool showsGame)
    {
        var plot = new Plot();
        var plant = plot.PlantNear(0, 0);
        var player = plot.Rig.Join(Plot.Beside(plant, 0, -2), showsGame);
        player.Input = new PlayerInput(0, sbyte.MaxValue, 0, 0, PlayerButtons.None);

        var nearest = double.MaxValue;
        for (var tick = 0; tick < 2 * ProtocolLimits.TickRate; tick++)
        {
            plot.Rig.Run(1);
            nearest = Math.Min(nearest, player.State.Place.DistanceMetres(plant.Foot));
        }

        Assert.True(showsGame ? nearest is > 0.5 and < 1 : nearest < 0.2, $"The player came within {nearest} m.");
    }

    [Fact]
    public void A_plant_blocks_building_and_goes_with_the_ground_that_is_dug_out()
    {
        var plot = new Plot();
        var plant = plot.PlantNear(30, 30);
        var player = plot.Rig.Join(Plot.Beside(plant, 4), items: [("wood", 20), ("soil", 1024)]);

        Assert.Equal(ActionRefusal.Blocked, plot.Build(player, "storage", Plot.Beside(plant, 0.5f)).Refusal);
        Assert.Equal(ActionRefusal.Blocked, player.Do(PlayerActionKind.PlacePiece, 0, Plot.Beside(plant, 1).Offset(0, 400, 0), 1).Refusal);
        Assert.Equal(ActionRefusal.OutOfReach, player.Do(PlayerActionKind.Harvest, plot.PlantNear(-60, -60).Id).Refusal);
        Assert.Equal(ActionRefusal.None, player.Do(PlayerActionKind.Dig, place: plant.Foot, size: 28).Refusal);
        Assert.Equal(ActionRefusal.Gone, player.Do(PlayerActionKind.Harvest, plant.Id).Refusal);

        // A fill of the pit must not bring it back inside what has been built over that.
        Assert.Equal(ActionRefusal.None, player.Do(PlayerActionKind.PlacePiece, 0, Plot.Beside(plant, 1).Offset(0, 400, 0), 1).Refusal);
        Assert.True(plot.Scenery.Field.SceneryOf(plant.Chunk)!.IsHarvested(plant.Id));
    }

    [Fact]
    public void A_world_that_gets_its_plants_later_has_none_in_its_buildings()
    {
        var plant = new Plot().PlantNear(0, 0);
        var plot = new Plot(stored: game => [GameRig.Built(game, "habitat", 5, plant.Foot, owner: 9)]);
        var player = plot.Rig.Join(Plot.Beside(plant, 5));
        Assert.Equal(ActionRefusal.Gone, player.Do(PlayerActionKind.Harvest, plant.Id).Refusal);

        var other = plot.PlantNear(60, 60);
        plot.Rig.Run(ProtocolLimits.TickRate / 3);
        Assert.Null(plot.Scenery.FindPlant(plant.Id));

        plot.Rig.Later = TimeSpan.FromDays(1);
        plot.Rig.Run(3 * ProtocolLimits.TickRate);
        Assert.Null(plot.Scenery.FindPlant(plant.Id));
        Assert.NotNull(plot.Scenery.FindPlant(other.Id));
    }
}
