using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// TLS between the programs of one mesh, without files: all derive the same key from the secret that they share, show a certificate of it, and take no other.
/// Whoever lacks the secret can neither connect nor be connected to, nor read what was recorded.
/// </summary>
public sealed class MeshCertificate
{
    /// <summary>The name in the certificate, which stands for the mesh and not for an address.</summary>
    public const string Name = "planetary-survival";

    private static readonly SslProtocols Protocol = HostPlatform.HasTls13 ? SslProtocols.Tls13 : SslProtocols.Tls12;
    private static readonly ConcurrentDictionary<string, MeshCertificate> Known = new(StringComparer.Ordinal);

    private readonly X509Certificate2 _certificate;
    private readonly byte[] _publicKey;

    /// <summary>That of a secret. A process has one secret, and makes its certificate once.</summary>
    public static MeshCertificate Of(string secret) => Known.GetOrAdd(secret, one => new MeshCertificate(one));

    // The key is derived for this purpose alone.
    private MeshCertificate(string secret)
    {
        using var key = ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = Scalar(secret) });
        var request = new CertificateRequest($"CN={Name}", key, HashAlgorithmName.SHA256);
        using var made = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200));

        // Some platforms use only keys that came in with their certificate.
        _certificate = X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pkcs12), password: null);
        _publicKey = _certificate.GetPublicKey();
    }

    /// <summary>For who connects.</summary>
    public SslClientAuthenticationOptions ForClient() => new()
    {
        TargetHost = Name,
        EnabledSslProtocols = Protocol,
        ClientCertificates = [_certificate],
        RemoteCertificateValidationCallback = IsOfTheMesh,
    };

    /// <summary>For who listens.</summary>
    public SslServerAuthenticationOptions ForServer() => new()
    {
        EnabledSslProtocols = Protocol,
        ServerCertificate = _certificate,
        ClientCertificateRequired = true,
        RemoteCertificateValidationCallback = IsOfTheMesh,
    };

    // TLS has proven that the peer has the private key. Nothing else that its certificate says matters.
    private bool IsOfTheMesh(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors) =>
        certificate is not null && CryptographicOperations.FixedTimeEquals(certificate.GetPublicKey(), _publicKey);

    // 31 bytes are below the order of the curve, and of the strength of AES-256's half.
    private static byte[] Scalar(string secret)
    {
        var scalar = new byte[32];
        HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), scalar.AsSpan(1), salt: [], "planetary-survival tls 1"u8);
        return scalar;
    }
}
