using PlanetarySurvival.Client.Names;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Names;

[Trait("Tier", "2")]
public sealed class NameTests
{
    private static readonly PlayerId Other = new(77);

    [Fact]
    public async Task Names_are_looked_up_in_one_batch_and_only_once()
    {
        using var stage = new Stage();
        await stage.PlayAsync();
        var (client, third) = (stage.Client, new PlayerId(78));
        Assert.Equal([null, null, null, null, "ada"], new[] { Other, third, TestGateway.Deleted, default, Stage.Player }.Select(client.NameOf));

        Await(stage, () => client.NameOf(Other) is not null);
        Assert.Equal(["player-77", "player-78", null], new[] { Other, third, TestGateway.Deleted }.Select(client.NameOf));
        stage.Run(270);
        Assert.Equal(1, stage.Gateway.NameRequests);
    }

    [Fact]
    public async Task A_busy_gateway_is_asked_again_and_a_refusal_is_a_warning()
    {
        using var stage = new Stage();
        await stage.PlayAsync();
        stage.Client.Warned += _ => { };
        stage.Gateway.NamesStatus = 503;
        Await(stage, () => stage.Client.NameOf(Other) is null && stage.Gateway.NameRequests >= 2);
        Assert.Equal(ClientProblem.None, stage.Client.Warning);

        stage.Gateway.NamesStatus = 404;
        Await(stage, () => stage.Client.Warning.Reason != ProblemReason.None);
        var requests = stage.Gateway.NameRequests;
        stage.Run(900);
        Assert.Contains("returned 404", stage.Client.Warning.Text, StringComparison.Ordinal);
        Assert.Equal((ClientState.Playing, requests), (stage.Client.State, stage.Gateway.NameRequests));
    }

    [Fact]
    public async Task Batches_and_the_cache_are_bounded()
    {
        using var stage = new Stage();
        await stage.PlayAsync();
        using var cache = new NameCache(new BackgroundRequests(stage.Login, new GameClientOptions()));
        var players = Enumerable.Range(100, NameCache.KnownMax + 1).Select(id => new PlayerId((ulong)id)).ToList();
        var (unknown, now) = (players.ToList(), TimeSpan.Zero);
        await Wait.UntilAsync(
            () =>
            {
                unknown.RemoveAll(player => cache.Find(player) is not null);
                cache.Poll(now += TimeSpan.FromSeconds(1));
                return unknown.Count == 0;
            },
            "every name was known once");

        Assert.Equal(NameCache.KnownMax / NameCache.BatchMax + 1, stage.Gateway.NameRequests);
        Assert.Equal(NameCache.KnownMax, players.Count(player => cache.Find(player) is not null));
    }

    // The gateway responds in real time.
    private static void Await(Stage stage, Func<bool> condition) => stage.RunUntil(() =>
    {
        Thread.Sleep(1);
        return condition();
    });
}
