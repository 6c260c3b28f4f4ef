using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>The machine's SeaweedFS, with one bucket and one user.</summary>
internal sealed class SeaweedServer : IAsyncDisposable
{
    public const string Bucket = "backups";

    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-seaweed-").FullName;
    private readonly int _s3 = FreePorts.Next();
    private readonly int _filer = FreePorts.Next();
    private readonly ChildProcess _process;

    private SeaweedServer() => _process = ChildProcess.Start(
        _folder,
        [
            "weed", "-logtostderr", "server", "-dir=.", "-ip=127.0.0.1", "-master.telemetry=false", "-master.raftHashicorp",
            $"-master.port={FreePorts.Next()}", $"-volume.port={FreePorts.Next()}", $"-filer.port={_filer}",
            "-master.volumeSizeLimitMB=64", "-s3", "-s3.ip.bind=127.0.0.1", $"-s3.port={_s3}", "-s3.port.iceberg=0", "-s3.iam=false",
            .. ((string[])["master", "volume", "filer", "s3"]).Select(server => $"-{server}.port.grpc={FreePorts.Next()}"),
        ],
        [new("AWS_ACCESS_KEY_ID", "ada"), new("AWS_SECRET_ACCESS_KEY", "secret")]);

    /// <summary>It ends with the password.</summary>
    public string Query => $"AWS_ENDPOINT=http://127.0.0.1:{_s3}&AWS_REGION=us-east-1&AWS_ACCESS_KEY_ID=ada&AWS_SECRET_ACCESS_KEY=secret";

    /// <summary>Starts it. Skips the test if the machine has none.</summary>
    public static async Task<SeaweedServer> StartAsync()
    {
        SystemPart.Require(SystemPart.Find("weed") is not null, "SeaweedFS");
        var server = new SeaweedServer();
        try
        {
            await Wait.UntilAsync(server.TryCreateBucketAsync, "SeaweedFS listens");
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _process.KillAsync();
        await _process.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private async Task<bool> TryCreateBucketAsync()
    {
        Assert.False(_process.HasExited, _process.Output);
        using var http = new HttpClient();
        try
        {
            using var listening = await http.GetAsync($"http://127.0.0.1:{_s3}/status");
            using var created = await http.PostAsync($"http://127.0.0.1:{_filer}/buckets/{Bucket}/", null);
            created.EnsureSuccessStatusCode();
            return true;
        }
        catch (HttpRequestException refusal) when (refusal.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return false;
        }
    }
}
