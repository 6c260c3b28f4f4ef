using System.Net;
using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Registration;

public sealed class StuckPlannerTests
{
    [Fact]
    [Trait("Tier", "2")]
    public async Task A_leader_whose_planner_is_stuck_resigns_and_fails_its_liveness_probe_until_it_recovers()
    {
        await using var cluster = await CoordinatorCluster.StartAsync(await SharedPostgres.CreateDatabaseAsync());
        var services = await Task.WhenAll(Enumerable.Range(0, 3).Select(cluster.ServicesAsync));
        var stuck = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        var release = new TaskCompletionSource();
        new Thread(HoldTheLeadersLock) { IsBackground = true }.Start();
        using var http = new HttpClient();
        try
        {
            var leader = await stuck.Task.WaitAsync(Wait.Limit);
            await Wait.UntilAsync(async () => await ProbeAsync(leader) == HttpStatusCode.ServiceUnavailable, "the probe fails");
            await Wait.UntilAsync(
                () => services.Where((_, i) => i != leader).Any(other => other.GetRequiredService<IMeshLog>().Leading is not null),
                "another coordinator leads");
        }
        finally
        {
            release.SetResult();
        }

        await Wait.UntilAsync(async () => await ProbeAsync(await stuck.Task) == HttpStatusCode.OK, "the probe passes again");

        async Task<HttpStatusCode> ProbeAsync(int index) => (await http.GetAsync($"{cluster.HttpAddress(index)}/health")).StatusCode;

        void HoldTheLeadersLock()
        {
            for (var i = 0; !release.Task.IsCompleted; i = (i + 1) % services.Length)
            {
                services[i].GetRequiredService<LeaderDesk>().TryLead((_, _, _) =>
                {
                    stuck.SetResult(i);
                    release.Task.Wait();
                });
            }
        }
    }
}
