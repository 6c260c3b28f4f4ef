using Microsoft.Extensions.Configuration;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>Runs alone: coordinators that other tests host in this process derive the same trace ids from region and epoch.</summary>
[CollectionDefinition(nameof(OwnerTracesTests), DisableParallelization = true)]
[Collection(nameof(OwnerTracesTests))]
public sealed class OwnerTracesTests
{
    private readonly OwnerTraces _traces = new(new SharedTraces(new ConfigurationBuilder().Build()), TimeProvider.System);
    private readonly MeshReports _reports = new(TimeSpan.Zero, 40);

    [Fact]
    public async Task A_failover_is_told_from_the_last_word_of_the_former_owner()
    {
        using var told = new ToldSpans(SharedTraces.OfOwner(Given.Region.ToString(), 2));
        var state = Given.OwnedRegion();
        _reports.Observe(Given.Report(state, Given.Incarnation(0), TimeSpan.FromSeconds(10)));

        Plan(state, new MeshCommand.TakeOver(Given.Region, 2, Given.Incarnation(1), Stranger: null), PlanReason.OwnerGone, TimeSpan.FromSeconds(13));
        _traces.Opened(Given.Region, 2);

        var spans = await told.UntilAsync("failover", "silence", "fence");
        Assert.Equal(3, Math.Round(spans[1].Duration.TotalSeconds, 1));
        Assert.All(spans.Skip(1), part => Assert.Equal(spans[0].SpanId, part.ParentSpanId));
        Assert.Equal(("game-server-0", "game-server-1"), (spans[0].GetTagItem("region.from"), spans[0].GetTagItem("region.to")));
    }

    [Fact]
    public async Task A_move_is_told_with_its_reason_also_when_it_is_taken_back()
    {
        using var told = new ToldSpans(SharedTraces.OfOwner(Given.Region.ToString(), 2));
        var state = Given.OwnedRegion();

        Plan(state, new MeshCommand.Move(Given.Region, 1), PlanReason.Overload, TimeSpan.Zero);
        _traces.Stayed(Given.Region);
        var takenBack = (await told.UntilAsync("move"))[0];
        Plan(state, new MeshCommand.Move(Given.Region, 1), PlanReason.Drain, TimeSpan.Zero);
        Plan(state, new MeshCommand.TakeOver(Given.Region, 2, Given.Incarnation(1), Stranger: null), PlanReason.OwnerGone, TimeSpan.Zero);
        _traces.Opened(Given.Region, 2);

        var release = (await told.UntilAsync("release"))[0];
        Assert.Equal("Overload", takenBack.GetTagItem("region.reason"));
        Assert.Equal(("move", "Drain"), (release.Parent!.OperationName, release.Parent.GetTagItem("region.reason")));
    }

    private void Plan(MeshState state, MeshCommand command, PlanReason reason, TimeSpan now) =>
        _traces.Planned(state, [new PlannedChange(command, reason)], _reports, now);
}
