using System.ComponentModel.DataAnnotations;
using System.Net;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gossip;

/// <summary>Whom a process gossips with at first, and where the others find it. The port is <see cref="EndpointOptions.Gossip"/>.</summary>
public sealed class GossipOptions : IValidatableObject
{
    /// <summary>The configuration section.</summary>
    public const string Section = "Gossip";

    /// <summary>
    /// Some that are usually there, as host:port: the coordinators. They tell of all the others. A process without seeds does not gossip and opens no
    /// port for it.
    /// </summary>
    [MaxLength(16)]
    public IList<string> Seeds { get; } = [];

    /// <summary>The IP address by which the others reach this process.</summary>
    [Required]
    public string Address { get; set; } = "127.0.0.1";

    /// <inheritdoc/>
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (!IPAddress.TryParse(Address, out _))
            yield return new ValidationResult($"Gossip:Address is '{Address}'; expected an IP address.");

        foreach (var seed in Seeds)
        {
            if (MemberAddress.TryParse(seed) is null)
                yield return new ValidationResult($"Gossip:Seeds contains '{seed}'; expected HOST:PORT, such as 127.0.0.1:7946 or mesh-coordinator-0:7946.");
        }
    }
}
