using PlanetarySurvival.Client;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>The gateway's UDP relay on a real mesh.</summary>
[Collection(SharedMesh.Name)]
[TestClass(DisableParallelization = true)]
[Trait("Tier", "2")]
public sealed class RelayTests(MeshApplication mesh) : Phase
{
    protected override MeshApplication Application => mesh;

    [Fact]
    public async Task Players_of_both_transports_behind_the_relay_cross_borders_and_play_on_when_the_relay_dies()
    {
        var before = await mesh.MeshAsync();
        await using var native = await Walker.EnterAsync(mesh, "courier", relay: true, spawn: Spawn.BesideBorder);
        await using var liteNet = await Walker.EnterAsync(mesh, "runner", relay: true, GameTransport.LiteNetLib, Spawn.BesideBorder);
        Walker[] walkers = [native, liteNet];
        await Task.WhenAll(walkers.Select(CrossTwiceAsync));
        await AssertRelaysAsync();

        var killed = mesh.Signal("gateway", "KILL");

        await Task.WhenAll(walkers.Select(CrossTwiceAsync));
        foreach (var walker in walkers)
        {
            await walker.SettleAsync();
            var seen = walker.Read(client => client.Statistics);
            Assert.Equal((0, 0, 0), (seen.SessionsLost, seen.InputsLost, seen.InputsSafeBroken));
        }

        await mesh.UntilHealthyAgainAsync("gateway", killed);
        await using (await Walker.EnterAsync(mesh, "messenger", relay: true))
            await AssertRelaysAsync();
        Assert.Equal(before.Disconnects, (await mesh.MeshAsync()).Disconnects);

        static Task CrossTwiceAsync(Walker walker)
        {
            var transfers = walker.Read(client => client.Statistics.Transfers);
            walker.Behaviour = Walker.AroundThePole;
            return walker.UntilAsync(client => client.Statistics.Transfers >= transfers + 2, "goes over two borders", 180);
        }

        async Task AssertRelaysAsync() =>
            Assert.Matches("gateway_relay_datagrams_total\\{fate=\"to_server\"\\} [1-9]", await mesh.Gateway.GetStringAsync("/metrics"));
    }
}
