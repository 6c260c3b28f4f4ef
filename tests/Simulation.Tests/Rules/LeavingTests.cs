using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Neither leaving nor silence saves a player, and no pause of the mesh harms one.</summary>
public sealed class LeavingTests
{
    private const int Second = Survival.Second;

    private static readonly GameDefinition Game = GameDefinition.Of<Survival>();
    private static readonly WorldPosition Wilds = GameRig.Beside(60, 220);
    private static readonly WorldPosition Meadow = GameRig.Beside(60, 60);

    [Fact]
    public void A_fall_goes_on_after_a_logout()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Vertical.Above(Meadow, 40));
        rig.RunUntil(() => player.Place.DistanceMetres(Meadow) < 5);

        player.Leave();

        Assert.Equal(new Deaths(1, Harm.Fall), rig.Rejoin(player).Own<Deaths>());
    }

    [Fact]
    public void Every_landing_counts_although_jump_is_held()
    {
        var rig = new GameRig(Game);
        for (var i = 0; i < 8; i++)
            rig.Join(Vertical.Above(Meadow, 40 + i * 0.3)).Input = default(PlayerInput) with { Buttons = PlayerButtons.Jump };

        rig.Run(4 * Second);

        Assert.All(rig.Players, player => Assert.Equal(new Deaths(1, Harm.Fall), player.Own<Deaths>()));
    }

    [Fact]
    public void A_falling_player_whom_an_operator_teleports_is_not_hurt()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Vertical.Above(Meadow, 300));
        rig.Run(3 * Second);

        rig.Teleports.Add(new TeleportOrder(player.Id, 1, Place: null));
        rig.Run(3 * Second);

        Assert.Equal((true, 0, 0), (IsAtSpawn(player), player.Own<Health>().Damage, player.Own<Deaths>().Count));
    }

    [Fact]
    public void A_client_that_sends_nothing_falls_once_it_can_have_predicted_no_further()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Vertical.Above(Meadow, 15));
        var before = player.State.Place;

        player.IsSilent = true;
        rig.Run(5 * Second);
        Assert.Equal(before, player.Place);
        rig.Run(3 * Second);

        Assert.InRange(player.Place.DistanceMetres(Meadow), 0, 0.5);
        player.IsSilent = false;
        rig.Run(10);
        Assert.InRange(player.Own<Health>().Left, 50, 65);
    }

    [Theory]
    [InlineData("logs out", 1)]
    [InlineData("disconnects", 1)]
    [InlineData("is kicked", 0)]
    [InlineData("loses its relay", 0)]
    [InlineData("waits for a lease", 0)]
    [InlineData("waits for acknowledgements", 0)]
    public void A_player_who_leaves_a_fight_dies_unless_the_mesh_or_an_operator_is_the_cause(string how, int deaths)
    {
        var (rig, player) = Fight();
        if (how == "logs out")
            player.Leave();
        if (how == "is kicked")
            rig.Owner.Kick(player.Id);
        rig.Saves = how != "waits for acknowledgements";
        rig.Run(rig.Saves ? 0 : ProtocolLimits.InputsOutstandingMax);

        player.IsSilent = true;
        rig.Owner.ClientPathChanged(player.Connection, ClientPath.Unknown with { IsRelaySilent = how == "loses its relay" });
        rig.OwnerHost.RenewsLeases = how != "waits for a lease";
        rig.Run(2 * Second);
        rig.OwnerHost.RenewsLeases = rig.Saves = true;
        rig.Run(deaths == 0 ? 25 * Second : 0);
        rig.Owner.ClientDisconnected(player.Connection);

        Assert.Equal(deaths, rig.Rejoin(player).Own<Deaths>().Count);
    }

    [Fact]
    public void The_game_hears_once_of_a_logout_at_any_moment_of_a_crossing_and_its_player_stays()
    {
        var game = new GameDefinition(new InlineGame(game => game.OnDisconnected(c =>
        {
            c.Log("left");
            c.Linger(TimeSpan.FromSeconds(5));
        })));
        for (var ticks = 0; ticks < 12; ticks++)
        {
            var rig = new GameRig(game);
            var player = rig.Join(GameRig.Beside(1, 30));
            player.Input = new PlayerInput(0, sbyte.MaxValue, 49152, 0, PlayerButtons.Run);
            rig.RunUntil(() => player.State.Crossing.Transfer is not null);
            rig.Run(ticks);

            player.Leave();
            rig.Run(3 * Second);

            var isInGame = rig.Owner.Players.Find(player.Id)?.IsInGame;
            Assert.Equal((ticks, 1, true), (ticks, rig.Lines.Count(), isInGame));
            rig.RunUntil(() => rig.Owner.Players.Count == 0, seconds: 5);
        }
    }

    [Fact]
    public void A_logout_during_a_pause_counts_when_the_pause_is_over()
    {
        var (rig, player) = Fight();
        rig.OwnerHost.RenewsLeases = false;
        rig.Run(2 * Second);

        player.Leave();
        rig.Run(Second);
        rig.OwnerHost.RenewsLeases = true;

        Assert.Equal(1, rig.Rejoin(player).Own<Deaths>().Count);
    }

    [Fact]
    public void The_rules_apply_again_as_soon_as_a_player_plays_after_a_pause()
    {
        var (rig, player) = Fight();
        rig.OwnerHost.RenewsLeases = false;
        rig.Run(2 * Second);
        var damage = player.Own<Health>().Damage;

        rig.OwnerHost.RenewsLeases = true;
        rig.Run(2 * Second);

        Assert.True(player.Own<Health>().Damage > damage);
    }

    [Fact]
    public void The_game_refuses_a_return_to_the_spawn_during_a_fight_even_if_the_player_waits_for_it_offline()
    {
        var (rig, player) = Fight();
        rig.Teleports.Add(new TeleportOrder(player.Id, 1, Place: null) { IsByPlayer = true });
        rig.Owner.Kick(player.Id);

        player = rig.Rejoin(player);
        rig.Run(2 * Second);
        Assert.Equal((false, 0), (IsAtSpawn(player), rig.Teleports.Count));
        Assert.Equal(["You cannot return to the spawn point right now."], player.Heard);

        player.Put(Meadow);
        rig.Teleports.Add(new TeleportOrder(player.Id, 2, Place: null) { IsByPlayer = true });
        rig.Run(2 * Second);
        Assert.True(IsAtSpawn(player));
    }

    [Fact]
    public void Idle_players_give_up_only_as_many_seats_as_others_wait_for()
    {
        var rig = new GameRig(Game, options: new SimulationOptions { IdleSeconds = 5 });
        var (walker, first) = (rig.Join(Meadow), rig.Join(Meadow));
        walker.Input = new PlayerInput(0, 10, 0, 0, PlayerButtons.None);
        rig.Run(2 * Second);
        var second = rig.Join(Meadow);

        Assert.Equal([walker, first, second], Staying(seats: 9));
        rig.Run(6 * Second);
        Assert.Equal([walker, second], Staying(seats: 1));
        Assert.Equal([walker], Staying(seats: 9));
        Assert.Equal(DenyReason.Left, first.Denied);

        List<RigPlayer> Staying(int seats)
        {
            // The queue repeats its wish until it learns of the free seat.
            for (var tick = 0; tick < 2 * Second; tick++)
            {
                rig.Owner.FreeSeats(tick < 20 ? seats : 0);
                rig.Run(1);
            }

            return rig.Players.FindAll(player => rig.Owner.Players.Contains(player.Id));
        }
    }

    private static bool IsAtSpawn(RigPlayer player) => player.Place.DistanceMetres(GameRig.Planet.SpawnPlace(player.Id)) < 1;

    private static (GameRig Rig, RigPlayer Player) Fight()
    {
        var rig = new GameRig(Game, [GameRig.Entity(Game, Crawlers.Type, 7, GameRig.Beside(62, 220))]);
        var player = rig.Join(Wilds);
        rig.RunUntil(() => player.Own<Health>().Damage > 0);
        return (rig, player);
    }
}
