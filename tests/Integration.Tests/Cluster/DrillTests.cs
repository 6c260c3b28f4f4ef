using System.Diagnostics;
using System.Globalization;
using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Cluster;
using PlanetarySurvival.Client;
using PlanetarySurvival.Testing;
using static PlanetarySurvival.AppHost.Tests.Cluster.ControlPlane;

namespace PlanetarySurvival.Integration.Tests.Cluster;

/// <summary>
/// What a cluster does to game servers while people play. Kubernetes' own controllers decide by the chart, the coordinators have the rights that it gives
/// them, and pods are processes. Scaling, the update and the lost node are for a soak run, in which
/// <c>PLANETARY_SERVERS=10</c> grows to so many.
/// </summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
[Trait("Run", "Soak")]
public sealed class DrillTests(ITestOutputHelper output) : IAsyncDisposable
{
    private const int Players = 6;
    private static readonly int ServersMax = int.Parse(Environment.GetEnvironmentVariable("PLANETARY_SERVERS") ?? "5", CultureInfo.InvariantCulture);

    private readonly ControlPlane _plane = new();
    private readonly MeshApplication _mesh = new() { Lease = null, Servers = 0, HasPlay = false };
    private readonly List<Walker> _walkers = [];
    private LocalNode _node = null!;

    [Fact]
    public async Task Nobody_is_dropped_by_scaling_an_update_or_an_eviction_and_nothing_is_lost_with_a_container_or_a_node()
    {
        await StartAsync();

        await StepAsync($"3 to {ServersMax} servers", GrowAsync);
        await StepAsync("back to 3, by the coordinators", ShrinkAsync);
        await StepAsync("rolling update", UpdateAsync);
        await StepAsync("eviction", EvictAsync);
        Assert.Equal((0, 0), (Sum(seen => seen.SessionsLost), Sum(seen => seen.InputsLost)));

        await StepAsync("a container crashes", CrashAsync);
        await StepAsync("a node is lost", LoseNodeAsync);
        await Task.WhenAll(_walkers.Select(walker => walker.SettleAsync()));
        Assert.Equal(0, Sum(seen => seen.InputsSafeBroken));
        Assert.False(Said("Forbidden"), "The coordinators have asked for what the chart does not let them.");
    }

    public async ValueTask DisposeAsync()
    {
        await using (_plane)
        await using (_mesh)
        await using (_node)
            await Task.WhenAll(_walkers.Select(walker => walker.DisposeAsync().AsTask()));
    }

    private async Task StartAsync()
    {
        await _plane.StartAsync();
        await DeployAsync("1");

        // How busy this machine is shall not decide, and the more servers it has, the longer the next one takes to come.
        (string Name, string Value)[] settings =
        [
            ("KUBECONFIG", await _plane.AccessOfAsync("mesh-coordinator")), ("Cluster__Namespace", Namespace),
            ("Cluster__CalmFor", $"{TimeSpan.FromSeconds(7 * ServersMax)}"), ("Cluster__CpuShareMax", "1"), ("Cluster__TickMillisecondsMax", "10000"),
        ];
        _mesh.Settings.AddRange(from j in Enumerable.Range(0, 3) from one in settings select ($"mesh-coordinator-{j}", one.Name, one.Value));
        await _mesh.InitializeAsync();
        _node = new LocalNode(_plane.Client, _mesh);
        await UntilReadyAsync(3);
        await _mesh.App.ResourceNotifications.WaitForResourceHealthyAsync("gateway").WaitAsync(Wait.Limit);
        for (var i = 0; i < Players; i++)
        {
            _walkers.Add(await Walker.EnterAsync(_mesh, $"walker-{i}", relay: true));
            _walkers[i].Behaviour = Walker.AroundThePole;
        }
    }

    private async Task GrowAsync()
    {
        await _plane.RunAsync("kubectl", "scale", "-n", Namespace, "statefulset/game-server", $"--replicas={ServersMax}");
        await UntilReadyAsync(ServersMax);
        await _mesh.UntilAsync(now => now.Servers.Count(server => server.Regions > 0) > 3, "new servers have regions");
    }

    private async Task ShrinkAsync()
    {
        await UntilReadyAsync(3);
        Assert.Equal(Enumerable.Range(3, ServersMax - 3).Select(i => ($"game-server-{i}", 0L)).Order(), _node.Ended.Order());
    }

    private async Task UpdateAsync()
    {
        await DeployAsync("2");
        await UntilReadyAsync(3, pod => pod.Spec.Containers[0].Image == "game-server:2");
    }

    /// <summary>As when two nodes are emptied at once: the budget lets one go.</summary>
    private async Task EvictAsync()
    {
        await _node.RunUntilAsync(
            async _ => (await _plane.Client.PolicyV1.ReadNamespacedPodDisruptionBudgetAsync("game-server-budget", Namespace)).Status.DisruptionsAllowed == 1,
            "the budget has room");
        await AskAsync("game-server-1");
        Assert.Equal(HttpStatusCode.TooManyRequests, (await Assert.ThrowsAsync<HttpOperationException>(() => AskAsync("game-server-2"))).Response.StatusCode);
        await UntilReadyAsync(3);

        Task AskAsync(string pod) => _plane.Client.CoreV1.CreateNamespacedPodEvictionAsync(new V1Eviction { Metadata = new() { Name = pod } }, pod, Namespace);
    }

    private async Task CrashAsync()
    {
        await _node.KillAsync(_walkers[0].Read(client => client.Server));
        await _node.RunUntilAsync(_ => Task.FromResult(Said("The kubelet reported")), "the leader has the proof");
        await UntilReadyAsync(3);
    }

    /// <summary>Nobody says that it has ended. Its pod comes back only when the node is given up, and players do not wait for that.</summary>
    private async Task LoseNodeAsync()
    {
        // A region whose replica is just being exchanged would wait for the lost node's journal (rule R2).
        await Wait.UntilAsync(
            async () =>
            {
                var before = await _mesh.UntilAsync(map => map.Regions.All(region => region.Backup is not null), "all regions have replicas");
                await Task.Delay(TimeSpan.FromSeconds(3));
                return (await _mesh.UntilAsync(map => map.Leader is not null, "a leader")).Revision == before.Revision;
            },
            "rebalancing has ended");

        var pod = _walkers[0].Read(client => client.Server);
        _node.Lost.Add(pod);
        await _node.KillAsync(pod);
        await _walkers[0].UntilAsync(client => client.State == ClientState.Playing && client.Server != pod, "plays elsewhere");

        await _plane.Client.CoreV1.DeleteNamespacedPodAsync(pod, Namespace, gracePeriodSeconds: 0);
        _node.Lost.Clear();
        await UntilReadyAsync(3);
    }

    private async Task StepAsync(string name, Func<Task> step)
    {
        var time = Stopwatch.StartNew();
        await step();
        foreach (var (walker, safe) in _walkers.Select(walker => (walker, walker.Read(client => client.Statistics.InputsSafe))).ToArray())
            await walker.UntilAsync(client => client.State == ClientState.Playing && client.Statistics.InputsSafe > safe + 90, "plays on");
        output.WriteLine(
            $"{name}: {time.Elapsed.TotalSeconds:0} s. So far {Sum(seen => seen.Transfers)} changes of the server, " +
            $"{Sum(seen => seen.SessionsLost)} sessions lost, {Sum(seen => seen.InputsSafeBroken)} of {Sum(seen => seen.InputsSafe)} safe inputs taken back.");
    }

    private Task DeployAsync(string version) =>
        _plane.DeployAsync("--set", $"platform.scaling.game-server.max=100,parameters.game_server.game_server_image=game-server:{version}");

    private Task UntilReadyAsync(int count, Func<V1Pod, bool>? each = null) => _node.RunUntilAsync(
        pods => Task.FromResult(pods.Count == count && pods.All(pod => LocalNode.IsReady(pod) && each?.Invoke(pod) is not false)), $"{count} pods are ready");

    private long Sum(Func<ClientStatistics, long> what) => _walkers.Sum(walker => walker.Read(client => what(client.Statistics)));

    private bool Said(string words) => _mesh.Logs.Of("").Any(line => line.Text.Contains(words, StringComparison.Ordinal));
}
