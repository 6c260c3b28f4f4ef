using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Consensus;

/// <summary>Three voters in this process, over real TCP and with logs on disk.</summary>
public sealed class RaftLogTests
{
    private const int Size = 3;

    [Fact]
    public async Task What_is_proposed_to_the_leader_is_applied_by_all()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();

        await group.ProposeAsync(Given.Registration(0), Given.Registration(1));

        await Wait.UntilAsync(
            () => group.Logs.All(log => log!.Applied.Servers.Count == 2 && log.Applied.Revision == group.Logs[0]!.Applied.Revision),
            "all voters have the same state with the entry");
    }

    [Fact]
    public async Task A_follower_proposes_nothing_and_confirms_nothing()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();

        // A round counts only if the same leader confirms a barrier after it, in the same term.
        await Wait.UntilAsync(
            async () =>
            {
                var index = await group.LeaderAsync();
                var (leader, follower) = (group.Logs[index]!, group.Logs[(index + 1) % Size]!);
                var term = leader.Leading;
                var isProposed = await follower.ProposeAsync([Given.Registration(0)], CancellationToken.None);
                var barrier = await follower.ReadBarrierAsync(CancellationToken.None);
                if (term is null || await leader.ReadBarrierAsync(CancellationToken.None) is null || !term.Equals(leader.Leading))
                    return false;

                Assert.False(isProposed);
                Assert.Null(barrier);
                return true;
            },
            "one leader lasts through a round");
    }

    [Fact]
    public async Task The_next_leader_has_the_state_and_goes_on()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        await group.ProposeAsync(Given.Registration(0));

        var old = await group.LeaderAsync();
        await group.StopAsync(old);
        var next = await group.LeaderAsync();

        Assert.NotEqual(old, next);
        Assert.True(group.Logs[next]!.Applied.Servers.ContainsKey("game-server-0"));
        await group.ProposeAsync(Given.Registration(1));
    }

    [Fact]
    public async Task A_leader_without_a_majority_confirms_nothing()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        var leader = await group.LeaderAsync();

        await group.StopAsync((leader + 1) % Size);
        await group.StopAsync((leader + 2) % Size);

        await Wait.UntilAsync(async () => await group.Logs[leader]!.ReadBarrierAsync(CancellationToken.None) is null, "the lonely leader confirms nothing");
        Assert.False(await group.Logs[leader]!.ProposeAsync([Given.Registration(0)], CancellationToken.None));
    }

    [Fact]
    public async Task A_restart_of_all_keeps_the_state()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        for (var i = 0; i < 20; i++)
            await group.ProposeAsync(new MeshCommand.Register(Given.Holder(i), Given.Addresses, 0, 0, default));
        for (var i = 0; i < Size; i++)
            await group.StopAsync(i);

        await group.StartAllAsync();
        await group.LeaderAsync();

        await Wait.UntilAsync(() => group.Logs.All(log => log!.Applied.Servers.Count == 20), "all voters have their state back");
    }

    [Fact]
    public async Task A_restart_from_a_snapshot_keeps_the_state()
    {
        await using var group = new RaftGroup { EntriesPerSnapshot = 10 };
        await group.StartAllAsync();
        for (var i = 0; i < 45; i++)
            await group.ProposeAsync(new MeshCommand.Register(Given.Holder(i), Given.Addresses, 0, 0, default));
        await Wait.UntilAsync(() => group.Logs.All(log => log!.Applied.Servers.Count == 45), "all voters applied everything");
        var snapshots = Path.Combine(Assert.Single(Directory.GetDirectories(group.FolderOf(0))), "snapshots");
        await Wait.UntilAsync(() => Directory.GetFiles(snapshots).Length > 0, "a snapshot is written");
        for (var i = 0; i < Size; i++)
            await group.StopAsync(i);

        await group.StartAllAsync();
        await group.LeaderAsync();

        await Wait.UntilAsync(() => group.Logs.All(log => log!.Applied.Servers.Count == 45), "all voters have their state back");
    }

    [Fact]
    public async Task A_voter_that_was_away_catches_up()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        var away = (await group.LeaderAsync() + 1) % Size;
        await group.StopAsync(away);
        for (var i = 0; i < 5; i++)
            await group.ProposeAsync(new MeshCommand.Register(Given.Holder(i), Given.Addresses, 0, 0, default));

        await group.StartAsync(away);

        await Wait.UntilAsync(() => group.Logs[away]!.Applied.Servers.Count == 5, "the voter caught up");
    }

    [Fact]
    public async Task Voters_that_are_known_by_names_find_each_other_and_their_leader()
    {
        await using var group = new RaftGroup(host: "localhost");
        await group.StartAllAsync();

        await group.ProposeAsync(new MeshCommand.Register(Given.Holder(1), Given.Addresses, 0, 0, default));

        await Wait.UntilAsync(
            async () => await group.LeaderAsync() is var leader && group.Logs.All(log => log!.Applied.Servers.Count == 1 && log.LeaderIndex == leader),
            "all know the same leader");
    }

    [Theory]
    [InlineData("127.0.0.1:7946", "127.0.0.1", 7946)]
    [InlineData("mesh-coordinator-0-service:7946", "mesh-coordinator-0-service", 7946)]
    [InlineData("127.0.0.1", null, 0)]
    [InlineData("mesh-coordinator-0", null, 0)]
    [InlineData("mesh-coordinator-0:0", null, 0)]
    [InlineData("mesh-coordinator-0:99999", null, 0)]
    [InlineData("http://there:1", null, 0)]
    [InlineData(":7946", null, 0)]
    [InlineData("", null, 0)]
    public void A_member_is_an_address_or_a_name_with_a_port(string text, string? host, int port) =>
        Assert.Equal(host is null ? null : new MemberAddress(host, port), MemberAddress.TryParse(text));

    [Fact]
    public async Task Strangers_at_the_port_change_nothing()
    {
        await using var group = new RaftGroup();
        await group.StartAllAsync();
        var noise = new byte[4096];
        new Random(1).NextBytes(noise);
        for (var i = 0; i < 50; i++)
        {
            using var stranger = new TcpClient();
            await stranger.ConnectAsync(IPAddress.Loopback, group.PortOf(i % 3));
            await stranger.GetStream().WriteAsync(noise.AsMemory(0, 1 + i * 80));
        }

        await group.ProposeAsync(Given.Registration(1));
    }
}
