using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Every teleport of the game ends within seconds, and one to a spawn point on open ground.</summary>
public sealed class ArrivalTests
{
    private const int Second = Survival.Second;

    private static readonly WorldPosition SouthPole = WorldPosition.FromMetres(5, -GameRig.Planet.RadiusMetres, 5);
    private static readonly WorldPosition Start = GameRig.Beside(300, 300);

    private static readonly GameDefinition Game = new(new InlineGame(game =>
    {
        game.Players.With<Journeys>();
        game.OnAction<GoHome>((c, _) => c.Respawn());
        game.OnAction<GoSouth>((c, _) => c.Teleport(SouthPole));
        game.OnTeleported((c, arrival) => c.Get<Journeys>() = new(c.Get<Journeys>().Count + 1, arrival.Cause, arrival.IsAtDestination));
    }));

    [Theory]
    [InlineData(0, 135)]
    [InlineData(7, 12)]
    public void Nobody_begins_or_respawns_in_a_shaft_or_within_a_moat(int radius, int depth)
    {
        var rig = new GameRig(Game);
        var spawn = GameRig.Planet.SpawnPlace(new PlayerId(1));
        for (var angle = 0.0; angle < Math.Tau; angle += 1.5 / radius)
        {
            var top = spawn.Offset((long)(1024 * radius * Math.Cos(angle)), 0, (long)(1024 * radius * Math.Sin(angle)));
            for (var down = -2; down <= depth; down++)
            {
                var gained = new MaterialAmounts();
                Assert.True(TerrainBrush.TrySphere(Vertical.Above(top, -down), 2048, out var ball));
                TerrainEdits.Dig(rig.Owner.Terrain.Field, ball, byte.MaxValue, ref gained);
            }
        }

        var player = rig.JoinAsNew();
        AssertOutside();
        player.Perform(new GoHome());
        AssertOutside();
        Assert.Equal(new Journeys(1, TeleportCause.Respawn, true), player.Own<Journeys>());

        void AssertOutside()
        {
            rig.Run(2 * Second);
            Assert.InRange(player.Place.DistanceMetres(spawn), radius + 2, 30);
            Assert.InRange(player.Place.DistanceMetres(GameRig.Planet.Surface(player.Place)), 0, 0.5);
        }
    }

    [Fact]
    public void A_player_whose_spawn_point_cannot_be_reached_is_put_on_the_nearest_land()
    {
        var seabed = Enumerable.Range(10, 400).Select(i => GameRig.Beside(20 * i, 1000))
            .First(place => place.MetresFromCentre < GameRig.Planet.WaterMetres - 8 && place.X / 1024 % 2000 is > 100 and < 1900);
        var rig = new GameRig(Game, places: [seabed], options: new SimulationOptions { SpawnPoints = ["0,-9000,0"] });
        var player = rig.Join(seabed);

        player.Perform(new GoHome());
        rig.Run(11 * Second);

        Assert.Equal(new Journeys(1, TeleportCause.Respawn, false), player.Own<Journeys>());
        Assert.Equal(BodyFlags.OnGround, player.State.Body.Flags);
        Assert.Equal(ActionRefusal.None, player.Do(PlayerActionKind.Dig, size: 16).Refusal);
        Assert.Single(rig.Happenings.OfType<TeleportGivenUp>());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_teleport_to_a_place_that_cannot_be_reached_is_given_up(bool operatorWantsItToo)
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Start);
        if (operatorWantsItToo)
            rig.Teleports.Add(new TeleportOrder(player.Id, 1, SouthPole));

        player.Perform(new GoSouth());
        rig.Run(11 * Second);

        Assert.Equal(new Journeys(1, TeleportCause.Game, false), player.Own<Journeys>());
        Assert.InRange(player.Place.DistanceMetres(Start), 0, 0.5);
        Assert.Equal(ActionRefusal.None, player.Do(PlayerActionKind.Dig, size: 16).Refusal);
    }

    [Fact]
    public void An_operators_order_replaces_a_waiting_teleport_and_the_game_hears_of_each_cause()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Start);
        player.Perform(new GoSouth());

        rig.Teleports.Add(new TeleportOrder(player.Id, 1, GameRig.Beside(-300, 300)));
        rig.Run(2 * Second);
        Assert.Equal(new Journeys(1, TeleportCause.Operator, true), player.Own<Journeys>());

        rig.Teleports.Add(new TeleportOrder(player.Id, 2, Place: null) { IsByPlayer = true });
        rig.Run(12 * Second);
        Assert.Equal(new Journeys(2, TeleportCause.ReturnToSpawn, true), player.Own<Journeys>());
    }

    [Fact]
    public void An_order_that_only_the_players_record_knows_to_be_finished_is_not_repeated()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Start);
        var order = new TeleportOrder(player.Id, 7, GameRig.Beside(310, 300));
        rig.Teleports.Add(order);
        rig.RunUntil(() => rig.Teleports.Count == 0);
        player.Leave();
        player = rig.Rejoin(player);
        rig.Run(65 * Second);

        rig.Teleports.Add(order);
        rig.RunUntil(() => rig.Teleports.Count == 0);

        Assert.Equal(1, player.Own<Journeys>().Count);
    }

    [Component(1, Seen.BySelf)]
    private record struct Journeys(int Count, TeleportCause Cause, bool IsAtDestination);

    [Action(1)]
    private record struct GoHome;

    [Action(2)]
    private record struct GoSouth;
}
