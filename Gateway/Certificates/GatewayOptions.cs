using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.Gateway.Certificates;

/// <summary>By which names and with which certificate the Gateway is found, and what it keeps.</summary>
internal sealed class GatewayOptions : IValidatableObject
{
    public const string Section = "Gateway";

    /// <summary>Such as <c>example.org</c>: then <c>api.example.org</c> stands for <c>/api</c>, and likewise <c>coordinator</c>.</summary>
    public string? Domain { get; init; }

    /// <summary>A PEM file with the certificate and those between it and its authority, such as <c>tls.crt</c> of a secret of Kubernetes.</summary>
    public string? CertificateFile { get; init; }

    /// <summary>A PEM file with the key of <see cref="CertificateFile"/>, such as <c>tls.key</c>.</summary>
    public string? KeyFile { get; init; }

    /// <summary>A folder for the development certificate; without it each start makes a new one.</summary>
    public string? DataFolder { get; init; }

    public IEnumerable<ValidationResult> Validate(ValidationContext context)
    {
        if (string.IsNullOrEmpty(CertificateFile) != string.IsNullOrEmpty(KeyFile))
            yield return new ValidationResult("Gateway:CertificateFile and Gateway:KeyFile must be set together.");
    }
}
