using k8s;
using k8s.Models;
using PlanetarySurvival.Testing;
using static PlanetarySurvival.AppHost.Tests.Cluster.ControlPlane;

namespace PlanetarySurvival.Integration.Tests.Cluster;

/// <summary>Scheduler and kubelet for the pods of game servers: each is a process on this machine, which joins a mesh that runs here.</summary>
internal sealed class LocalNode(Kubernetes cluster, MeshApplication mesh) : IAsyncDisposable
{
    private static readonly string[] Ports = ["Game", "Query", "Gossip", "Http", "Telemetry", "Grpc"];
    private static readonly string[] Shared = ["ConnectionStrings__", "Mesh__Coordinators__", "Mesh__Secret", "Tickets__", "Gossip__Seeds__"];

    private readonly Dictionary<string, Container> _containers = [];
    private readonly HttpClient _probe = new() { Timeout = TimeSpan.FromSeconds(30) };

    /// <summary>The pods that were told to end, in that order, and how many regions each had then.</summary>
    public List<(string Pod, long Regions)> Ended { get; } = [];

    /// <summary>Pods whose node is gone: nothing is heard of them any more.</summary>
    public HashSet<string> Lost { get; } = [];

    /// <summary>Does its work until something holds of the pods.</summary>
    public Task RunUntilAsync(Func<IList<V1Pod>, Task<bool>> condition, string what) => Wait.UntilAsync(
        async () =>
        {
            await Task.Delay(TimeSpan.FromMilliseconds(200));
            foreach (var pod in await PodsAsync())
                await SeeToAsync(pod);
            return await condition(await PodsAsync());
        },
        what, TimeSpan.FromMinutes(12));

    public Task KillAsync(string pod) => _containers[pod].Process.KillAsync();

    public static bool IsReady(V1Pod pod) =>
        pod.DeletionTimestamp() is null && (pod.Status.Conditions ?? []).Any(condition => condition is { Type: "Ready", Status: "True" });

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_containers.Values.Select(container => container.Process.DisposeAsync().AsTask()));
        _probe.Dispose();
    }

    private async Task<IList<V1Pod>> PodsAsync() =>
        (await cluster.CoreV1.ListNamespacedPodAsync(Namespace, labelSelector: "planetary-survival/role=game-server")).Items;

    private async Task SeeToAsync(V1Pod pod)
    {
        var name = pod.Name();
        if (Lost.Contains(name))
            return;

        if (pod.Spec.NodeName is null)
        {
            // One at a time: a start takes a core, and this machine is all nodes at once.
            if (pod.DeletionTimestamp() is not null || _containers.Values.Any(other => !other.IsReady))
                return;

            var binding = new V1Binding { Metadata = new() { Name = name }, Target = new() { Name = "here" } };
            await cluster.CoreV1.CreateNamespacedPodBindingAsync(binding, name, Namespace);
            await StartAsync(name);
        }
        else if (pod.DeletionTimestamp() is not null)
        {
            Ended.Add((name, (await mesh.MeshAsync()).Regions.Count(region => region.Owner == name)));
            _containers.Remove(name, out var container);
            await using var process = container!.Process;
            await process.TerminateAsync(TimeSpan.FromSeconds(pod.Metadata.DeletionGracePeriodSeconds!.Value));
            Assert.True(process.ExitCode == 0, process.Output);
            await cluster.CoreV1.DeleteNamespacedPodAsync(name, Namespace, gracePeriodSeconds: 0);
        }
        else if (_containers[name].Process is { HasExited: true } crashed)
        {
            await TellAsync(name, isReady: false, new() { ExitCode = crashed.ExitCode, Message = File.ReadAllText(MessageFile(name)) });
            await StartAsync(name);
        }
        else if (!_containers[name].IsReady && await Probe.IsReadyAsync(_probe, $"http://127.0.0.1:{_containers[name].Http}/ready"))
        {
            _containers[name] = _containers[name] with { IsReady = true };
            await TellAsync(name, isReady: true);
        }
    }

    private async Task StartAsync(string name)
    {
        if (_containers.Remove(name, out var former))
            await former.Process.DisposeAsync();

        var settings = mesh.SettingsOf("gateway").Concat(mesh.SettingsOf("mesh-coordinator-0")).DistinctBy(setting => setting.Key)
            .Where(setting => Shared.Any(start => setting.Key.StartsWith(start, StringComparison.Ordinal))).ToDictionary();
        foreach (var port in Ports)
            settings[$"Endpoints__{port}"] = $"{FreePorts.Next()}";
        settings["Mesh__Name"] = name;
        settings["Mesh__DrainingMax"] = "00:01:00";
        settings["Mesh__IncarnationFile"] = MessageFile(name);
        settings["Journal__Folder"] = Path.Combine(mesh.Folder, "world", name);

        // Compiled once, and not again and again in the background: that took the cores from those who play.
        settings["DOTNET_TieredCompilation"] = "0";

        var folder = AppContext.BaseDirectory.Replace(Path.Combine("tests", "Integration.Tests"), "GameServer", StringComparison.Ordinal);
        _containers[name] = new Container(ChildProcess.Start(folder, ["dotnet", "GameServer.dll"], settings), settings["Endpoints__Http"]);
    }

    private string MessageFile(string name) => Path.Combine(mesh.Folder, $"{name}.termination-log");

    private async Task TellAsync(string name, bool isReady, V1ContainerStateTerminated? end = null)
    {
        var status = new V1PodStatus
        {
            Phase = "Running",
            Conditions = [new() { Type = "Ready", Status = $"{isReady}", LastTransitionTime = DateTime.UtcNow }],
            ContainerStatuses = end is null ? null : [new() { Name = "game-server", LastState = new() { Terminated = end } }],
        };
        await cluster.CoreV1.PatchNamespacedPodStatusAsync(new V1Patch(new { status }, V1Patch.PatchType.MergePatch), name, Namespace);
    }

    private sealed record Container(ChildProcess Process, string Http, bool IsReady = false);
}
