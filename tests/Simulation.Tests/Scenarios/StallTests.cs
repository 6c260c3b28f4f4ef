using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Delays inside the mesh never count against a player.</summary>
public class StallTests
{
    [Theory]
    [InlineData(2.6)]
    [InlineData(5)]
    [Trait("Tier", "2")]
    public void A_player_whose_transfer_is_held_up_on_the_link_catches_up_without_a_violation(double seconds)
    {
        var mesh = new Scenario(servers: 3, seed: 11);
        var client = WalkersTests.Walker(mesh, 1);
        var heldUntil = 0u;
        mesh.Carries = (from, to, frame) =>
        {
            if (heldUntil != 0 || frame[0] != TransferCommit.Kind)
                return true;

            heldUntil = mesh.Tick + (uint)(90 * seconds);
            from.LinkTo(to)!.HoldUp(from, (long)(seconds * Timeline.Second));
            return true;
        };
        while (heldUntil == 0 && mesh.Tick < 90 * 60)
            mesh.Run(1);

        mesh.Run(90 * 10);

        Assert.NotEqual(0u, heldUntil);
        AssertBlameless(mesh, client);
    }

    [Fact]
    public void The_packets_of_a_five_second_stall_may_arrive_at_once()
    {
        var mesh = new Scenario(servers: 1, seed: 11);
        var client = WalkersTests.Walker(mesh, 1);
        mesh.Run(90);

        client.PacketsPerTick = 0;
        mesh.Run(90 * 5);
        client.PacketsPerTick = 4 * 90 * 5;
        mesh.Run(1);
        client.PacketsPerTick = 1;
        mesh.Run(90 * 5);

        AssertBlameless(mesh, client);
    }

    private static void AssertBlameless(Scenario mesh, ScriptedPlayer client)
    {
        Assert.Equal(DenyReason.None, client.Denied);
        Assert.InRange(client.Made - client.Last.AppliedInput, 0, 16);
        foreach (var refusal in (Refusal[])[Refusal.InputTooSoon, Refusal.PacketTooMany])
            Assert.All(mesh.Servers.Values, server => Assert.Equal(0u, server.Simulation.Status.Refusals[(int)refusal]));
    }
}
