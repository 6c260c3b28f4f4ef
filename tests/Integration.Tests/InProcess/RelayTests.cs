using PlanetarySurvival.Client;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>The gateway's UDP relay.</summary>
[Trait("Tier", "2")]
public sealed class RelayTests
{
    [Fact]
    public async Task Players_of_both_transports_behind_the_relay_cross_borders_and_play_on_when_the_relay_dies()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        await using var native = await Walker.EnterAsync(mesh, "courier", relay: true, spawn: Spawn.BesideBorder);
        await using var liteNet = await Walker.EnterAsync(mesh, "runner", relay: true, GameTransport.LiteNetLib, Spawn.BesideBorder);
        Walker[] walkers = [native, liteNet];
        await Task.WhenAll(walkers.Select(CrossTwiceAsync));
        await AssertRelaysAsync();

        await mesh.KillAsync("gateway");
        await mesh.StartAsync("gateway");

        await Task.WhenAll(walkers.Select(CrossTwiceAsync));
        foreach (var walker in walkers)
        {
            await walker.SettleAsync();
            var seen = walker.Read(client => client.Statistics);
            Assert.Equal((0, 0, 0), (seen.SessionsLost, seen.InputsLost, seen.InputsSafeBroken));
        }

        await mesh.UntilReadyAsync();
        await using (await Walker.EnterAsync(mesh, "messenger", relay: true))
            await AssertRelaysAsync();
        Assert.Equal(0, (await mesh.MeshAsync()).Disconnects);

        static Task CrossTwiceAsync(Walker walker)
        {
            var transfers = walker.Read(client => client.Statistics.Transfers);
            walker.Behaviour = Walker.AroundThePole;
            return walker.UntilAsync(client => client.Statistics.Transfers >= transfers + 2, "goes over two borders");
        }

        async Task AssertRelaysAsync() =>
            Assert.Matches("gateway_relay_datagrams_total\\{fate=\"to_server\"\\} [1-9]", await mesh.Gateway.GetStringAsync("/metrics"));
    }
}
