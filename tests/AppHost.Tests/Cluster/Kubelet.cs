using k8s;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Cluster;

/// <summary>Does what a kubelet and the job controller would, in a cluster that has no nodes.</summary>
internal static class Kubelet
{
    /// <summary>Runs each new job for keys as a process, with the rights of its service account. Returns what they wrote.</summary>
    public static async Task<string> RunKeyJobsAsync(this ControlPlane plane, string space, int exitCode = 0)
    {
        var output = "";
        var jobs = await plane.Client.BatchV1.ListNamespacedJobAsync(space, labelSelector: "planetary-survival/role=ops-keys");
        foreach (var job in jobs.Items.Where(job => job.GetAnnotation("tests/ran") is null && job.DeletionTimestamp() is null))
        {
            var pod = job.Spec.Template.Spec;
            await using var ops = ChildProcess.Start(
                "/", ["dotnet", Path.Combine(AppContext.BaseDirectory, "Ops.dll"), .. pod.Containers.Single().Args],
                [new("KUBECONFIG", await plane.AccessOfAsync(pod.ServiceAccountName, space))]);
            await ops.WaitForExitAsync(Wait.Limit);
            Assert.True(ops.ExitCode == exitCode, ops.Output);
            output += ops.Output;
            var ran = new V1Patch("""{ "metadata": { "annotations": { "tests/ran": "true" } } }""", V1Patch.PatchType.MergePatch);
            await plane.Client.BatchV1.PatchNamespacedJobAsync(ran, job.Name(), space);
        }

        return output;
    }

    /// <summary>Makes the pods of a StatefulSet ready, but for the given ones, and waits until the StatefulSet has counted them.</summary>
    public static Task SetReadyAsync(this ControlPlane plane, string space, string name, params int[] down) => Wait.UntilAsync(
        async () =>
        {
            var pods = await plane.Client.CoreV1.ListNamespacedPodAsync(space, labelSelector: $"planetary-survival/role={name}");
            var changes = pods.Items.Select(pod => (Pod: pod, Ready: $"{!down.Any(one => pod.Name() == $"{name}-{one}")}"))
                .Where(one => one.Pod.Status.Conditions?.FirstOrDefault(state => state.Type == "Ready")?.Status != one.Ready).ToList();

            // One at a time, because a ready pod may let the controller replace another.
            foreach (var (pod, ready) in changes.OrderBy(one => one.Ready, StringComparer.Ordinal).Take(1))
            {
                var status = new V1PodStatus
                {
                    Phase = "Running",
                    Conditions = [new() { Type = "Ready", Status = ready, LastTransitionTime = DateTime.UtcNow.AddMinutes(-1) }],
                };
                await plane.Client.CoreV1.PatchNamespacedPodStatusAsync(
                    new V1Patch(new { status }, V1Patch.PatchType.MergePatch), pod.Name(), space);
            }

            var set = await plane.Client.AppsV1.ReadNamespacedStatefulSetAsync(name, space);
            return changes.Count == 0 && pods.Items.Count == set.Spec.Replicas && set.Status.ObservedGeneration == set.Generation()
                && (set.Status.ReadyReplicas ?? 0) == set.Spec.Replicas - down.Length;
        },
        $"the pods of {name} are ready");
}
