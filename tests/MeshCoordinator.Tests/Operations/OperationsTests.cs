using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Tests.Registration;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Operations;

/// <summary>The operators' HTTP API of three real coordinators.</summary>
public sealed class OperationsTests
{
    [Fact]
    public async Task A_server_is_emptied_through_any_coordinator_and_its_regions_have_a_history()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        var servers = await StartServersAsync(cluster);
        using var http = Operator();
        var follower = cluster.HttpAddress((await cluster.LeaderAsync() + 1) % 3) + "/v1/mesh";
        await Wait.UntilAsync(async () => await RegionsOfAsync("game-server-1") >= 2, "it has regions");
        var region = (await GetAsync(http, $"{follower}/regions?owner=game-server-1"))[0].GetProperty("id").GetString();

        Assert.Equal(HttpStatusCode.NoContent, (await http.PutAsync($"{follower}/servers/game-server-1/drain", null)).StatusCode);
        await Wait.UntilAsync(async () => await RegionsOfAsync("game-server-1") == 0, "it is empty");
        await Wait.UntilAsync(
            async () => (await GetAsync(http, $"{follower}/servers")).EnumerateArray().Any(server =>
                (server.GetProperty("name").GetString(), server.GetProperty("state").GetString(), server.GetProperty("drained").GetBoolean()) is
                ("game-server-1", "draining", true)),
            "it is shown as drained");

        await Wait.UntilAsync(
            async () => (await GetAsync(http, $"{follower}/regions/{region}")).GetProperty("owners") is { ValueKind: JsonValueKind.Array } owners &&
                owners.GetArrayLength() >= 2 && owners[owners.GetArrayLength() - 1].GetProperty("owner").GetString() == "game-server-1",
            "both owners are noted");

        // On a slow machine, game-server-0 can be a suspect for a moment, and is then not the last ready one.
        var refusal = default(HttpResponseMessage);
        await Wait.UntilAsync(
            async () =>
            {
                await http.DeleteAsync($"{follower}/servers/game-server-0/drain");
                await http.PutAsync($"{follower}/servers/game-server-2/drain", null);
                refusal = await http.PutAsync($"{follower}/servers/game-server-0/drain", null);
                return refusal.StatusCode == HttpStatusCode.Conflict;
            },
            "the last drain is refused");
        await AssertProblemAsync(HttpStatusCode.Conflict, "game-server-0 is the last ready server", refusal!);

        Assert.Equal(HttpStatusCode.NoContent, (await http.DeleteAsync($"{follower}/servers/game-server-1/drain")).StatusCode);
        await Wait.UntilAsync(async () => await RegionsOfAsync("game-server-1") > 0, "it has regions again");
        await Task.WhenAll(servers.Select(server => server.KillAsync()));

        async Task<int> RegionsOfAsync(string server) => (await GetAsync(http, $"{follower}/regions?owner={server}")).GetArrayLength();
    }

    [Fact]
    public async Task The_plan_is_shown_balancing_is_paused_and_what_is_wrong_is_explained()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        using var http = Operator();
        var mesh = cluster.HttpAddress(await cluster.LeaderAsync()) + "/v1/mesh";

        Assert.Equal(HttpStatusCode.NoContent, (await http.PutAsync($"{mesh}/balancing/pause", null)).StatusCode);
        var plan = await GetAsync(http, $"{mesh}/plan");
        Assert.True(plan.GetProperty("balancing_paused").GetBoolean());
        Assert.Equal(0, plan.GetProperty("steps").GetArrayLength());
        Assert.Equal(HttpStatusCode.NoContent, (await http.DeleteAsync($"{mesh}/balancing/pause")).StatusCode);
        Assert.False((await GetAsync(http, $"{mesh}/plan")).GetProperty("balancing_paused").GetBoolean());

        // The plan comes from the leader. The map is this coordinator's own copy, which follows later if another one leads by now.
        await Wait.UntilAsync(
            async () => !(await GetAsync(http, $"{mesh}/map")).GetProperty("balancing_paused").GetBoolean(), "the map shows that");

        await AssertProblemAsync(HttpStatusCode.NotFound, "Server 'nobody' does not exist", await http.PutAsync($"{mesh}/servers/nobody/drain", null));
        await AssertProblemAsync(HttpStatusCode.BadRequest, "'here' is not a valid region id", await http.GetAsync($"{mesh}/regions/here"));
        await AssertProblemAsync(HttpStatusCode.NotFound, "Region 0:7,7,7 is not active", await http.GetAsync($"{mesh}/regions/0:7,7,7"));

        using var stranger = new HttpClient();
        Assert.Equal(HttpStatusCode.Unauthorized, (await stranger.GetAsync($"{mesh}/servers")).StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, (await stranger.PutAsync($"{mesh}/balancing/pause", null)).StatusCode);

        // An election between the two requests changes the map.
        await Wait.UntilAsync(
            async () =>
            {
                using var map = await stranger.GetAsync($"{mesh}/map");
                using var again = new HttpRequestMessage(HttpMethod.Get, $"{mesh}/map") { Headers = { IfNoneMatch = { map.Headers.ETag! } } };
                return (await stranger.SendAsync(again)).StatusCode == HttpStatusCode.NotModified;
            },
            "an unchanged map is not sent again");

        var paths = (await GetAsync(http, new Uri(new Uri(mesh), "/openapi/v1.json").ToString())).GetProperty("paths").EnumerateObject().ToList();
        Assert.Equal(
            [
                "/v1/gossip", "/v1/mesh/balancing/pause", "/v1/mesh/clock", "/v1/mesh/clock/confirmation",
                "/v1/mesh/forfeit", "/v1/mesh/handlers", "/v1/mesh/handlers/{name}/off",
                "/v1/mesh/isolations", "/v1/mesh/isolations/{id}", "/v1/mesh/map",
                "/v1/mesh/plan", "/v1/mesh/regions", "/v1/mesh/regions/{region}",
                "/v1/mesh/regions/{region}/forfeit", "/v1/mesh/servers", "/v1/mesh/servers/{server}/drain",
                "/v1/mesh/standby", "/v1/mesh/takeover",
            ],
            paths.Select(path => path.Name).Order(StringComparer.Ordinal));
        Assert.All(paths.SelectMany(path => path.Value.EnumerateObject()), operation => Assert.True(operation.Value.TryGetProperty("summary", out _)));
        Assert.True(paths.Single(path => path.Name == "/v1/mesh/plan").Value.GetProperty("get").GetProperty("responses").TryGetProperty("401", out _));
    }

    [Fact]
    public async Task Only_a_region_that_waits_for_a_journal_can_be_forfeited_and_who_did_it_is_written_down()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        await using var source = NpgsqlDataSource.Create(database);
        using var migration = new StreamReader(typeof(OperationsTests).Assembly.GetManifestResourceStream("region-journals.sql")!);
        await ExecuteAsync(await migration.ReadToEndAsync());
        using var http = Operator();
        var regions = cluster.HttpAddress((await cluster.LeaderAsync() + 1) % 3) + "/v1/mesh/regions";

        // The next owner of the first has written nothing yet; the second's owner is at work; the third's rows are all there is.
        var (waiting, open, whole) = (new RegionId(0, 40, 3, 0), new RegionId(0, 41, 3, 0), new RegionId(0, 42, 3, 0));
        await NoteAsync(waiting, fence: 5, use: 2);
        await NoteAsync(open, fence: 4, use: 2);
        await NoteAsync(whole, fence: 5, use: 0);

        Assert.Equal(HttpStatusCode.NoContent, (await http.PutAsync($"{regions}/{waiting}/forfeit?by=ada", null)).StatusCode);
        foreach (var region in new[] { waiting, open, whole })
        {
            var answer = await http.PutAsync($"{regions}/{region}/forfeit?by=ada", null);
            await AssertProblemAsync(HttpStatusCode.NotFound, $"Region {region} has no journal to forfeit.", answer);
        }

        await AssertProblemAsync(HttpStatusCode.BadRequest, "'by' must be", await http.PutAsync($"{regions}/{waiting}/forfeit?by=", null));
        await using var command = source.CreateCommand(
            "SELECT region FROM region_journals WHERE journal = 1 AND forfeited_by = 'ada' AND forfeited_at <= now()");
        Assert.Equal((long)waiting.Packed, await command.ExecuteScalarAsync());

        // A region that no coordinator of this mesh has ever activated.
        var all = await http.PutAsync($"{cluster.HttpAddress(0)}/v1/mesh/forfeit?by=grace", null);
        Assert.Equal($$"""[{"region":"{{open}}","server":"game-server-7"}]""", await all.Content.ReadAsStringAsync());
        Assert.Equal("[]", await (await http.PutAsync($"{cluster.HttpAddress(1)}/v1/mesh/forfeit?by=grace", null)).Content.ReadAsStringAsync());
        await AssertProblemAsync(HttpStatusCode.BadRequest, "'by' must be", await http.PutAsync($"{cluster.HttpAddress(0)}/v1/mesh/forfeit?by=", null));

        async Task NoteAsync(RegionId region, int fence, int use)
        {
            await ExecuteAsync($"INSERT INTO region_journals VALUES ({(long)region.Packed}, 4, 100, 'game-server-7', {use})");
            await ExecuteAsync($"INSERT INTO region_fences VALUES ({(long)region.Packed}, {fence}, gen_random_uuid(), now())");
        }

        async Task ExecuteAsync(string sql)
        {
            await using var statement = source.CreateCommand(sql);
            await statement.ExecuteNonQueryAsync();
        }
    }

    private static HttpClient Operator() => new(new Patience(new SocketsHttpHandler()))
    {
        DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", CoordinatorCluster.Secret) },
    };

    private static async Task<FakeGameServer[]> StartServersAsync(CoordinatorCluster cluster)
    {
        var servers = Enumerable.Range(0, 3).Select(i => new FakeGameServer(cluster, $"game-server-{i}")).ToArray();
        foreach (var server in servers)
            await server.StartAsync();
        return servers;
    }

    private static async Task<JsonElement> GetAsync(HttpClient http, string address)
    {
        using var answer = JsonDocument.Parse(await http.GetStringAsync(address));
        return answer.RootElement.Clone();
    }

    private static async Task AssertProblemAsync(HttpStatusCode status, string detail, HttpResponseMessage answer)
    {
        Assert.Equal(status, answer.StatusCode);
        Assert.Equal("application/problem+json", answer.Content.Headers.ContentType?.MediaType);
        using var problem = JsonDocument.Parse(await answer.Content.ReadAsStringAsync());
        Assert.Contains(detail, problem.RootElement.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    /// <summary>Asks again while nobody leads, as whoever is told so should.</summary>
    private sealed class Patience(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellation)
        {
            while (true)
            {
                var answer = await base.SendAsync(request, cancellation);
                if (answer.StatusCode != HttpStatusCode.ServiceUnavailable)
                    return answer;

                answer.Dispose();
                await Task.Delay(TimeSpan.FromMilliseconds(500), cancellation);
            }
        }
    }
}
