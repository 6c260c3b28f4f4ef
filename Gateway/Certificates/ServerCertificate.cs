using System.Diagnostics.Metrics;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Options;

namespace PlanetarySurvival.Gateway.Certificates;

/// <summary>
/// What the Gateway shows over TLS: the newest whole pair that was in the files of <see cref="GatewayOptions"/>, and the development certificate
/// as long as there was none.
/// </summary>
internal sealed partial class ServerCertificate
{
    /// <summary>The files are read no more often.</summary>
    public static readonly TimeSpan ReadInterval = TimeSpan.FromSeconds(10);

    private readonly GatewayOptions _options;
    private readonly TimeProvider _time;
    private readonly ILogger<ServerCertificate> _logger;
    private readonly Lock _lock = new();
    private SslStreamCertificateContext? _current;
    private string? _pem;
    private long _readAt;

    public ServerCertificate(IOptions<GatewayOptions> options, IMeterFactory meters, TimeProvider time, ILogger<ServerCertificate> logger)
    {
        (_options, _time, _logger) = (options.Value, time, logger);
        meters.Create("PlanetarySurvival.Gateway").CreateObservableGauge(
            "gateway_certificate_expiry_timestamp_seconds", () => new DateTimeOffset(Current.TargetCertificate.NotAfter).ToUnixTimeSeconds(),
            description: "Expiry of the HTTPS certificate, as a Unix timestamp.");
    }

    /// <summary>The certificate for a connection that begins now.</summary>
    public SslStreamCertificateContext Current
    {
        get
        {
            lock (_lock)
            {
                // Whatever watches files for changes misses some on network drives and mounted secrets. Reading two small files costs less than a handshake.
                if (_options is { CertificateFile: { Length: > 0 } certificate, KeyFile: { } key } &&
                    (_pem is null || _time.GetElapsedTime(_readAt) >= ReadInterval))
                    Read(certificate, key);

                return _current ??= SslStreamCertificateContext.Create(
                    DevelopmentCertificate.Get(_options.DataFolder, _time.GetUtcNow()), additionalCertificates: null, offline: true);
            }
        }
    }

    /// <summary>What cannot be read or does not belong together leaves the certificate as it is: the other half may be on its way.</summary>
    private void Read(string certificate, string key)
    {
        var before = _pem;
        _pem = "";
        _readAt = _time.GetTimestamp();
        try
        {
            _pem = $"{File.ReadAllText(certificate)}\n{File.ReadAllText(key)}";
            if (_pem == before)
                return;

            _current = Parse(_pem);
            Log.Shown(_logger, certificate, _current.TargetCertificate.NotAfter.ToUniversalTime());
        }
        // ArgumentException: the key is that of another certificate.
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            if (_pem != before)
                Log.NotShown(_logger, certificate, key, problem.Message);
        }
    }

    private static SslStreamCertificateContext Parse(string pem)
    {
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(pem);
        using var pair = X509Certificate2.CreateFromPem(pem, pem);

        // Some platforms use only keys that came in with their certificate.
        var certificate = X509CertificateLoader.LoadPkcs12(pair.Export(X509ContentType.Pkcs12), password: null);
        return SslStreamCertificateContext.Create(certificate, chain, offline: true);
    }

    private static partial class Log
    {
        [LoggerMessage(4020, LogLevel.Information, "Loaded the TLS certificate {File}, valid until {End:u}.")]
        public static partial void Shown(ILogger logger, string file, DateTime end);

        [LoggerMessage(4021, LogLevel.Error, "Cannot load the TLS certificate {Certificate} with the key {Key}; keeping the previous certificate: {Problem}")]
        public static partial void NotShown(ILogger logger, string certificate, string key, string problem);
    }
}
