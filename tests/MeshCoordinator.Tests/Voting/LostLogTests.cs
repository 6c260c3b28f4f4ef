using System.Diagnostics;
using PlanetarySurvival.MeshCoordinator.Tests.Consensus;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Voting;

/// <summary>Rule L7 over real Raft: logs that are lost, copied back or older than the mesh.</summary>
[Trait("Tier", "2")]
public sealed class LostLogTests
{
    [Fact]
    public async Task A_coordinator_that_lost_its_log_votes_again_only_after_its_old_vote_was_taken()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        await group.ProposeAsync(Given.Registration(0));
        var lost = (await group.LeaderAsync() + 1) % 3;
        var life = (await group.CardAsync(lost))!.Life;

        await group.LoseAsync(lost);
        await group.StartAsync(lost);

        await group.UntilVotersAsync(0, 1, 2);
        await Wait.UntilAsync(async () => await group.CardAsync(lost) is { Standing: Standing.Voting } card && card.Life != life, "it votes as somebody new");
        await Wait.UntilAsync(() => group.Logs[lost]!.Applied.Servers.Count == 1, "it has the state");
        Assert.Equal(1UL, group.Generations);
    }

    [Fact]
    public async Task A_log_that_was_copied_back_does_not_vote()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        var restored = (await group.LeaderAsync() + 1) % 3;
        var life = (await group.CardAsync(restored))!.Life;

        await group.StopAsync(restored);
        Copy(group.FolderOf(restored), group.FolderOf(restored) + "-copy");
        await group.StartAsync(restored);
        await Wait.UntilAsync(
            async () => await group.CardAsync(restored) is { Standing: Standing.Voting } card && card.Life == life, "it goes on with its log");
        await group.ProposeAsync(Given.Registration(0));
        await group.LoseAsync(restored);
        Directory.Move(group.FolderOf(restored) + "-copy", group.FolderOf(restored));
        await group.StartAsync(restored);

        await Wait.UntilAsync(async () => await group.CardAsync(restored) is { Standing: Standing.Voting } card && card.Life != life, "it has begun anew");
        await Wait.UntilAsync(() => group.Logs[restored]!.Applied.Servers.Count == 1, "it has the state");
    }

    [Fact]
    public async Task A_leader_stores_a_voter_that_it_has_added()
    {
        await using var group = new RaftGroup();
        await group.StartAsync(0);
        await group.StartAsync(1);
        await group.UntilVotersAsync(0, 1);

        await group.StartAsync(2);

        await Wait.UntilAsync(
            () => Enumerable.Range(0, 3).All(seat => new MembershipFolder(group.FolderOf(seat)).Read().Voters is [0, 1, 2]),
            "all have stored three voters");
    }

    [Fact]
    public async Task The_log_is_begun_anew_when_one_of_two_voters_has_lost_it()
    {
        await using var group = new RaftGroup();
        await group.StartAsync(0);
        await group.StartAsync(1);
        await group.UntilVotersAsync(0, 1);
        await group.StopAsync(1);
        await group.LoseAsync(0);

        await group.StartAllAsync();

        Assert.Equal(1UL, group.Logs[await group.LeaderAsync()]!.Applied.Generation);
    }

    [Fact]
    public async Task The_log_is_begun_anew_when_a_majority_has_lost_it_and_the_last_copy_is_given_up()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        await group.ProposeAsync(Given.Registration(0));
        for (var i = 0; i < 3; i++)
            await group.StopAsync(i);
        Directory.Delete(group.FolderOf(0), recursive: true);
        Directory.Delete(group.FolderOf(2), recursive: true);

        await group.StartAllAsync();

        await group.UntilVotersAsync(0, 1, 2);
        Assert.Equal(2UL, group.Generations);
        var state = group.Logs[await group.LeaderAsync()]!.Applied;
        Assert.Empty(state.Servers);
        Assert.Equal(1UL, state.Generation);
        Assert.True(state.Revision >= 1UL << 40);
    }

    [Fact]
    public async Task With_one_log_lost_and_one_voter_away_nothing_is_begun()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        await group.ProposeAsync(Given.Registration(0));
        for (var i = 0; i < 3; i++)
            await group.StopAsync(i);
        Directory.Delete(group.FolderOf(0), recursive: true);

        await group.StartAsync(0);
        await group.StartAsync(1);

        // Each round ends in a decision. Rounds are 100 ms apart, so 50 outlast the 3 s that a coordinator waits before it bootstraps.
        Array.Clear(group.Introductions);
        await Wait.UntilAsync(() => group.Introductions is [> 50, > 50, _], "both have decided 50 times");
        Assert.All(group.Logs, log => Assert.Null(log?.Leading));
        Assert.Equal(Standing.Empty, (await group.CardAsync(0))!.Standing);

        await group.StartAsync(2);
        await Wait.UntilAsync(async () => await group.CardAsync(0) is { Standing: Standing.Voting }, "the one without a log votes again");
        await group.UntilVotersAsync(0, 1, 2);
        Assert.Single(group.Logs[await group.LeaderAsync()]!.Applied.Servers);
        Assert.Equal(1UL, group.Generations);
    }

    [Fact]
    public async Task A_standby_takes_the_vote_of_a_voter_that_is_gone_and_whoever_comes_back_is_the_standby()
    {
        await using var group = new RaftGroup(size: 4) { ReplaceVoterAfter = TimeSpan.FromSeconds(2) };
        await group.StartAllAsync();
        await group.ProposeAsync(Given.Registration(0));
        var voters = (await group.CardAsync(await group.LeaderAsync()))!.Voters;
        var standby = Enumerable.Range(0, 4).Except(voters).Single();
        var gone = voters.First(seat => group.Logs[seat]!.Leading is null);

        await group.StopAsync(gone);
        await group.UntilVotersAsync([.. voters.Remove(gone).Add(standby).Order()]);
        await Wait.UntilAsync(() => group.Logs[standby]!.Applied.Servers.Count == 1, "the standby has the state");

        await group.StartAsync(gone);
        await Wait.UntilAsync(async () => await group.CardAsync(gone) is { Standing: Standing.Waiting }, "it is a standby now");
        await Wait.UntilAsync(() => group.Logs[gone]!.LeaderIndex is not null, "it knows the leader");
    }

    [Fact]
    public async Task Two_standbys_introduce_themselves_only_once_a_second()
    {
        await using var group = new RaftGroup(size: 5);
        await group.StartAllAsync();
        await group.ProposeAsync(Given.Registration(0));
        var voters = (await group.CardAsync(await group.LeaderAsync()))!.Voters;
        var standbys = Enumerable.Range(0, 5).Except(voters).ToArray();
        foreach (var seat in standbys)
            await Wait.UntilAsync(async () => await group.CardAsync(seat) is { Standing: Standing.Waiting, Beat: > 0 }, "it is a standby");

        // Each counts its introductions. A slow machine makes fewer, never more.
        var since = Stopwatch.StartNew();
        var first = (await group.CardAsync(standbys[0]))!.Beat;
        await Wait.UntilAsync(async () => (await group.CardAsync(standbys[0]))!.Beat >= first + 4, "it has introduced itself four times");

        Assert.InRange((await group.CardAsync(standbys[0]))!.Beat - first, 4ul, (ulong)since.Elapsed.TotalSeconds + 2);
    }

    [Fact]
    public async Task Coordinators_that_are_added_stand_by_although_the_others_do_not_list_them_yet()
    {
        await using var group = new RaftGroup(size: 7) { Listed = 3 };
        await Task.WhenAll(Enumerable.Range(0, 3).Select(group.StartAsync));
        await group.UntilVotersAsync(0, 1, 2);

        group.Listed = 7;
        await Task.WhenAll(Enumerable.Range(3, 4).Select(group.StartAsync));

        await Wait.UntilAsync(() => group.Logs.All(log => log!.LeaderIndex < 3), "all know the leader");
        Assert.Equal(1ul, group.Generations);
    }

    [Fact]
    public async Task After_changes_of_the_voters_a_restart_of_all_goes_on()
    {
        await using var group = new RaftGroup { EntriesPerSnapshot = 10 };
        await group.StartAllAsync();
        for (var i = 0; i < 15; i++)
            await group.ProposeAsync(Given.Registration(i));
        var lost = (await group.LeaderAsync() + 1) % 3;
        await group.LoseAsync(lost);
        await group.StartAsync(lost);
        await group.UntilVotersAsync(0, 1, 2);
        for (var i = 15; i < 30; i++)
            await group.ProposeAsync(Given.Registration(i));

        for (var i = 0; i < 3; i++)
            await group.StopAsync(i);
        await group.StartAllAsync();

        await group.UntilVotersAsync(0, 1, 2);
        await Wait.UntilAsync(() => group.Logs.All(log => log!.Applied.Servers.Count == 30), "all have their state back");
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var folder in Directory.GetDirectories(from, "*", SearchOption.AllDirectories))
            Directory.CreateDirectory(folder.Replace(from, to, StringComparison.Ordinal));
        foreach (var file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
            File.Copy(file, file.Replace(from, to, StringComparison.Ordinal));
    }
}
