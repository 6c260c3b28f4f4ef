using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Ops.Announcements;
using PlanetarySurvival.Testing;
using StackExchange.Redis;

namespace PlanetarySurvival.Ops.Tests;

public sealed class SayCommandTests
{
    [Fact]
    public async Task It_says_how_many_servers_pass_it_on_and_admits_when_nobody_does()
    {
        await using var redis = await RedisServer.StartAsync();
        var nobody = await SayAsync("Hello?", redis.ConnectionString);
        await using var server = await ConnectionMultiplexer.ConnectAsync(redis.ConnectionString);
        var heard = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
        await server.GetSubscriber().SubscribeAsync(RedisChannel.Literal(CacheKeys.Announcements), (_, text) => heard.TrySetResult(text));

        var somebody = await SayAsync("The mesh restarts at noon.", redis.ConnectionString);
        await redis.StopAsync();
        var away = await SayAsync("Hello?", $"localhost:{redis.Port},password=secret");

        Assert.Equal((3, ""), (nobody.Code, nobody.Output));
        Assert.StartsWith("The announcement was not delivered: no game server is subscribed", nobody.Errors);
        Assert.Equal((0, "Game servers that received the announcement: 1.\n"), (somebody.Code, somebody.Output));
        Assert.Equal("Warning: this change is not in the audit log. No database is set; pass --database.\n", somebody.Errors);
        Assert.Equal("The mesh restarts at noon.", Announcement.Parse(await heard.Task)?.Text);
        Assert.Equal((2, ""), (away.Code, away.Output));
        Assert.StartsWith($"The announcement was not delivered: Redis at localhost:{redis.Port} is unreachable.", away.Errors);
    }

    [Theory]
    [InlineData("")]
    [InlineData("two\nlines")]
    public async Task What_players_could_not_say_is_a_wrong_command_line(string text) => Assert.Equal(1, (await SayAsync(text, "127.0.0.1:1")).Code);

    private static Task<OpsRun> SayAsync(string text, string cache) =>
        OpsRun.OfAsync((output, errors) => [SayCommand.Create(output, errors)], "say", text, "--cache", cache);
}
