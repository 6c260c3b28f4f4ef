using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Rule T0 on servers without <c>Journal:Folder</c>.</summary>
public sealed class NoJournalTests
{
    [Fact]
    public void A_replica_alone_makes_nothing_durable()
    {
        var mesh = new Scenario(servers: 2, seed: 5, hasDisks: false);
        mesh.Join(1);
        mesh.Run(4 * ProtocolLimits.TickRate);
        var region = mesh.Acting().Single(owned => owned.Region.Players.Count > 0).Region;
        var before = region.Durability.DurableNumber;

        mesh.Run(3 * ProtocolLimits.TickRate, () => Assert.InRange(region.Durability.DurableNumber, 0ul, region.Durability.DatabaseNumber));

        Assert.True(region.Durability.HasInSyncReplica);
        Assert.True(region.Durability.DurableNumber > before);
    }
}
