using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

public class ChatTests
{
    [Fact]
    public void Who_is_near_hears_each_line_once_and_in_order_on_whichever_server()
    {
        var mesh = new Scenario(servers: 3, seed: 20);
        var clients = Enumerable.Range(1, 6).Select(i => mesh.Join((ulong)i)).ToArray();
        mesh.Run(180);
        clients[0].Say("one");
        clients[0].Say("two");
        mesh.Run(30);

        Assert.True(clients.Select(client => client.Last.Region).Distinct().Count() > 1, "all are in one region");
        Assert.All(clients, client => Assert.Equal(["one", "two"], client.Heard.Select(line => line.Text)));
        Assert.All(clients, client => Assert.All(client.Heard, line => Assert.Equal(new PlayerId(1), line.Player)));
    }

    [Fact]
    public void What_an_operator_says_is_heard_once_by_everybody_from_nobody()
    {
        var mesh = new Scenario(servers: 3, seed: 22);
        var clients = Enumerable.Range(1, 6).Select(i => mesh.Join((ulong)i)).ToArray();
        mesh.Run(180);
        foreach (var server in mesh.Servers.Values)
            server.Simulation.Announce(new Announcement(1, "The mesh restarts at noon."));
        mesh.Run(30);

        Assert.All(clients, client => Assert.Equal([new ChatLine(default, "", "The mesh restarts at noon.")], client.Heard));
    }

    [Fact]
    public void Who_talks_without_end_is_passed_on_twice_a_second()
    {
        var mesh = new Scenario(servers: 1, seed: 21);
        var clients = Enumerable.Range(1, 2).Select(i => mesh.Join((ulong)i)).ToArray();
        mesh.Run(90);
        mesh.Run(900, () => clients[0].Say("more"));
        mesh.Run(5);

        Assert.InRange(clients[1].Heard.Count, 20, 26);
    }
}
