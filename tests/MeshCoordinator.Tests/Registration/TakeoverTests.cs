using System.Net;
using System.Reflection;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Registration;

/// <summary>Two clusters of coordinators on one database.</summary>
[Trait("Tier", "2")]
public sealed class TakeoverTests
{
    [Fact]
    public async Task A_second_cluster_stands_by_until_a_takeover_and_then_the_first_one_does()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using (var source = NpgsqlDataSource.Create(database))
            await new MigrationRun(source, "GameServer", Migration.ReadAll(Assembly.Load("GameServer"))).ApplyAsync(default);
        await using var first = await CoordinatorCluster.StartAsync(database);
        await using var second = CoordinatorCluster.Launch(database);
        var services = await first.ServicesAsync(0);
        var replaced = services.GetRequiredService<IMeshLog>().Group;
        var ends = await Task.WhenAll(Enumerable.Range(0, 3).Select(async index =>
            (await first.ServicesAsync(index)).GetRequiredService<IHostApplicationLifetime>().ApplicationStopping));
        await UntilStandingByAsync(second);

        Assert.Contains("not a standby", await RefusalAsync(first, force: true), StringComparison.Ordinal);
        Assert.Contains("No game server", await RefusalAsync(second, force: true), StringComparison.Ordinal);
        Assert.Contains("still writes", (await TakeOverWithServerAsync(second, force: false)).Text, StringComparison.Ordinal);
        var (status, text) = await TakeOverWithServerAsync(second, force: true);
        Assert.True(status < HttpStatusCode.MultipleChoices, text);

        var fences = (await second.ServicesAsync(0)).GetRequiredService<FenceStore>();
        Assert.Null(await fences.RaiseAsync(replaced, [], TestContext.Current.CancellationToken));
        await second.LeaderAsync();
        await Wait.UntilAsync(() => ends.All(end => end.IsCancellationRequested), "the replaced coordinators exit");
        for (var index = 0; index < 3; index++)
        {
            await first.KillAsync(index);
            first.Start(index);
        }

        await UntilStandingByAsync(first);
        Assert.DoesNotContain(second.Lines, line => line.Contains("has been replaced", StringComparison.Ordinal));
    }

    private static Task UntilStandingByAsync(CoordinatorCluster cluster) => Wait.UntilAsync(
        async () => (await Task.WhenAll(Enumerable.Range(0, 3).Select(cluster.TryGetMapAsync))).All(map => map?.Leadership.Standby == true),
        "all coordinators stand by");

    // An offer counts for three seconds, which a slow machine can miss.
    private static async Task<(HttpStatusCode Status, string Text)> TakeOverWithServerAsync(CoordinatorCluster cluster, bool force)
    {
        var result = (Status: default(HttpStatusCode), Text: "");
        await Wait.UntilAsync(
            async () =>
            {
                await OfferServerAsync(cluster);
                using var answer = await TakeOverAsync(cluster, force);
                result = (answer.StatusCode, await answer.Content.ReadAsStringAsync());
                return !result.Text.Contains("No game server", StringComparison.Ordinal);
            },
            "the standby counts the offered server");
        return result;
    }

    private static async Task OfferServerAsync(CoordinatorCluster cluster)
    {
        var reply = await cluster.Client(0).RegisterAsync(new()
        {
            Server = "game-server-0",
            Incarnation = ByteString.CopyFrom(Guid.NewGuid().ToByteArray()),
            Addresses = new() { GameHost = "127.0.0.1", GamePort = 7777, Grpc = "https://127.0.0.1:1", Http = "http://127.0.0.1:1" },
            PlayersMax = 1,
            RegionsMax = 1,
        });
        Assert.True(reply is { Ok: false, Leadership.Standby: true });
    }

    private static async Task<string> RefusalAsync(CoordinatorCluster cluster, bool force)
    {
        using var answer = await TakeOverAsync(cluster, force);
        Assert.Equal(HttpStatusCode.Conflict, answer.StatusCode);
        return (await answer.Content.ReadFromJsonAsync<Microsoft.AspNetCore.Mvc.ProblemDetails>())!.Detail!;
    }

    private static async Task<HttpResponseMessage> TakeOverAsync(CoordinatorCluster cluster, bool force)
    {
        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", CoordinatorCluster.Secret) } };
        return await http.PutAsync($"{cluster.HttpAddress(0)}/v1/mesh/takeover?by=ada&force={force}", null);
    }
}
