using Microsoft.Extensions.Logging;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Consensus;

[Trait("Tier", "2")]
public sealed class SlowRaftTests
{
    [Fact]
    public async Task Voters_elect_and_commit_although_each_handshake_and_request_outlasts_the_election_timeout()
    {
        await using var group = new RaftGroup();
        group.DelayTraffic(TimeSpan.FromMilliseconds(120));
        await group.StartAllAsync();
        await group.ProposeAsync(Given.Registration(0));

        await group.StopAsync(await group.LeaderAsync());

        await group.ProposeAsync(Given.Registration(1));
        await Wait.UntilAsync(() => group.Logs.All(log => log is null or { Applied.Servers.Count: 2 }), "the remaining voters applied both entries");
    }

    [Fact]
    public async Task A_new_leader_gives_up_quickly_on_each_request_to_its_hanging_predecessor()
    {
        await using var group = new RaftGroup();
        group.DelayTraffic(TimeSpan.Zero);
        await group.StartAllAsync();

        var hanging = await group.HangAsync(await group.LeaderAsync());

        await group.ProposeAsync(Given.Registration(0));

        // Each request that is given up costs a connection. With the long limit there would be six in the time that a test waits.
        var before = hanging.Ignored;
        await Wait.UntilAsync(() => hanging.Ignored >= before + 15, "the leader has given up 15 requests");
    }

    [Fact]
    public async Task A_voter_that_is_away_causes_no_error_and_no_warning_at_each_heartbeat()
    {
        using var logs = new CapturedLogs();
        using var loggers = LoggerFactory.Create(logging => logging.AddProvider(logs));
        await using var group = new RaftGroup { Loggers = loggers };
        await group.StartAllAsync();
        var away = (await group.LeaderAsync() + 1) % 3;

        await group.StopAsync(away);
        await group.ProposeAsync(Given.Registration(0));

        await Wait.UntilAsync(() => logs.Of("").Any(IsAboutIt), "the leader reports the missing voter");
        Assert.DoesNotContain(logs.Of(""), line => line.Level >= LogLevel.Error || (line.Level == LogLevel.Warning && IsAboutIt(line)));

        bool IsAboutIt(CapturedLine line) => line.Text.Contains($":{group.PortOf(away)}") && line.Text.Contains("unavailable");
    }
}
