using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>
/// A throw-away TLS certificate for the API of Aspire's orchestrator, which otherwise spends 1 to 7 s of each start on generating RSA keys. Aspire passes on
/// only a development certificate, so this one is marked as such. No resource trusts or serves it.
/// </summary>
internal sealed class OrchestratorCertificate : IDeveloperCertificateService, IDisposable
{
    private const string DevelopmentCertificateOid = "1.3.6.1.4.1.311.84.1.1";
    private const string ServerAuthenticationOid = "1.3.6.1.5.5.7.3.1";

    public ImmutableList<X509Certificate2> Certificates { get; } = [Create()];

    public bool SupportsContainerTrust => false;

    public bool UseForHttps => false;

    public bool TrustCertificate => false;

    /// <summary>The copies that Aspire has made for the orchestrator.</summary>
    public string[] CachedFiles()
    {
        var cache = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".aspire", "dev-certs", "https");
        var name = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Certificates[0].Thumbprint)));
        return Directory.Exists(cache) ? Directory.GetFiles(cache, $"{name}.*") : [];
    }

    public void Dispose() => Array.ForEach(CachedFiles(), File.Delete);

    private static X509Certificate2 Create()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("localhost");
        names.AddIpAddress(IPAddress.Loopback);
        names.AddIpAddress(IPAddress.IPv6Loopback);

        var request = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(ServerAuthenticationOid)], critical: false));
        request.CertificateExtensions.Add(new X509Extension(DevelopmentCertificateOid, [0], critical: false));
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddYears(1));
    }
}
