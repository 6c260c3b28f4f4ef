using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.Simulation.Tests.Snapshots;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

[Trait("Tier", "2")]
public class FarTierTests
{
    [Theory]
    [InlineData(300, 512)]
    [InlineData(100, 60)]
    public void Everybody_is_shown_all_the_time_and_changes_tiers_without_a_jump(int players, int kilobits)
    {
        var result = new CrowdTrial(players) { HasFarTier = true, LinkKilobits = kilobits, Watchers = 4, Seconds = 3 }.Run();

        Assert.Equal((players - 1, 0), (result.Shown, result.Vanishings));
        Assert.InRange(result.StepMetresMax, 0, 0.3);
        Assert.InRange(result.Metres, 0, 0.2);
        Assert.InRange(result.NearHertz, 20, ProtocolLimits.TickRate);
        Assert.InRange(result.Kilobits, 0, Math.Min(kilobits, 256));
    }

    /// <summary>
    /// The players stand in a row, a metre apart. Their rows are used again by others, and snapshots overtake each other.
    /// </summary>
    [Theory]
    [InlineData(1, 4.5)]
    [InlineData(2, 4.5)]
    [InlineData(3, 25)]
    public void Over_a_bad_link_the_client_ends_up_with_exactly_those_who_are_in_range(int seed, double delayTicks)
    {
        var stage = new SeenStage(seed, players: 300, bodies: 20)
        {
            HasFarTier = true,
            Budget = 12_000,
            Loss = 0.1,
            DelayTicks = delayTicks,
            JitterTicks = 2,
        };
        stage.Run(900);
        stage.Loss = 0;
        stage.ComesAndGoes = false;
        stage.Run(450);

        var present = stage.Present(EntityKind.Avatar).ToArray();
        Assert.Empty(present.Where(id => id <= 140).Except(stage.Shown));
        Assert.Empty(stage.Shown.Except(present.Where(id => id <= 166)));
        Assert.InRange(stage.World.Avatars.Length, 6, 60);
    }

    [Fact]
    public void A_player_whose_first_entry_is_lost_does_not_wait_for_another_round()
    {
        var stage = new SeenStage(5, players: 140, bodies: 0) { HasFarTier = true, Budget = 4_000, Loss = 0.3, ComesAndGoes = false };

        stage.Run(4 * ProtocolLimits.TickRate);

        Assert.Empty(stage.Present(EntityKind.Avatar).Except(stage.Shown));
    }

    [Fact]
    public void A_crowd_that_has_left_leaves_nobody_behind()
    {
        var stage = new SeenStage(4, players: 150, bodies: 0) { HasFarTier = true, Budget = 8_000, DelayTicks = 3, ComesAndGoes = false };
        stage.Run(300);
        Assert.InRange(stage.Shown.Length, 140, 149);

        stage.MoveViewer(-500);
        stage.Run(60);

        Assert.Empty(stage.Shown);
    }

    [Fact]
    public void The_SDK_shows_the_crowd_beyond_a_border_and_keeps_it_through_changes_of_server()
    {
        using var rig = new LinkRig(servers: 2, options: new SimulationOptions { PlayersPerServerMax = 100 });
        for (var i = 0; i < 120; i++)
            rig.AddExtra(GameRig.Beside((i % 2 * 2 - 1) * (10 + 0.3 * i), 10 + i % 7));
        var player = rig.Join(GameRig.Beside(5, 10), LinkTrials.RoundTrip(60) with { Down = Bottleneck.Shallow(140), LossPercent = 1 });
        var client = player.Client;
        rig.Run(6);
        player.Commute(metres: 6);

        rig.RunUntil(() =>
        {
            Assert.Equal(120, client.Others.Length + client.Crowd.Length);
            return client.Statistics.Transfers == 3;
        });

        Assert.InRange(client.Crowd.Length, 60, 114);
    }

    [Fact]
    public void A_shot_is_judged_by_where_the_far_tier_showed_a_walker()
    {
        var link = LinkTrials.RoundTrip(200) with { Down = new(160, 64_000) };

        var hits = ShootingRange.Hits(seed: 1, link, shots: 20, prepare: (rig, shooter) =>
        {
            var walker = rig.Servers[0].Extras[0];
            walker.Behaviour = _ => default;
            rig.AddCrowd(45, 30, 17);
            rig.Run(3);
            walker.Behaviour = _ => new PlayerInput(0, 70, 0, 0, PlayerButtons.None);
            Assert.Contains(walker.Id, shooter.Client.Crowd.ToArray().Select(other => other.Id));
        });

        Assert.InRange(hits, 0.9, 1);
    }
}
