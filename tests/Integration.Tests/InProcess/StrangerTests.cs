using System.Security.Authentication;

namespace PlanetarySurvival.Integration.Tests.InProcess;

[Trait("Tier", "2")]
public sealed class StrangerTests
{
    [Fact]
    public async Task Strangers_at_every_port_get_nothing_and_disturb_nobody()
    {
        await using var mesh = await InProcessMesh.StartAsync(coordinators: 3, hasPlay: true);
        await using var walker = await Walker.EnterAsync(mesh, "bystander");
        walker.Behaviour = Walker.AroundThePole;
        using var stranger = new Stranger(seed: 1);
        await stranger.DisturbAsync(mesh.Play.Port, isUdp: false);
        foreach (var part in mesh.Parts)
        {
            foreach (var (name, port) in part.Ports)
            {
                if (name is "Gossip" or "Game" or "Query" or "Edge")
                    await stranger.DisturbAsync(port, isUdp: true);
                if (name is "Game")
                    await stranger.DisturbAsync(port + GameServerPart.LiteNetLibOffset, isUdp: true);
                if (name is "Http" or "Https" or "Grpc" or "Query" || (name is "Gossip" && part is CoordinatorPart))
                    await stranger.DisturbAsync(port, isUdp: false);
                if (name is "Grpc" or "Https")
                    await AssertOnlyTls13Async(part.Name, port, answersStrangers: name is "Https");
            }
        }

        await walker.SettleAsync();
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        Assert.All(mesh.Parts, part => Assert.True(part.IsRunning, part.Name));
        Assert.NotEmpty(await mesh.Gateway.GetStringAsync(mesh.Play));
    }

    private static async Task AssertOnlyTls13Async(string service, int port, bool answersStrangers)
    {
        Assert.DoesNotContain("200 OK", await Stranger.AskInClearTextAsync(port), StringComparison.Ordinal);
        Assert.False(await Stranger.AnswersOverAsync(port, SslProtocols.Tls12), $"{service} speaks an old TLS on port {port}.");
        Assert.Equal(answersStrangers, await Stranger.AnswersOverAsync(port, SslProtocols.Tls13));
    }
}
