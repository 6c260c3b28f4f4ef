using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// A transfer between two regions of one server takes the player out of the source at once. A database outage keeps it open.
/// </summary>
public sealed class LocalTransferTests
{
    private static readonly RegionId SourceId = new(0, -1, 4, 0);

    private readonly Scenario _mesh = new(servers: 3, seed: 1, hasDisks: true);
    private readonly ScriptedPlayer _client;

    public LocalTransferTests()
    {
        _client = _mesh.Join(1);
        _mesh.Run(90);
        GoTo(-10, 10);
    }

    private OwnedRegion Source => _mesh.Acting().Single(owned => owned.Region.Id == SourceId).Region;

    [Fact]
    public void A_new_replica_of_the_source_gets_the_player()
    {
        LeaveInAnOutage();
        var lost = Source.View.Replica!;
        _mesh.Kill(lost);
        _mesh.RunUntil(() => Source.View is { IsReplicaSynced: true, Replica: var backup } && backup != lost);

        _mesh.Kill(Source.View.Owner!);
        _mesh.RunUntil(() => _mesh.Acting().Any(owned => owned.Region.Id == SourceId));

        Assert.Equal((2ul, _client.Id), (Source.Epoch, Assert.Single(Source.Records()).Id));
    }

    [Fact]
    public void R1_a_checkpoint_of_the_source_holds_the_player()
    {
        LeaveInAnOutage();

        var checkpoint = Checkpoints.Take(Source, Source.Context, _mesh.Servers[Source.View.Owner!].Simulation.Terrain, allPlayers: false)!;

        Assert.Equal(_client.Id, Assert.Single(checkpoint.Players).Player);
    }

    [Fact]
    public void The_next_owner_of_the_source_learns_that_the_player_has_arrived()
    {
        LeaveInAnOutage();
        var owner = Source.View.Owner;
        _mesh.Move(SourceId);
        _mesh.Run(200);
        Assert.NotEqual(owner, Source.View.Owner);
        Assert.Single(Source.Transfers.Outgoing);

        _mesh.Database.Answers = true;
        _mesh.RunUntil(() => Source.Transfers.Outgoing.Count == 0);

        Assert.Empty(Source.Records());
        Assert.Equal(owner, _client.Server?.Name);
    }

    /// <summary>The player goes to another server and back. Only then is the first transfer answered.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void T6_a_late_answer_does_not_take_a_player_that_has_returned_out_of_the_log(bool leavesAgain)
    {
        _mesh.Carries = (_, _, frame) => frame[0] != TransferAnswer.Kind;
        GoTo(10, 10);
        GoTo(-10, 10);
        _client.IsDone = !leavesAgain;
        if (leavesAgain)
            LeaveInAnOutage();
        var open = leavesAgain ? 2 : 1;
        Assert.Equal(open, Source.Transfers.Outgoing.Count);
        var returned = Source.Records().Last();

        _mesh.Carries = (_, _, _) => true;
        _mesh.Run(200);
        Assert.Equal(open - 1, Source.Transfers.Outgoing.Count);
        _mesh.Move(SourceId);
        _mesh.Run(200);

        Assert.Equal(2ul, Source.Epoch);
        Assert.Equal(returned.Epoch, Assert.Single(Source.Records()).Epoch);
    }

    private void LeaveInAnOutage()
    {
        _mesh.Database.Answers = false;
        GoTo(10, -10);
        Assert.Empty(Source.Players);
    }

    private void GoTo(double x, double z)
    {
        var player = _mesh.Acting().SelectMany(owned => owned.Region.Players).MaxBy(one => one.Epoch)!;
        player.Body = player.Body with { Position = WorldPosition.FromMetres(x, 8200, z).RelativeTo(player.Region.Origin) };
        _mesh.Run(45);
    }
}
