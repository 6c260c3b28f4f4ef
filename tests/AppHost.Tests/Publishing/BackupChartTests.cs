using System.Net;
using System.Text.RegularExpressions;
using System.Web;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>Where the chart's backups go.</summary>
[Trait("Tier", "2")]
public sealed class BackupChartTests : IDisposable
{
    private const string Password = "0123abcd";
    private const string Port = @"\b\d{4}\b";

    private readonly string _folder = Directory.CreateTempSubdirectory("backup-chart-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task By_default_the_jobs_reach_a_store_that_keeps_their_files_and_lets_nobody_else_in()
    {
        SystemPart.Require(SystemPart.Find("weed") is not null && SystemPart.Find("curl") is not null, "One of weed (SeaweedFS) and curl");
        var chart = await ClusterObjects.RenderAsync("kind");
        var (job, store) = (chart.Pod("backup-hourly").Spec.Containers[0], chart.Pod("backup-store").Spec.Containers[0]);
        var place = new Uri(job.Args[^1]["--to=".Length..].Replace("$(BACKUP_STORE_PASSWORD)", Password));
        var query = HttpUtility.ParseQueryString(place.Query);
        Assert.Equal("http://backup-store:8333", query["AWS_ENDPOINT"]);
        Assert.Equal(SecretOf(store, "AWS_SECRET_ACCESS_KEY"), SecretOf(job, "BACKUP_STORE_PASSWORD"));
        Assert.Equal(
            [true, true, false],
            ((string[])["cockroachdb", "backup-hourly", "gateway"]).Select(pod => chart.Permit(pod, "backup-store", 8333)));

        var ports = Regex.Matches(store.Command[^1], Port).ToDictionary(port => port.Value, _ => $"{FreePorts.Next()}");
        var file = $"http://127.0.0.1:{ports["8333"]}/{place.Host}{place.AbsolutePath}/file";
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        await using var server = ChildProcess.Start(_folder, Here(store.Command), Variables(Password));
        await Wait.UntilAsync(StartedAsync, "the startup probe succeeds");

        File.WriteAllText(Path.Combine(_folder, "sent"), "a backup");
        await CurlAsync("--upload-file", "sent");
        await CurlAsync("--output", "received");

        Assert.Equal("a backup", File.ReadAllText(Path.Combine(_folder, "received")));
        using var anonymous = await http.GetAsync(file, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Forbidden, anonymous.StatusCode);
        var readiness = new Uri(new Uri(file), store.ReadinessProbe.HttpGet.Path);
        using var ready = await http.GetAsync(readiness, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.OK, ready.StatusCode);
        await server.KillAsync();

        await using var open = ChildProcess.Start(_folder, Here(store.Command), Variables(password: ""));
        await open.WaitForExitAsync(Wait.Limit);
        Assert.Contains("has no password", open.Output, StringComparison.Ordinal);

        IEnumerable<string> Here(IList<string> command) =>
            command.Select(word => Regex.Replace(word.Replace("-dir=/data", "-dir=."), Port, port => ports[port.Value]));

        Dictionary<string, string> Variables(string password) =>
            new(store.Env.Where(one => one.Value is not null).ToDictionary(one => one.Name, one => one.Value))
            {
                ["AWS_SECRET_ACCESS_KEY"] = password,
                ["POD_IP"] = "127.0.0.1",
                ["TMPDIR"] = _folder,
            };

        async Task<bool> StartedAsync()
        {
            Assert.False(server.HasExited, server.Output);
            await using var probe = ChildProcess.Start(_folder, Here(store.StartupProbe.Exec.Command), Variables(Password));
            await probe.WaitForExitAsync(Wait.Limit);
            return probe.ExitCode == 0;
        }

        Task CurlAsync(params string[] more) => ChildProcess.RunAsync(
            _folder,
            [
                "curl", "--fail", "--noproxy", "*", "--retry", "30", "--retry-delay", "1", "--retry-connrefused",
                "--aws-sigv4", $"aws:amz:{query["AWS_REGION"]}:s3", "--header", "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                "--user", $"{query["AWS_ACCESS_KEY_ID"]}:{query["AWS_SECRET_ACCESS_KEY"]}", .. more, file,
            ]);
    }

    [Fact]
    public async Task Each_place_may_have_its_own_query_and_replaces_the_store()
    {
        var chart = await ClusterObjects.RenderAsync(
            "kind", "platform.backups.keysCopied=true,platform.backups.places={s3://near/a,s3://far/b?AWS_ENDPOINT=https://s3.test}");

        Assert.Equal(
            ["--to=s3://near/a/daily?AUTH=implicit", "--to=s3://far/b/daily?AWS_ENDPOINT=https://s3.test"],
            chart.Pod("backup-daily").Spec.Containers[0].Args.TakeLast(2));
        Assert.DoesNotContain(chart.Pods, pod => pod.Name == "backup-store");
    }

    /// <summary>Argo CD runs the hook before it applies anything, also at the first sync.</summary>
    [Fact]
    public async Task Without_a_cluster_the_backup_before_a_sync_runs_only_if_the_last_sync_set_up_the_same_access()
    {
        var first = await ClusterObjects.RenderAsync("kind");
        var update = await ClusterObjects.RenderAsync("kind", "platform.tag=next");
        var otherAccess = await ClusterObjects.RenderAsync("kind", "platform.backups.credentials=bucket");
        var recorded = $"--if-file=/access/{first.One<V1ConfigMap>("backup-access").Data.Keys.Single()}";

        Assert.Contains(recorded, Hook(update).Spec.Containers[0].Args);
        Assert.DoesNotContain(recorded, Hook(otherAccess).Spec.Containers[0].Args);
        Assert.NotEqual(Hook(first).Name, Hook(update).Name);

        var pod = Hook(otherAccess).Spec;
        Assert.Contains("pre-upgrade", first.One<V1ServiceAccount>(pod.ServiceAccountName).Metadata.Annotations["helm.sh/hook"]);
        Assert.All(
            pod.Volumes.Where(volume => volume.EmptyDir is null), one => Assert.True(one.Secret?.Optional ?? one.ConfigMap?.Optional));
        Assert.True(pod.Containers[0].EnvFrom.Single().SecretRef.Optional);
        Assert.True(pod.Containers[0].Env.Single(one => one.ValueFrom is not null).ValueFrom.SecretKeyRef.Optional);

        static PlannedPod Hook(ClusterObjects chart) =>
            chart.Pods.Single(one => one.Name.StartsWith("backup-before-deployment", StringComparison.Ordinal));
    }

    private static (string Name, string Key) SecretOf(V1Container container, string variable)
    {
        var secret = container.Env.Single(one => one.Name == variable).ValueFrom.SecretKeyRef;
        return (secret.Name, secret.Key);
    }
}
