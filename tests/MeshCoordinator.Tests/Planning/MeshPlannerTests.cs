using System.Net;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Gossip;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

public sealed class MeshPlannerTests
{
    private static readonly RegionId Far = new(0, 3, 3, 0);

    [Fact]
    public void Eight_regions_meet_at_the_pole_and_all_are_spawn_regions()
    {
        var spawn = SpawnRegions.Around(8000);

        Assert.Equal(8, spawn.Count);
        Assert.All(spawn, region => Assert.True(region is { Level: 0, X: 0 or -1, Y: 3 or 4, Z: 0 or -1 }));
        Assert.Equal(4, SpawnRegions.Around(9000).Count);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(8)]
    [InlineData(12)]
    public void Every_ready_server_holds_a_region_while_there_are_enough_and_backups_are_elsewhere(int servers)
    {
        var mesh = new PlannedMesh(Given.Servers(servers));

        mesh.Settle();

        var counts = mesh.State.Regions.Values.GroupBy(r => r.Owner).Select(g => g.Count()).ToArray();
        Assert.Equal(8, mesh.State.Regions.Count);
        Assert.Equal(Math.Min(servers, 8), counts.Length);
        Assert.True(counts.Max() - counts.Min() <= 1);
        Assert.All(mesh.State.Regions.Values, r => Assert.Equal(servers > 1, r is { BackupSynced: true }));
    }

    [Fact]
    public void A_server_that_comes_later_gets_its_share_by_one_planned_move_at_a_time()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();

        mesh.Apply(Given.Registration(2));
        var movingMax = mesh.Settle();

        Assert.Equal(1, movingMax);
        Assert.Equal(2, mesh.RegionsOf(2));
        Assert.All(mesh.State.Regions.Values, r => Assert.True(r is { Open: true, BackupSynced: true }));
    }

    [Fact]
    public void A_new_leader_moves_nothing_before_it_has_heard_where_the_players_are()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        foreach (var region in SpawnRegions.Around(8000))
            mesh.Players[region] = 12;
        mesh.Settle();
        var owners = mesh.State.Regions.Values.Select(region => region.Owner).ToArray();

        mesh.Elect();
        mesh.Silent.Add(Given.Incarnation(1));
        var movingMax = mesh.Pass(TimeSpan.FromSeconds(1));
        mesh.Silent.Clear();
        movingMax = Math.Max(movingMax, mesh.Settle());

        Assert.Equal(0, movingMax);
        Assert.Equal(owners, mesh.State.Regions.Values.Select(region => region.Owner));
    }

    [Fact]
    public void A_region_is_not_moved_on_before_its_new_owner_was_heard()
    {
        var mesh = new PlannedMesh(Given.Servers(4));
        mesh.Settle();
        var moved = mesh.State.Regions.Values.First(region => region.Owner == Given.Holder(0));
        mesh.Apply(new MeshCommand.Move(moved.Id, moved.Epoch));
        mesh.Apply(new MeshCommand.Release(moved.Owner.Incarnation, [new(moved.Id, moved.Epoch)], Leaving: false, default));
        mesh.Apply(new MeshCommand.TakeOver(moved.Id, moved.Epoch + 1, moved.Backup!.Value.Incarnation, Stranger: null));
        mesh.Apply(new MeshCommand.Open(moved.Id, moved.Epoch + 1));
        Assert.True(mesh.State.Regions[moved.Id] is { Open: true, BackupSynced: true });

        var plan = Given.Plan(mesh.State, mesh.Reports, mesh.Rules, mesh.Now);

        Assert.DoesNotContain(plan, command => command is MeshCommand.Move move && move.Region == moved.Id);
    }

    [Fact]
    public void A_server_without_a_region_gets_one_at_once_even_if_all_have_just_changed_their_owner()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        for (var server = 0; server < 3; server++)
            mesh.Apply(new MeshCommand.DeclareDead(Given.Incarnation(server), default));
        mesh.Apply(Given.Registration(0, start: 2));
        mesh.Apply(Given.Registration(1, start: 2));
        mesh.Pass(TimeSpan.FromSeconds(5));
        mesh.Apply(Given.Registration(2, start: 2));

        mesh.Pass(TimeSpan.FromSeconds(5));

        Assert.Equal(1, mesh.State.Regions.Values.Count(region => region.Owner == Given.Holder(2, start: 2)));
    }

    [Fact]
    public void A_crowd_is_divided_over_servers_and_united_when_it_has_been_gone_for_long()
    {
        var mesh = new PlannedMesh(Given.Servers(4));
        mesh.Settle();
        mesh.Players[Given.Region] = 80;
        mesh.Pass(TimeSpan.FromMinutes(3));

        var parts = Enumerable.Range(0, 8).Select(i => mesh.State.Regions[Given.Region.Child(i)]).ToArray();
        Assert.Equal(15, mesh.State.Regions.Count);
        Assert.True(parts.Select(part => part.Owner).Distinct().Count() >= 3);

        mesh.Players[Given.Region] = 0;
        mesh.Pass(TimeSpan.FromSeconds(50));
        Assert.Equal(15, mesh.State.Regions.Count);

        mesh.Pass(TimeSpan.FromMinutes(2));
        Assert.Equal(8, mesh.State.Regions.Count);
        Assert.True(mesh.State.Regions[Given.Region] is { Open: true, BackupSynced: true });
        Assert.True(mesh.State.Regions[Given.Region].Epoch > parts.Max(part => part.Epoch));
    }

    [Fact]
    public void A_crowd_on_one_spot_is_divided_down_to_500_metres_and_no_further()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        mesh.Players[Given.Region] = 61;

        mesh.Pass(TimeSpan.FromMinutes(5));

        Assert.Equal(7 + 7 + 8, mesh.State.Regions.Count);
        Assert.Equal(8, mesh.State.Regions.Keys.Count(region => region.Level == 2));
    }

    [Fact]
    public void A_server_whose_ticks_take_too_long_has_its_fullest_region_divided_and_not_united_while_they_do()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();
        mesh.Players[Given.Region] = 16;
        var slow = mesh.State.Regions[Given.Region].Owner.Incarnation;
        mesh.LoadOf = server => new ReportedLoad(16, server.Incarnation == slow ? 10.5 : 2, 1, 100);

        mesh.Pass(TimeSpan.FromMinutes(4));

        Assert.DoesNotContain(Given.Region, mesh.State.Regions.Keys);
        Assert.All(mesh.State.Regions.Keys, region => Assert.True(region.Level > 0 || region != Given.Region));
    }

    [Fact]
    public void Where_all_servers_are_slow_nothing_is_divided_since_nobody_could_take_the_parts()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();
        mesh.Players[Given.Region] = 16;
        mesh.LoadOf = server => new ReportedLoad(16, 10.5, 1, 100);

        mesh.Pass(TimeSpan.FromMinutes(4));

        Assert.Contains(Given.Region, mesh.State.Regions.Keys);
    }

    [Fact]
    public void A_draining_server_gives_everything_away()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();

        mesh.Draining.Add(Given.Incarnation(1));
        mesh.Settle();

        Assert.Equal(0, mesh.RegionsOf(1));
        Assert.DoesNotContain(mesh.State.Regions.Values, r => r.Backup == Given.Holder(1));
        Assert.All(mesh.State.Regions.Values, r => Assert.True(r is { Open: true, BackupSynced: true }));
    }

    [Fact]
    public void A_server_that_an_operator_drains_stays_empty_after_a_new_start_until_that_is_taken_back()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        mesh.Apply(new MeshCommand.Drain("game-server-1", Drained: true));
        mesh.Settle();
        Assert.Equal(0, mesh.RegionsOf(1));

        mesh.Apply(Given.Registration(1, start: 2));
        mesh.Settle();
        Assert.DoesNotContain(mesh.State.Regions.Values, r => r.Owner.Server == "game-server-1");

        mesh.Apply(new MeshCommand.Drain("game-server-1", Drained: false));
        mesh.Pass(TimeSpan.FromMinutes(2));
        Assert.Contains(mesh.State.Regions.Values, r => r.Owner.Server == "game-server-1");
    }

    [Fact]
    public void While_balancing_is_paused_nothing_moves_but_away_from_a_draining_server()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();
        mesh.Apply(new MeshCommand.PauseBalancing(Paused: true));
        mesh.Apply(Given.Registration(2));
        Assert.Equal(0, mesh.Settle());

        mesh.Draining.Add(Given.Incarnation(0));
        mesh.Settle();
        Assert.Equal(0, mesh.RegionsOf(0));
    }

    [Fact]
    public void A_silent_server_is_suspected_after_two_seconds_and_its_regions_go_to_their_synced_backups()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        var backups = mesh.State.Regions.Values.Where(r => r.Owner == Given.Holder(0)).ToDictionary(r => r.Id, r => r.Backup);

        mesh.Silent.Add(Given.Incarnation(0));
        mesh.Pass(TimeSpan.FromSeconds(1.9));
        Assert.Equal(backups.Count, mesh.RegionsOf(0));

        mesh.Pass(TimeSpan.FromSeconds(0.3));
        Assert.Equal(ServerState.Suspect, mesh.State.Servers["game-server-0"].State);
        Assert.All(backups, b => Assert.Equal(b.Value, mesh.State.Regions[b.Key].Owner));
    }

    [Fact]
    public void Who_has_just_registered_is_not_silent_yet()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        mesh.Silent.Add(Given.Incarnation(3));
        mesh.Apply(new MeshCommand.Register(Given.Holder(3), Given.Addresses, 0, 0, default));
        mesh.Pass(TimeSpan.FromSeconds(1.9));
        Assert.Equal(ServerState.Ready, mesh.State.Servers["game-server-3"].State);

        mesh.Pass(TimeSpan.FromSeconds(0.3));
        Assert.Equal(ServerState.Suspect, mesh.State.Servers["game-server-3"].State);
    }

    [Theory]
    [InlineData(GossipState.Alive, 2.7)]
    [InlineData(GossipState.Suspect, 2)]
    [InlineData(GossipState.Dead, 2)]
    public void Who_is_silent_but_answers_others_keeps_its_regions_while_its_permission_may_last(GossipState state, double seconds)
    {
        var silent = Given.Incarnation(0).Value;
        var member = new GossipMember(silent, "game-server-0", GossipKind.GameServer, new IPEndPoint(IPAddress.Loopback, 7779));
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Reports.Gossip = new Dictionary<Guid, GossipOpinion> { [silent] = new(member, state) };
        mesh.Settle();

        mesh.Silent.Add(Given.Incarnation(0));
        mesh.Pass(TimeSpan.FromSeconds(seconds - 0.1));
        Assert.Equal(ServerState.Ready, mesh.State.Servers["game-server-0"].State);

        mesh.Pass(TimeSpan.FromSeconds(0.3));
        Assert.Equal(ServerState.Suspect, mesh.State.Servers["game-server-0"].State);
    }

    [Theory]
    [InlineData(GossipState.Alive, false, 2.7)]
    [InlineData(GossipState.Alive, true, 1)]
    [InlineData(GossipState.Suspect, false, 1)]
    public void A_new_leader_waits_long_for_a_server_unless_others_miss_it_too(GossipState state, bool isMissedByReplica, double seconds)
    {
        var (servers, silent) = (Given.Servers(2), Given.Holder(0));
        var address = new IPEndPoint(IPAddress.Loopback, 7779);
        var member = new GossipMember(silent.Incarnation.Value, silent.Server, GossipKind.GameServer, address);
        var reports = new MeshReports(TimeSpan.Zero);
        reports.Gossip = new Dictionary<Guid, GossipOpinion> { [member.Incarnation] = new(member, state) };
        reports.NamedLeases.Note(silent.Incarnation, TimeSpan.FromSeconds(1.5), TimeSpan.Zero);
        var due = TimeSpan.FromSeconds(seconds);
        var ofReplica = Given.Report(servers, Given.Incarnation(1), due);
        reports.Observe(ofReplica with { SilentOwners = isMissedByReplica ? [new(silent.Incarnation, Given.Region, due, IsHeir: true)] : [] });

        Assert.False(reports.IsMissed(silent.Incarnation, due * 0.99));
        Assert.True(reports.IsMissed(silent.Incarnation, due * 1.01));
    }

    [Fact]
    public void If_owner_and_backup_are_silent_at_once_the_region_waits_for_the_backup_and_not_for_ever()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        var region = mesh.State.Regions.Values.First(region => region.Owner == Given.Holder(0));
        mesh.Silent.Add(Given.Incarnation(0));
        mesh.Silent.Add(region.Backup!.Value.Incarnation);

        mesh.Pass(PlanRules.BackupBackWithin - TimeSpan.FromSeconds(1));
        Assert.Equal(region.Owner, mesh.State.Regions[region.Id].Owner);

        mesh.Pass(TimeSpan.FromSeconds(3));
        Assert.DoesNotContain(mesh.State.Regions[region.Id].Owner, new[] { region.Owner, region.Backup.Value });
    }

    [Fact]
    public void A_backup_that_was_silent_for_a_moment_takes_over()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        var region = mesh.State.Regions.Values.First(region => region.Owner == Given.Holder(0));
        mesh.Silent.Add(Given.Incarnation(0));
        mesh.Silent.Add(region.Backup!.Value.Incarnation);

        mesh.Pass(TimeSpan.FromSeconds(6));
        mesh.Silent.Remove(region.Backup.Value.Incarnation);
        mesh.Pass(TimeSpan.FromSeconds(3));

        Assert.True(mesh.State.Regions[region.Id].Open);
        Assert.Equal(region.Backup, mesh.State.Regions[region.Id].Owner);
    }

    [Fact]
    public void Silence_while_the_leader_itself_slept_proves_nothing()
    {
        var state = Given.OwnedRegion();
        var reports = new MeshReports(electedAt: TimeSpan.Zero);
        reports.Observe(Given.Report(state, Given.Incarnation(0), TimeSpan.Zero));
        reports.SleptUntil(TimeSpan.FromSeconds(30));

        var commands = Given.Plan(state, reports, Given.Rules, TimeSpan.FromSeconds(31));

        Assert.DoesNotContain(commands, c => c is MeshCommand.SetState);
    }

    [Fact]
    public void Without_fences_a_silent_owner_keeps_its_region_but_a_dead_one_does_not()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        mesh.Reports.FencesWritable = false;

        mesh.Silent.Add(Given.Incarnation(0));
        mesh.Pass(TimeSpan.FromSeconds(5));
        Assert.NotEqual(0, mesh.RegionsOf(0));

        mesh.Apply(new MeshCommand.DeclareDead(Given.Incarnation(0), default));
        mesh.Pass(TimeSpan.FromSeconds(0.2));
        Assert.Equal(0, mesh.RegionsOf(0));
    }

    [Fact]
    public void The_first_region_of_a_new_server_is_an_empty_one()
    {
        var mesh = new PlannedMesh(Given.Servers(1));
        mesh.Settle();
        foreach (var region in mesh.State.Regions.Keys.Skip(1))
            mesh.Players[region] = 5;

        mesh.Apply(Given.Registration(1));
        while (mesh.RegionsOf(1) == 0 && mesh.Now < TimeSpan.FromMinutes(1))
            mesh.Pass(TimeSpan.FromTicks(1));

        Assert.DoesNotContain(Assert.Single(mesh.State.Regions.Values, region => region.Owner == Given.Holder(1)).Id, mesh.Players.Keys);
    }

    [Fact]
    public void A_wanted_region_comes_and_goes_a_minute_after_the_last_wish()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();

        mesh.Wanted.Add(Far);
        mesh.Pass(TimeSpan.FromSeconds(1));
        Assert.True(mesh.State.Regions[Far] is { Open: true, Backup: not null });

        mesh.Wanted.Clear();
        mesh.Pass(TimeSpan.FromSeconds(50));
        Assert.True(mesh.State.Regions.ContainsKey(Far));

        mesh.Pass(TimeSpan.FromSeconds(15));
        Assert.False(mesh.State.Regions.ContainsKey(Far));
        Assert.Equal(8, mesh.State.Regions.Count);
    }

    [Fact]
    public void A_region_with_players_stays()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();
        mesh.Wanted.Add(Far);
        mesh.Pass(TimeSpan.FromSeconds(1));

        mesh.Wanted.Clear();
        mesh.Players[Far] = 3;
        mesh.Pass(TimeSpan.FromSeconds(90));

        Assert.True(mesh.State.Regions[Far] is { Open: true, Intent: not RegionIntent.Retire });
    }

    [Fact]
    public void Regions_of_a_replaced_start_go_to_live_servers_and_the_new_start_gets_some()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();

        mesh.Silent.Add(Given.Incarnation(0));
        mesh.Apply(Given.Registration(0, start: 2));
        mesh.Settle();

        Assert.DoesNotContain(mesh.State.Regions.Values, r => r.Owner.Incarnation == Given.Incarnation(0));
        Assert.True(mesh.State.Regions.Values.Count(r => r.Owner.Incarnation == Given.Incarnation(0, start: 2)) >= 2);
    }

    [Fact]
    public void A_backup_that_the_owner_lost_is_recorded_as_not_synced()
    {
        var state = Given.OwnedRegion();
        var reports = new MeshReports(electedAt: TimeSpan.Zero);
        var report = Given.Report(state, Given.Incarnation(0), TimeSpan.Zero);
        reports.Observe(report with { Held = [report.Held[0] with { SyncedBackup = default }] });

        var commands = Given.Plan(state, reports, Given.Rules, TimeSpan.FromSeconds(0.1));

        Assert.Contains(new MeshCommand.SetSynced(Given.Region, 1, Given.Incarnation(1), Synced: false), commands);
    }

    [Fact]
    public void A_new_owner_that_dies_before_it_was_heard_of_gives_the_region_back_to_the_one_that_handed_it_over()
    {
        var mesh = new PlannedMesh(Given.OwnedRegion().Apply((MeshCommand[])
        [
            new MeshCommand.Move(Given.Region, 1),
            new MeshCommand.Release(Given.Incarnation(0), [new(Given.Region, 1)], Leaving: false, default),
            new MeshCommand.TakeOver(Given.Region, 2, Given.Incarnation(1), null),
            new MeshCommand.DeclareDead(Given.Incarnation(1), default),
        ]));

        mesh.Pass(TimeSpan.FromSeconds(0.1));

        Assert.Equal(Given.Holder(0), mesh.State.Regions[Given.Region].Owner);
        Assert.Equal(3UL, mesh.State.Regions[Given.Region].Epoch);
    }

    [Fact]
    public void An_owner_that_released_gets_its_region_back_if_the_backup_died_before_the_take_over()
    {
        var mesh = new PlannedMesh(Given.OwnedRegion().Apply((MeshCommand[])
        [
            new MeshCommand.Move(Given.Region, 1),
            new MeshCommand.Release(Given.Incarnation(0), [new(Given.Region, 1)], Leaving: false, default),
            new MeshCommand.DeclareDead(Given.Incarnation(1), default),
        ]));

        mesh.Pass(TimeSpan.FromSeconds(0.1));

        Assert.Equal(Given.Holder(0), mesh.State.Regions[Given.Region].Owner);

        // The backup may have simulated epoch 2 (rule L8).
        Assert.Equal(3UL, mesh.State.Regions[Given.Region].Epoch);
    }

    [Fact]
    public void Players_are_spread_again_soon_after_a_rolling_update()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        for (var x = 0; x < 9; x++)
        {
            mesh.Wanted.Add(new RegionId(0, 2 * x + 4, 0, 0));
            mesh.Players[new RegionId(0, 2 * x + 4, 0, 0)] = 10;
        }

        mesh.Pass(TimeSpan.FromMinutes(3));
        for (var server = 2; server >= 0; server--)
        {
            mesh.Draining.Add(Given.Incarnation(server));
            mesh.Pass(TimeSpan.FromSeconds(5));
            mesh.Apply(new MeshCommand.DeclareDead(Given.Incarnation(server), default));
            mesh.Apply(Given.Registration(server, start: 2));
            mesh.Pass(TimeSpan.FromSeconds(1));
        }

        mesh.Pass(TimeSpan.FromSeconds(10));

        Assert.All(mesh.Wanted.CountBy(region => mesh.State.Regions[region].Owner), owned => Assert.InRange(owned.Value, 2, 4));
    }

    [Fact]
    public void A_draining_server_stays_the_backup_of_what_it_handed_over_until_the_new_owner_is_heard()
    {
        var state = Given.OwnedRegion().Apply((MeshCommand[])
        [
            new MeshCommand.SetState(Given.Incarnation(0), ServerState.Draining),
            new MeshCommand.Move(Given.Region, 1),
            new MeshCommand.Release(Given.Incarnation(0), [new(Given.Region, 1)], Leaving: false, default),
        ]);
        var reports = new MeshReports(electedAt: TimeSpan.Zero);
        var taken = state.Apply(Given.Plan(state, reports, Given.Rules, TimeSpan.FromSeconds(0.1)));
        Assert.True(taken.Regions[Given.Region] is { Epoch: 2, BackupSynced: true });
        Assert.Equal(Given.Holder(0), taken.Regions[Given.Region].Backup);

        var open = taken.Apply(new MeshCommand.Open(Given.Region, 2));
        reports.Observe(Given.Report(open, Given.Incarnation(1), TimeSpan.FromSeconds(0.2)));
        Given.Plan(open, reports, Given.Rules, TimeSpan.FromSeconds(0.2));
        Assert.Equal(Given.Holder(2), reports.Changes.Of(Given.Region)?.Next);
    }

    [Fact]
    public void A_crowded_server_sheds_a_busy_region_to_a_calm_one_that_has_fewer()
    {
        var mesh = new PlannedMesh(Given.Servers(3));
        mesh.Settle();
        var crowded = mesh.State.Regions.Values.GroupBy(r => r.Owner).First(g => g.Count() == 3).ToArray();
        foreach (var region in crowded)
            mesh.Players[region.Id] = 20;

        mesh.Settle();

        var players = mesh.State.Regions.Values.GroupBy(r => r.Owner).Select(g => g.Sum(r => mesh.Players.GetValueOrDefault(r.Id))).ToArray();
        Assert.True(players.Max() <= 40);
    }

    [Fact]
    public void A_server_that_comes_later_gets_a_region_though_all_players_are_in_one_and_its_neighbours_are_on_the_same_server()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();
        mesh.Players[Given.Region] = 45;
        mesh.Pass(TimeSpan.FromMinutes(3));

        mesh.Apply(Given.Registration(2));
        mesh.Settle();

        Assert.NotEqual(0, mesh.RegionsOf(2));
        Assert.Equal(3, mesh.State.Regions.Values.Select(r => r.Owner).Distinct().Count());
    }

    [Fact]
    public void Around_a_crowd_that_is_not_divided_the_neighbours_go_and_the_crowd_stays()
    {
        var mesh = new PlannedMesh(Given.Servers(3)) { Rules = Given.Rules with { DividesRegions = false } };
        mesh.Settle();
        var owner = mesh.State.Regions[Given.Region].Owner;
        foreach (var (id, _) in mesh.State.Regions)
            mesh.Players[id] = id == Given.Region ? 45 : 2;
        mesh.Pass(TimeSpan.FromMinutes(5));

        var region = mesh.State.Regions[Given.Region];
        Assert.Equal(owner, region.Owner);
        Assert.Single(mesh.State.Regions.Values, r => r.Owner == owner);

        mesh.Players[Given.Region] = 50;
        mesh.Pass(TimeSpan.FromMinutes(2));
        Assert.Equal(owner, mesh.State.Regions[Given.Region].Owner);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(60)]
    public void A_crowd_gets_its_server_to_itself_although_its_neighbours_would_rather_be_with_it(int playersOfSecondCrowd)
    {
        var servers = MeshState.Empty.Apply(Enumerable.Range(0, 3).Select(i => Given.Registration(i) with { PlayersMax = 0 }));
        var mesh = new PlannedMesh(servers) { Rules = Given.Rules with { DividesRegions = false } };
        mesh.Settle();
        var owner = mesh.State.Regions[Given.Region].Owner;
        mesh.Players[Given.Region] = 300;
        mesh.Players[mesh.State.Regions.Values.First(other => other.Owner == owner && other.Id != Given.Region).Id] = playersOfSecondCrowd;

        mesh.Pass(TimeSpan.FromMinutes(3));

        Assert.Equal(Given.Region, Assert.Single(mesh.State.Regions.Values, region => region.Owner == owner).Id);
        mesh.Pass(TimeSpan.FromMinutes(3));
        Assert.Equal(0, mesh.Pass(TimeSpan.FromMinutes(5)));
    }

    [Fact]
    public void A_server_that_is_too_busy_gives_players_away_though_it_has_no_more_than_others_and_does_not_get_them_back()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();
        foreach (var (id, _) in mesh.State.Regions)
            mesh.Players[id] = 5;

        // Its ticks take three times as long as those of the other.
        mesh.LoadOf = server => new ReportedLoad(0, 0.15 * (server.Name == "game-server-0" ? 3 : 1) * 5 * mesh.RegionsOf(server.Name[^1] - '0'), 0, 0);
        mesh.Pass(TimeSpan.FromMinutes(1));
        Assert.Equal(4, mesh.RegionsOf(0));

        mesh.LoadOf = server => new ReportedLoad(0, 0.2 * (server.Name == "game-server-0" ? 3 : 1) * 5 * mesh.RegionsOf(server.Name[^1] - '0'), 0, 0);
        mesh.Pass(TimeSpan.FromMinutes(10));
        Assert.Equal(3, mesh.RegionsOf(0));
    }

    [Fact]
    public void A_settled_mesh_plans_nothing()
    {
        var mesh = new PlannedMesh(Given.Servers(5));
        mesh.Settle();

        Assert.Empty(Given.Plan(mesh.State, mesh.Reports, Given.Rules, mesh.Now));
    }
}
