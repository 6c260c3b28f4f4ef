using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Simulation.Tests.Rules;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;

namespace PlanetarySurvival.Simulation.Tests.Links;

public class NetworkMeterTests
{
    [Theory]
    [InlineData(3, 1, 30)]
    [InlineData(1, 2, 45)]
    public void A_busy_server_does_not_look_like_a_bad_link(int snapshotInterval, int ticksPerStep, double snapshots)
    {
        var network = Measure(RoundTrip(60), server =>
        {
            server.Input = new() { SnapshotInterval = snapshotInterval };
            server.TicksPerStep = ticksPerStep;
        });

        Assert.Equal((true, false, false), Flags(network));
        Assert.Equal((0, 0), (Math.Round(network.LossIn, 3), network.LossOut));
        Assert.InRange(network.SnapshotsPerSecond, snapshots - 2, snapshots + 2);
        Assert.InRange(network.Jitter.TotalMilliseconds, 0, 12);
        Assert.InRange(network.RoundTrip.TotalMilliseconds, 60, 75);
    }

    [Fact]
    public void Loss_and_jitter_are_the_links()
    {
        var network = Measure(RoundTrip(100) with { LossPercent = 10, Jitter = TimeSpan.FromMilliseconds(20) });

        Assert.Equal((false, false, false), Flags(network));
        Assert.InRange(network.LossIn, 0.06, 0.14);
        Assert.InRange(network.LossOut, 0.04, 0.16);
        Assert.InRange(network.Jitter.TotalMilliseconds, 8, 30);
        Assert.InRange(network.InputLag.TotalMilliseconds, 120, 200);
    }

    [Fact]
    public void A_narrow_link_is_named_with_its_direction()
    {
        Assert.Equal((false, true, false), Flags(Measure(RoundTrip(60) with { Down = new Bottleneck(100, 64_000) })));
        Assert.True(Measure(RoundTrip(60) with { Up = new Bottleneck(56, 32_000) }) is { IsServerBusy: false, IsUploadLimited: true, LossIn: < 0.01 });
    }

    [Fact]
    public void The_stalls_of_a_wide_link_do_not_make_it_look_narrow()
    {
        using var rig = new LinkRig();
        rig.AddCrowd(8, X, Z);
        var stalls = new Blackouts(TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(3.1), ForAll: false);
        var player = rig.Join(GameRig.Beside(X, Z), NetworkConditions.Named("wifi") with { Stall = stalls });
        for (var second = 0; second < 60; second++)
        {
            rig.Run(1);
            Assert.Equal((false, false, false), Flags(player.Client.Network));
        }
    }

    private static (bool, bool, bool) Flags(NetworkQuality network) => (network.IsServerBusy, network.IsDownloadLimited, network.IsUploadLimited);

    private static NetworkQuality Measure(NetworkConditions link, Action<LinkServer>? burden = null)
    {
        using var rig = new LinkRig();
        rig.AddCrowd(8, X, Z);
        var player = rig.Join(GameRig.Beside(X, Z), link);
        burden?.Invoke(rig.Servers[0]);
        rig.Run(12);
        return player.Client.Network;
    }
}
