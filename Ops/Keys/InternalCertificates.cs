using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using k8s.Models;

namespace PlanetarySurvival.Ops.Keys;

/// <summary>Issues the missing certificates of the database, Redis and their clients, from the installation's own authority.</summary>
internal sealed class InternalCertificates(ClusterSecrets secrets, string space)
{
    private const string AuthoritySecret = "internal-authority";
    private const string Trusted = "ca.crt";
    private const string Certificate = "tls.crt";
    private const string Key = "tls.key";
    private const int KeyBits = 2048;

    // Servers read their certificates only when they start.
    private const int Years = 10;

    private static readonly Oid ServerAuthentication = new("1.3.6.1.5.5.7.3.1");
    private static readonly Oid ClientAuthentication = new("1.3.6.1.5.5.7.3.2");

    /// <exception cref="CommandException">One is missing, and the key of the others' authority is not in the cluster.</exception>
    public async Task AddAsync(IReadOnlyList<WantedCertificate> wanted, CancellationToken cancellation)
    {
        var found = new List<(WantedCertificate Wanted, V1Secret Secret)>();
        foreach (var one in wanted)
            found.Add((one, await secrets.ReadAsync(space, one.Secret, cancellation)));
        if (found.All(one => IsComplete(one.Secret)))
            return;

        var stored = await secrets.ReadAsync(space, AuthoritySecret, cancellation);
        var present = found.Select(one => one.Secret).Append(stored).Where(secret => secret.Data.Count > 0).ToList();
        if (!present.All(secret => IsComplete(secret) && IsComplete(stored) && secret.Data[Trusted].SequenceEqual(stored.Data[Trusted])))
            throw Refusal(present);

        // The authority is stored first, so that a job which is interrupted can go on.
        var keys = IsComplete(stored) ? stored.Data.ToDictionary() : NewAuthority();
        if (!IsComplete(stored))
            await secrets.AddAsync(stored, keys, cancellation);
        using var authority = X509Certificate2.CreateFromPem(
            Encoding.ASCII.GetString(keys[Certificate]), Encoding.ASCII.GetString(keys[Key]));
        foreach (var (one, secret) in found.Where(one => !IsComplete(one.Secret)))
            await secrets.AddAsync(secret, Issue(one, authority), cancellation);
    }

    private static bool IsComplete(V1Secret secret) => ((string[])[Trusted, Certificate, Key]).All(secret.Data.ContainsKey);

    private static Dictionary<string, byte[]> NewAuthority()
    {
        using var key = RSA.Create(KeyBits);
        var request = Request("Planetary Survival", key, X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.DigitalSignature);

        // A node's clock may be behind.
        using var authority = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddHours(-1), DateTimeOffset.UtcNow.AddYears(Years));
        return Files(authority, authority, key);
    }

    private static Dictionary<string, byte[]> Issue(WantedCertificate wanted, X509Certificate2 authority)
    {
        using var key = RSA.Create(KeyBits);
        var request = Request(wanted.User, key, X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyEncipherment);
        OidCollection uses = [ClientAuthentication];
        if (wanted.Hosts.Length > 0)
        {
            var hosts = new SubjectAlternativeNameBuilder();
            Array.ForEach(wanted.Hosts, hosts.AddDnsName);
            request.CertificateExtensions.Add(hosts.Build());
            uses.Add(ServerAuthentication);
        }

        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(uses, critical: false));
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
            authority, includeKeyIdentifier: true, includeIssuerAndSerial: false));
        using var issued = request.Create(authority, authority.NotBefore, authority.NotAfter, RandomNumberGenerator.GetBytes(16));
        return Files(authority, issued, key);
    }

    private static CertificateRequest Request(string name, RSA key, X509KeyUsageFlags usage)
    {
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        var isAuthority = usage.HasFlag(X509KeyUsageFlags.KeyCertSign);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(isAuthority, false, 0, critical: true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(usage, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return request;
    }

    private static Dictionary<string, byte[]> Files(X509Certificate2 authority, X509Certificate2 certificate, RSA key) => new()
    {
        [Trusted] = Encoding.ASCII.GetBytes(authority.ExportCertificatePem() + "\n"),
        [Certificate] = Encoding.ASCII.GetBytes(certificate.ExportCertificatePem() + "\n"),
        [Key] = Encoding.ASCII.GetBytes(key.ExportRSAPrivateKeyPem() + "\n"),
    };

    private CommandException Refusal(List<V1Secret> present) => new(ExitCode.Refused, $"""
        An internal certificate is missing, and the secret {AuthoritySecret} does not have the authority of the others. Delete them:
          kubectl -n {space} delete secret {string.Join(' ', present.Select(secret => secret.Name()))}
        Then delete this job, apply the chart again, and restart all pods.
        """);
}

/// <summary>A certificate that a secret must have. CockroachDB takes its common name for the user.</summary>
internal sealed record WantedCertificate(string Secret, string User, string[] Hosts);
