using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

[Trait("Tier", "2")]
public sealed class WalkTests
{
    [Fact]
    public async Task A_player_walks_from_server_to_server_and_not_one_input_is_lost()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 3);
        await using var walker = await Walker.EnterAsync(mesh, "wanderer", spawn: Spawn.BesideBorder);
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client.Statistics.Transfers >= 3, "has been on several servers");
        await walker.SettleAsync();

        var seen = walker.Read(client => client.Statistics);
        Assert.Equal(seen.InputsMade, seen.InputsApplied);
        Assert.Equal(0, seen.InputsLost);
        Assert.Equal(0, seen.InputsSafeBroken);
        Assert.Equal(0, seen.SessionsLost);
        var after = await mesh.UntilAsync(now => now.Transfers >= seen.Transfers, "the servers confirm the transfers");
        Assert.Equal(0, after.Disconnects);

        // Whoever runs the server sees the player and the way to it.
        using var server = mesh.CreateHttpClient(walker.Read(client => client.Server));
        await Wait.UntilAsync(
            async () => (await server.GetFromJsonAsync<Presence[]>("/v1/players"))!.Any(player => player.RoundTripMilliseconds > 0),
            "a measured player");
    }

    private sealed record Presence(double RoundTripMilliseconds);
}
