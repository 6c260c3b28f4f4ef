using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>Server 0 owns the region, and its in-sync replica, server 1, wants to exit (rule T8).</summary>
public sealed class ReplicaChangeTests
{
    private readonly MeshReports _reports = new(TimeSpan.Zero);
    private readonly PlanRules _rules = Given.Rules with { Spawn = [Given.Region] };
    private MeshState _state = Given.OwnedRegion();
    private TimeSpan _now;

    private RegionRecord Region => _state.Regions[Given.Region];

    private ReplicaChange? Change => _reports.Changes.Of(Given.Region);

    [Fact]
    public void The_replica_stays_until_the_owner_reports_this_very_change_and_the_next_one_is_in_sync_at_once()
    {
        Commit(Plan());
        Commit(Plan(prepared: Change!.Id - 1));
        Assert.Equal((Given.Holder(1), true, Given.Holder(2)), (Region.Backup, Region.BackupSynced, Change.Next));

        Commit(Plan(prepared: Change.Id));

        Assert.Equal((Given.Holder(2), true, null), (Region.Backup, Region.BackupSynced, Change));
    }

    [Fact]
    public void A_swap_whose_proposal_failed_is_not_cancelled_until_a_later_proposal_has_succeeded()
    {
        Commit(Plan());
        var swap = Plan(prepared: Change!.Id);
        _state = _state.Apply(new MeshCommand.Drain("game-server-2", Drained: true));

        Assert.Superset(swap.ToHashSet(), Plan().ToHashSet());
        Assert.NotNull(Change);
    }

    [Fact]
    public void The_last_replica_goes_only_when_the_owner_needs_no_journal()
    {
        _state = Given.OwnedRegion(servers: 2);
        Commit(Plan());
        Assert.Equal((Given.Holder(1), null), (Region.Backup, Change!.Next));

        Commit(Plan(prepared: Change.Id));

        Assert.Null(Region.Backup);
    }

    private IReadOnlyList<MeshCommand> Plan(ulong prepared = 0)
    {
        _now += TimeSpan.FromMilliseconds(100);
        foreach (var server in _state.Servers.Values)
        {
            var report = Given.Report(_state, server.Incarnation, _now, draining: server.Name == "game-server-1");
            _reports.Observe(report with { Held = [.. report.Held.Select(held => held with { PreparedChange = prepared })] });
        }

        return Given.Plan(_state, _reports, _rules, _now);
    }

    private void Commit(IReadOnlyList<MeshCommand> commands)
    {
        _state = _state.Apply(commands);
        _reports.Committed();
    }
}
