using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.Testing;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;

namespace PlanetarySurvival.Simulation.Tests.Links;

public class CongestionTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, Soak.Or(12, 400))];

    [Theory]
    [Trait("Tier", "2")]
    [MemberData(nameof(Seeds))]
    public void On_any_link_the_lag_returns_to_normal_after_every_disturbance(int seed)
    {
        var isReleased = seed % 4 == 0;
        var link = new RandomLink(seed, isReleased);
        using var rig = new LinkRig();
        rig.AddCrowd(seed % 3 * 7, X, Z);
        var player = rig.Join(GameRig.Beside(X, Z), link.Conditions, seed, isReleased);
        rig.Run(5);
        var normal = player.MedianLag(5);
        var roundTrip = 2 * (link.Conditions.Delay + link.Conditions.Jitter).TotalSeconds;
        Assert.True(normal <= roundTrip + 0.12, $"seed {seed}, {link.Conditions}: the lag is {normal:0.000} s");

        for (var i = 0; i < 4; i++)
        {
            var disturbance = link.Disturb(rig, player);
            rig.Run(5);
            var lag = player.MedianLag(3);
            Assert.True(lag <= 1.2 * normal + 0.05, $"seed {seed}, {link.Conditions}: the lag is {lag:0.000} s, not {normal:0.000}, after {disturbance}");
            Assert.True(player.State.Conduct.Counts[(int)Refusal.InputTooSoon] == 0, $"seed {seed}: taken for a cheat after {disturbance}");
        }

        Assert.Equal((ClientState.Playing, 0), (player.Client.State, player.Client.Statistics.InputsLost));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_stall_on_a_narrow_uplink_leaves_no_lag(bool isReleased)
    {
        var (before, _, after) = Stall(seed: 1, isReleased);

        Assert.InRange(after, 0, 1.2 * before);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_narrow_downlink_is_used_without_filling_its_buffer(bool isReleased)
    {
        var (median, worst, kilobits) = NarrowDownlink(seed: 1, seconds: 20, isReleased);

        Assert.InRange(median, 0, 0.15);
        Assert.InRange(worst, 0, 0.5);
        Assert.InRange(kilobits, 120, 160);
    }

    [Fact]
    public void Distance_and_random_loss_do_not_lower_the_download() => Assert.True(Download(1, 150, 10) >= 0.9 * Download(1, 20, 10));

    [Fact]
    public void Repeats_of_inputs_cost_a_distant_player_little() => Assert.InRange(Upload(1, roundTrip: 200, seconds: 10), 0, 125);

    [Fact]
    public void A_queue_in_one_direction_does_not_lower_the_rate_in_the_other()
    {
        var narrow = new Bottleneck(64, 64_000);

        Assert.InRange(Rate(RoundTrip(60) with { Up = narrow }, player => player.Down) / Rate(RoundTrip(60), player => player.Down), 0.95, 1.2);
        Assert.InRange(Rate(RoundTrip(60) with { Down = narrow }, player => player.Up) / Rate(RoundTrip(60), player => player.Up), 0.95, 1.2);

        static double Rate(NetworkConditions link, Func<LinkPlayer, LinkDirection> direction)
        {
            using var rig = new LinkRig();
            rig.AddCrowd(8, X, Z);
            var player = rig.Join(GameRig.Beside(X, Z), link);
            return player.KilobitsPerSecond(direction(player), 15);
        }
    }

    [Fact]
    public void A_longer_route_lowers_the_download_only_for_a_moment()
    {
        using var rig = new LinkRig();
        rig.AddCrowd(14, X, Z);
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(30));
        var before = player.KilobitsPerSecond(player.Down, 5);
        player.Conditions = RoundTrip(230);
        rig.Run(1.5);

        Assert.InRange(player.KilobitsPerSecond(player.Down, 3), before, double.MaxValue);
    }

    [Fact]
    public void The_download_returns_when_the_link_widens_again()
    {
        using var rig = new LinkRig();
        rig.AddCrowd(14, X, Z);
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(60));
        var wide = player.KilobitsPerSecond(player.Down, 5);
        player.Conditions = RoundTrip(60) with { Down = new Bottleneck(64, 64_000) };
        rig.Run(6);
        Assert.InRange(player.MedianLag(4), 0, 0.25);

        player.Conditions = RoundTrip(60);
        rig.Run(8);
        Assert.InRange(player.KilobitsPerSecond(player.Down, 3), 0.9 * wide, double.MaxValue);
    }

    [Fact]
    public void The_next_server_does_not_have_to_find_the_rate_anew()
    {
        using var rig = new LinkRig(servers: 2);
        rig.AddCrowd(10, 10, Z + 6);
        rig.AddCrowd(10, -10, Z + 6);
        var player = rig.Join(GameRig.Beside(12, Z), RoundTrip(60) with { Down = new Bottleneck(96, 64_000) });
        rig.Run(5);
        player.Lags.Clear();
        player.Commute(metres: 12);
        rig.RunUntil(() => player.Client.Statistics.Transfers == 4);

        // Starting from the first rate, it is 0.75 s.
        Assert.InRange(player.Lags.Max(), 0, 0.3);
    }

    [Fact]
    public void A_crowd_that_chats_shares_a_narrow_downlink_with_the_snapshots()
    {
        using var rig = new LinkRig();
        rig.AddCrowd(40, X, Z);
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(60) with { Down = new Bottleneck(160, 64_000) });
        var heard = 0;
        player.Client.Heard += _ => heard++;
        var lags = new List<double>();
        for (var second = 0; second < 20; second++)
        {
            rig.Servers[0].Extras.ForEach(extra => extra.Say(new string('a', 200)));
            lags.Add(player.MedianLag(0.5));
            rig.Servers[0].Extras.ForEach(extra => extra.Say(new string('b', 200)));
            lags.Add(player.MedianLag(0.5));
        }

        // They say 140 kbit/s.
        Assert.InRange(lags.Order().ElementAt(lags.Count * 3 / 4), 0, 0.25);
        Assert.InRange(heard, 100, 400);
        Assert.Equal(0, player.Client.Statistics.SessionsLost);
    }
}
