using System.Collections.Specialized;
using System.Web;
using Amazon;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using Amazon.S3.Transfer;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>A part of a bucket at whoever speaks S3. Where that is and with which rights, the usual variables and files of AWS say.</summary>
internal sealed class BucketPlace : BackupPlace
{
    private static readonly TimeSpan AnswerTimeMax = TimeSpan.FromSeconds(30);
    private static readonly HttpClient Http = new(new SocketsHttpHandler { AllowAutoRedirect = false });

    private readonly string _words;
    private readonly string _bucket;
    private readonly string _prefix;
    private readonly NameValueCollection _query;
    private AmazonS3Client? _client;

    private BucketPlace(string words, Uri address)
    {
        _words = words;
        _bucket = address.Host;
        _prefix = $"{address.AbsolutePath.Trim('/')}/".TrimStart('/');
        _query = HttpUtility.ParseQueryString(address.Query);
    }

    public static new BucketPlace Parse(string words) =>
        Uri.TryCreate(words, UriKind.Absolute, out var address) && address is { Scheme: "s3", Host.Length: > 0 }
            ? new BucketPlace(Shown(words), address)
            : throw new CommandException(ExitCode.Usage, $"'{Shown(words)}' is not a valid backup location; expected {Forms}.");

    public override string ToString() => _words;

    public override async Task WriteAsync(string name, string file, CancellationToken cancellation)
    {
        var client = await ConnectAsync(cancellation);

        // Not all know Amazon's way to sign a body piece by piece; TLS makes it needless.
        var address = new Uri(client.DetermineServiceOperationEndpoint(new PutObjectRequest { BucketName = _bucket }).URL);
        var request = new TransferUtilityUploadRequest
        {
            BucketName = _bucket,
            Key = _prefix + name,
            FilePath = file,
            DisablePayloadSigning = address.Scheme == Uri.UriSchemeHttps,
        };
        using var transfer = new TransferUtility(client);
        await transfer.UploadAsync(request, cancellation);
    }

    public override async Task ReadAsync(string name, string file, CancellationToken cancellation)
    {
        using var transfer = new TransferUtility(await ConnectAsync(cancellation));
        await transfer.DownloadAsync(file, _bucket, _prefix + name, cancellation);
    }

    public override async Task<IEnumerable<string>> ListFilesAsync(CancellationToken cancellation)
    {
        var names = new List<string>();
        var client = await ConnectAsync(cancellation);
        var pages = client.Paginators.ListObjectsV2(new ListObjectsV2Request { BucketName = _bucket, Prefix = _prefix });
        await foreach (var found in pages.S3Objects.WithCancellation(cancellation))
            names.Add(found.Key[_prefix.Length..]);
        return names;
    }

    public override async Task DeleteAsync(string name, CancellationToken cancellation) =>
        await (await ConnectAsync(cancellation)).DeleteObjectAsync(_bucket, _prefix + name, cancellation);

    private async Task<AmazonS3Client> ConnectAsync(CancellationToken cancellation) =>
        _client ??= ClientIn(_query["AWS_REGION"] ?? await FindRegionAsync(cancellation));

    /// <summary>S3 names a bucket's region also with a refusal. The SDK does not follow its redirect. Null if it names none.</summary>
    private async Task<string?> FindRegionAsync(CancellationToken cancellation)
    {
        using var local = ClientIn(region: null);
        var bucket = local.DetermineServiceOperationEndpoint(new ListObjectsV2Request { BucketName = _bucket }).URL;
        using var request = new HttpRequestMessage(HttpMethod.Head, bucket);
        using var answer = await Http.SendAsync(request, cancellation).WaitAsync(AnswerTimeMax, cancellation);
        return answer.Headers.TryGetValues("x-amz-bucket-region", out var regions) ? regions.FirstOrDefault(name => name.Length > 0) : null;
    }

    // The parameters are those of CockroachDB's URLs.
    private AmazonS3Client ClientIn(string? region)
    {
        // Not all know Amazon's newer checksums, or buckets that are hosts. What is read is proven by its seal.
        var settings = new AmazonS3Config
        {
            ForcePathStyle = true,
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
        };
        if (_query["profile"] is { } profile)
            settings.Profile = new Profile(profile);
        if (_query["AWS_ENDPOINT"] is { } endpoint)
            settings.ServiceURL = endpoint.Contains("://", StringComparison.Ordinal) ? endpoint : $"https://{endpoint}";

        // The SDK forgets an address from the environment once it has been read, unless it is set again.
        if (region is not null && settings.ServiceURL is { } store)
            settings.ServiceURL = store;
        else if (region is not null)
            settings.RegionEndpoint = RegionEndpoint.GetBySystemName(region);
        settings.AuthenticationRegion = region;
        return (_query["AWS_ACCESS_KEY_ID"], _query["AWS_SECRET_ACCESS_KEY"], _query["AWS_SESSION_TOKEN"]) switch
        {
            ({ } id, { } secret, { } token) => new AmazonS3Client(id, secret, token, settings),
            ({ } id, { } secret, null) => new AmazonS3Client(id, secret, settings),
            _ => new AmazonS3Client(settings),
        };
    }
}
