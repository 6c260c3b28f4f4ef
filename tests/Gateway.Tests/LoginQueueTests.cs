using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Edge;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.Gateway.Tickets;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class LoginQueueTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task A_waiting_player_keeps_its_turn_at_another_gateway_and_does_not_use_up_the_limit_of_its_address()
    {
        fixture.Mesh.Reset();
        await using var other = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database,
            new Dictionary<string, string> { ["RateLimits__AddressRequestsPerMinute"] = "1", ["RateLimits__AddressRequestsBurst"] = "1" });
        await fixture.Gateway.FollowsAsync(fixture.Mesh);
        await other.FollowsAsync(fixture.Mesh);
        var (player, token) = await fixture.Gateway.LogInAsync(fixture.NewName());
        await fixture.SaveAsync(player, FakeMesh.RegionIds[0]);
        var (position, since) = (7u, new HashSet<long>());
        fixture.Mesh.Servers[0].Locate = request =>
        {
            since.Add(request.WaitingSince);
            return new LocateReply { QueuePosition = position, RoomSoon = position == 1 };
        };

        var pass = await WaitAsync(fixture.Gateway, "");
        for (position = 6; position > 0; position--)
            pass = await WaitAsync(other, pass);
        using var admitted = await other.PostAsync($"/v1/tickets?pass={pass}", null, token);

        Assert.Equal(HttpStatusCode.OK, admitted.StatusCode);
        Assert.InRange(Assert.Single(since), 1, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());

        async Task<string> WaitAsync(GatewayUnderTest gateway, string known)
        {
            using var answer = await gateway.PostAsync($"/v1/tickets?pass={known}", null, token);
            var problem = await answer.Content.ReadFromJsonAsync<JsonElement>();
            var retryAfter = position == 1 ? "1" : "4";
            Assert.Equal((HttpStatusCode.ServiceUnavailable, retryAfter), (answer.StatusCode, answer.Headers.RetryAfter?.ToString()));
            Assert.Equal(position, problem.GetProperty("queuePosition").GetUInt32());
            return problem.GetProperty("queuePass").GetString()!;
        }
    }

    [Fact]
    public void A_pass_counts_only_unchanged_for_its_player_and_for_a_while()
    {
        var (time, ada) = (new FakeTimeProvider(), new PlayerId(1));
        var passes = new QueuePasses(Options.Create(new TicketOptions { Secret = GatewayUnderTest.TicketSecret }), time);
        var since = time.GetUtcNow().AddHours(-1);
        var pass = passes.Issue(ada, since);

        Assert.Equal(since, passes.Read(ada, pass));
        Assert.Null(passes.Read(new PlayerId(2), pass));
        var changed = pass.Select((letter, i) => $"{pass[..i]}{(letter == 'A' ? 'Q' : 'A')}{pass[(i + 1)..]}");
        string?[] bad = [.. changed, null, "", pass[1..], new('ü', pass.Length), new(' ', pass.Length)];
        Assert.All(bad, text => Assert.Null(passes.Read(ada, text)));
        time.Advance(QueuePasses.Lifetime);
        Assert.Null(passes.Read(ada, pass));
    }
}
