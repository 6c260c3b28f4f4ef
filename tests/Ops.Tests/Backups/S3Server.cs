using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Xml.Linq;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>As much of S3 as small backups need, and STS's AssumeRoleWithWebIdentity, over HTTP, in memory.</summary>
internal sealed class S3Server : IAsyncDisposable
{
    private const int KeysPerPage = 2;
    private static readonly XNamespace Space = "http://s3.amazonaws.com/doc/2006-03-01/";
    private readonly HttpListener _listener = new();
    private readonly ConcurrentDictionary<string, byte[]> _files = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _serving;

    public S3Server()
    {
        Address = $"http://127.0.0.1:{FreePorts.Next()}/";
        _listener.Prefixes.Add(Address);
        _listener.Start();
        _serving = ServeAsync();
    }

    public string Address { get; }

    /// <summary>If set, requests that are not signed for it are refused. S3 sends a 301, after which the SDK would call Amazon.</summary>
    public string? Region { get; set; }

    /// <summary>The session token of the last request.</summary>
    public string? SessionToken { get; private set; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving;

        // No Stop before Close: Close would bind the port again, which another socket may have taken meanwhile.
        _listener.Close();
        _stop.Dispose();
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            HttpListenerContext context;
            try
            {
                context = await _listener.GetContextAsync().WaitAsync(_stop.Token);
            }
            catch (OperationCanceledException)
            {
                return;
            }

            using var body = new MemoryStream();
            await context.Request.InputStream.CopyToAsync(body);
            if (Region is not null && context.Request.Headers["Authorization"]?.Contains($"/{Region}/s3/", StringComparison.Ordinal) != true)
            {
                context.Response.StatusCode = (int)HttpStatusCode.Forbidden;
                context.Response.Headers["x-amz-bucket-region"] = Region;
                context.Response.Close();
                continue;
            }

            var answer = Answer(context.Request, body.ToArray());
            context.Response.StatusCode = (int)(answer is null ? HttpStatusCode.NotFound : HttpStatusCode.OK);
            context.Response.Headers["ETag"] = "\"an-etag\"";
            context.Response.ContentLength64 = answer?.Length ?? 0;
            await context.Response.OutputStream.WriteAsync(answer ?? []);
            context.Response.Close();
        }
    }

    private byte[]? Answer(HttpListenerRequest request, byte[] body)
    {
        var path = Uri.UnescapeDataString(request.Url!.AbsolutePath);
        SessionToken = request.Headers["X-Amz-Security-Token"];
        switch (request.HttpMethod)
        {
            case "POST" when body.AsSpan().IndexOf("WebIdentityToken=pod"u8) >= 0:
                return """
                    <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                      <AccessKeyId>id</AccessKeyId><SecretAccessKey>key</SecretAccessKey><SessionToken>role</SessionToken>
                      <Expiration>2100-01-01T00:00:00Z</Expiration>
                    </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                    """u8.ToArray();
            case "PUT":
                _files[path] = WithoutSignatures(body);
                return [];
            case "DELETE":
                _files.TryRemove(path, out _);
                return [];
            case "GET" when request.QueryString["list-type"] is not null:
                return List($"{path.TrimEnd('/')}/", request.QueryString["prefix"], request.QueryString["continuation-token"]);
            default:
                return _files.GetValueOrDefault(path);
        }
    }

    private byte[] List(string bucket, string? prefix, string? after)
    {
        var keys = _files.Keys.Where(key => key.StartsWith(bucket + prefix, StringComparison.Ordinal)).Select(key => key[bucket.Length..])
            .Where(key => string.CompareOrdinal(key, after) > 0).Order(StringComparer.Ordinal).ToArray();
        var page = keys.Take(KeysPerPage).ToArray();
        return System.Text.Encoding.UTF8.GetBytes(new XElement(
            Space + "ListBucketResult",
            new XElement(Space + "IsTruncated", page.Length < keys.Length),
            new XElement(Space + "NextContinuationToken", page.LastOrDefault()),
            page.Select(key => new XElement(Space + "Contents", new XElement(Space + "Key", key)))).ToString());
    }

    /// <summary>Without TLS, a body comes in pieces: their length in hex, a signature, a new line, the piece, a new line.</summary>
    private static byte[] WithoutSignatures(byte[] body)
    {
        using var plain = new MemoryStream();
        for (var rest = body.AsSpan(); rest.Length > 0;)
        {
            var length = int.Parse(rest[..rest.IndexOf((byte)';')], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            rest = rest[(rest.IndexOf("\r\n"u8) + 2)..];
            plain.Write(rest[..length]);
            rest = rest[(length + 2)..];
        }

        return plain.ToArray();
    }
}
