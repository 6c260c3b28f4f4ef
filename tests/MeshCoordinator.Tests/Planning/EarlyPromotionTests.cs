using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>Rule L10. Server 0 owns the region and server 1 is its replica. All were heard at time 0.</summary>
public sealed class EarlyPromotionTests
{
    private static readonly IncarnationId Owner = Given.Incarnation(0);
    private static readonly IncarnationId Replica = Given.Incarnation(1);
    private static readonly IncarnationId Third = Given.Incarnation(2);

    private MeshReports _reports = new(TimeSpan.Zero);
    private MeshState _state = Given.OwnedRegion();
    private double _leaseSeconds = 1.5;

    private RegionRecord Region => _state.Regions[Given.Region];

    [Theory]
    [InlineData(1.5, 0.26, 0.25, true)]
    [InlineData(1.5, 0.24, 0.25, false)]
    [InlineData(1.5, 0.9, 0, false)]
    [InlineData(1, 0.26, 0.25, true)]
    [InlineData(3, 1.7, 1.7, false)]
    [InlineData(3, 1.8, 1.8, true)]
    public void Both_witnesses_must_miss_the_owner_and_a_longer_lease_adds_to_their_patience(
        double lease, double ofLeader, double ofReplica, bool isPromoted)
    {
        _leaseSeconds = lease;
        Hear(Owner, 0);
        Hear(Replica, ofLeader, missesOwnerFor: ofReplica);

        Plan(ofLeader);

        Assert.Equal(isPromoted ? Replica : Owner, Region.Owner.Incarnation);
    }

    [Fact]
    public void A_new_leader_that_has_not_heard_the_owner_is_a_witness_at_once()
    {
        _reports = new MeshReports(TimeSpan.FromSeconds(9));
        _reports.NamedLeases.Note(Owner, TimeSpan.FromSeconds(1.5), TimeSpan.Zero);
        Hear(Replica, 9, missesOwnerFor: 0.4);

        Plan(9);

        Assert.Equal(Replica, Region.Owner.Incarnation);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Without_the_database_only_the_heir_is_promoted(bool isHeir)
    {
        _reports.FencesWritable = false;
        Hear(Owner, 0);
        Hear(Replica, 0.3, missesOwnerFor: 0.3, isHeir);

        Plan(0.3);

        Assert.Equal(isHeir ? Replica : Owner, Region.Owner.Incarnation);
    }

    [Fact]
    public void A_region_without_a_replica_stays_with_its_owner_for_the_usual_silence()
    {
        _state = _state.Apply([new MeshCommand.Activate(Given.Neighbour, Owner), new MeshCommand.Open(Given.Neighbour, 1)]);
        Hear(Owner, 0);
        var owners = new List<IncarnationId>();
        foreach (var seconds in (double[])[0.3, 0.4, 0.9, 1.1])
        {
            Hear(Replica, seconds, missesOwnerFor: seconds < 0.4 ? seconds : 0);
            Plan(seconds);
            Assert.Equal(ServerState.Suspect, _state.Find(Owner)!.State);
            owners.Add(_state.Regions[Given.Neighbour].Owner.Incarnation);
        }

        Assert.Equal([true, true, true, false], owners.Select(owner => owner == Owner));
    }

    [Fact]
    public void A_server_is_suspected_early_once_a_minute_and_is_not_excluded_for_it()
    {
        var healer = new Healer(_reports, new FaultBook(), new PlanningOptions());
        var suspicions = new List<int>();
        for (var tenth = 0; tenth < 1900; tenth++)
        {
            // It stalls for 0.3 s every 10 s.
            var seconds = tenth / 10.0;
            foreach (var server in tenth % 100 is > 50 and <= 53 ? (IncarnationId[])[Replica, Third] : [Owner, Replica, Third])
                healer.Hear(_state.Names[server], Hear(server, seconds, server == Replica && tenth % 100 == 53 ? 0.3 : 0));
            Assert.Empty(healer.Step(_state, TimeSpan.FromSeconds(seconds)).Measures.Exclusions);
            Plan(seconds);
            suspicions.AddRange(_state.Find(Owner)!.IsLive ? [] : [tenth / 10]);
        }

        Assert.Equal([5, 65, 125, 185], suspicions);
    }

    [Fact]
    public void A_suspected_replica_stays_until_its_owner_has_shown_that_it_did_not_vanish_too()
    {
        Hear(Owner, 0.1);
        Hear(Replica, 0);
        Hear(Third, 0.3);
        _state = _state.Apply(new MeshCommand.SetState(Replica, ServerState.Suspect));

        Plan(0.3);
        Assert.Equal(Replica, Region.Backup?.Incarnation);

        Hear(Owner, 0.3);
        Plan(0.3);
        Assert.Equal(Third, Region.Backup?.Incarnation);
    }

    [Fact]
    public void The_former_owner_stays_listed_through_the_next_failover_and_keeps_the_record_in_place()
    {
        var former = new FormerOwner(1, Owner);
        _state = _state.Apply(
        [
            Region.TakeOverBy(Replica), new MeshCommand.OpenEarly(Given.Region, 2, Replica),
            new MeshCommand.SetBackup(Given.Region, 2, Third), new MeshCommand.SetSynced(Given.Region, 2, Third, Synced: true),
        ]);
        Assert.Equal((true, former), (Region.Open, Region.FormerOwners.Single()));
        Assert.Same(_state, _state.Apply([new MeshCommand.Retire(Given.Region, 2), new MeshCommand.Divide(Given.Region, 2)]));

        _state = _state.Apply(
        [
            new MeshCommand.SetBackup(Given.Region, 2, null), new MeshCommand.DeclareDead(Replica, default),
            Region.TakeOverBy(Third), new MeshCommand.OpenEarly(Given.Region, 3, Third),
        ]);
        Assert.Equal((false, former), (Region.Open, Region.FormerOwners.Single()));
    }

    [Fact]
    public void The_new_owners_own_leases_do_not_keep_the_former_owner_listed()
    {
        _state = _state.Apply([Region.TakeOverBy(Replica), new MeshCommand.OpenEarly(Given.Region, 2, Replica)]);
        var book = new LeaseBook(electedAt: TimeSpan.Zero);
        book.Confirm(Given.Region, 1, TimeSpan.FromSeconds(10));
        book.AskFence(Given.Region, 2, TimeSpan.FromSeconds(10.3));
        book.RaiseFence(Given.Region, 2, TimeSpan.FromSeconds(10.3));
        book.Confirm(Given.Region, 2, TimeSpan.FromSeconds(13));

        Assert.False(book.MayOpen(Region, TimeSpan.FromSeconds(13.2)));
        Assert.True(book.MayOpen(Region, TimeSpan.FromSeconds(13.3)));
    }

    private ServerReport Hear(IncarnationId server, double seconds, double missesOwnerFor = 0, bool isHeir = false)
    {
        var report = Given.Report(_state, server, TimeSpan.FromSeconds(seconds)) with
        {
            Lease = TimeSpan.FromSeconds(_leaseSeconds),
            Ticking = TimeSpan.FromHours(1),
            SilentOwners = missesOwnerFor == 0 ? [] : [new(Owner, Given.Region, TimeSpan.FromSeconds(missesOwnerFor), isHeir)],
        };
        _reports.Observe(report);
        return report;
    }

    private void Plan(double seconds) => _state = _state.Apply(Given.Plan(_state, _reports, Given.Rules, TimeSpan.FromSeconds(seconds)));
}
