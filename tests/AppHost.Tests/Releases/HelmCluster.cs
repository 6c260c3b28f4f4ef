using k8s;
using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Cluster;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>One API server for the tests of releases, which run one after the other. It starts when the first one needs it.</summary>
[CollectionDefinition]
public sealed class HelmCluster : ICollectionFixture<HelmCluster>, IAsyncDisposable
{
    /// <summary>Release 2.0.</summary>
    internal const string LastRelease = "3f13dab5";

    /// <summary>Release 1.3, the last that served plain HTTP by default and kept no key of its certificates' authority.</summary>
    internal const string OlderDefaults = "3d4dd7ab";

    /// <summary>Release 1.2, the last whose revisions hold the keys. An installation that began with it still has them.</summary>
    internal const string KeysInRevisions = "29ded457";

    private Task? _start;
    private int _releases;

    /// <summary>For the tests that are long, or in which the versions of Helm hardly differ.</summary>
    public static TheoryData<int> Versions { get; } = [.. Soak.Or<int[]>([4], [3, 4])];

    internal ControlPlane Plane { get; } = new();

    internal string Folder { get; } = Directory.CreateTempSubdirectory("planetary-releases-").FullName;

    public async ValueTask DisposeAsync()
    {
        await Plane.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
    }

    /// <summary>A release that is not installed yet, with namespaces of its own. Skips the test without that version of Helm.</summary>
    internal async Task<Release> NewReleaseAsync(int helm)
    {
        var program = await FindHelmAsync(helm);
        SystemPart.Require(program is not null, $"Helm {helm}, as helm or helm{helm},");
        await (_start ??= StartAsync());
        return new Release(this, program!, helm, $"planet{++_releases}");
    }

    /// <summary>The folder with the chart of one of the commits above.</summary>
    internal string ChartOf(string commit) => Path.Combine(Folder, commit);

    /// <summary>Does what the job controller and a kubelet would, for the job that Helm waits for. Returns it, if there is one.</summary>
    internal async Task<V1Job?> CompleteBackupAsync(string space)
    {
        var jobs = await Plane.Client.BatchV1.ListNamespacedJobAsync(space, fieldSelector: "metadata.name=backup-before-deployment");
        if (jobs.Items is not [{ Status.Succeeded: null } job])
            return null;

        var now = DateTime.UtcNow;
        job.Status = new()
        {
            StartTime = now,
            CompletionTime = now,
            Succeeded = 1,
            Conditions = [new() { Type = "SuccessCriteriaMet", Status = "True" }, new() { Type = "Complete", Status = "True" }],
        };
        return await Plane.Client.BatchV1.ReplaceNamespacedJobStatusAsync(job, job.Name(), space);
    }

    // Helm's field manager is the name of its file, so a link is followed.
    private static async Task<string?> FindHelmAsync(int major)
    {
        foreach (var name in ((string[])[$"helm{major}", "helm"]).Where(name => SystemPart.Find(name) is not null))
        {
            if ((await Published.ToolAsync(name, "version", "--short")).StartsWith($"v{major}.", StringComparison.Ordinal))
                return File.ResolveLinkTarget(SystemPart.Find(name)!, returnFinalTarget: true)?.FullName ?? SystemPart.Find(name);
        }

        return null;
    }

    private async Task StartAsync()
    {
        await Plane.StartAsync("garbagecollector", "-horizontalpodautoscaling", "-disruption");
        await Plane.DefineOperatorKindsAsync();
        foreach (var commit in (string[])[LastRelease, OlderDefaults, KeysInRevisions])
        {
            await ChildProcess.RunAsync(
                SourceRoot.Find(), ["sh", "-c", "git archive --prefix=$0/ $0:deploy/kubernetes | tar -x -C $1", commit, Folder]);
        }

        // The printed commands name the chart as a checkout has it.
        Directory.CreateSymbolicLink(Path.Combine(Folder, "deploy"), SourceRoot.Find("deploy"));
    }
}
