using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>The secret that the programs of one mesh share.</summary>
public sealed class MeshSecretOptions
{
    /// <summary>The configuration section.</summary>
    public const string Section = "Mesh";

    /// <summary>Shown as a bearer token with each gRPC call of the inside. Never logged.</summary>
    [Required(ErrorMessage = "Mesh:Secret is not set. All services of a mesh need the same secret.")]
    [RegularExpression("[ -~]{16,}", ErrorMessage = "Mesh:Secret must be at least 16 printable ASCII characters. Create one with: openssl rand -hex 24")]
    public string Secret { get; set => field = SecretText.OneLine(value); } = "";
}
