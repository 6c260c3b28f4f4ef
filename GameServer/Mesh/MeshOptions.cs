using System.ComponentModel.DataAnnotations;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>Who this server is and where the coordinators are.</summary>
internal sealed class MeshOptions : IValidatableObject
{
    /// <summary>The configuration section.</summary>
    public const string Section = "Mesh";

    /// <summary>The resource's name, such as game-server-0.</summary>
    [Required(ErrorMessage = "Mesh:Name is not set. Set it to the name of this server, such as game-server-0.")]
    public string Name { get; set; } = "";

    /// <summary>This start of the process, if its parent chose an id (to report its exit by it).</summary>
    public Guid? Incarnation { get; set; }

    /// <summary>A file into which the incarnation is written at the start, for a parent that shows it after the exit: the kubelet does.</summary>
    public string? IncarnationFile { get; set; }

    /// <summary>A folder, best in memory, in which the server keeps the place of its tick for a parent to read after a crash.</summary>
    public string? TrailFolder { get; set; }

    /// <summary>A server that is asked to end gives its regions up where they are after this time. Its parent must wait longer.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "00:10:00")]
    public TimeSpan DrainingMax { get; set; } = TimeSpan.FromSeconds(8);

    /// <summary>How long the server's leases last. A stall of 0.25 s causes a failover, and a lease above the default adds to that time.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:00:03", ErrorMessage = "Mesh:Lease must be from 00:00:01 to 00:00:03, such as 00:00:01.5.")]
    public TimeSpan Lease { get; set; } = TimeSpan.FromSeconds(1.5);

    /// <summary>A starting server registers after this time even if it is still too slow to keep a lease. Zero skips the check.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "00:10:00")]
    public TimeSpan WarmUpMax { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>gRPC addresses of the coordinators, in the order of their names.</summary>
    public IList<string> Coordinators { get; } = [];

    /// <summary>The host by which clients and peers reach this server.</summary>
    [Required, MaxLength(ProtocolLimits.HostBytesMax)]
    public string AdvertisedHost { get; set; } = "127.0.0.1";

    /// <summary>What shares power or a network with this server, such as europe-west1-b. Regions are backed up in another zone, if there is one.</summary>
    public string Zone { get; set; } = "";

    /// <summary>The Kubernetes node whose zone label fills <see cref="Zone"/> if that is empty.</summary>
    public string ZoneFromNode { get; set; } = "";

    /// <summary>
    /// Names this server's build, which the coordinators blame for crashes. If empty, it is a hash of the program's assemblies.
    /// </summary>
    [MaxLength(64)]
    public string Build { get; set; } = "";

    /// <summary>Regions that this server takes.</summary>
    [Range(1, 1000)]
    public int RegionsPerServerMax { get; set; } = 64;

    /// <inheritdoc/>
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (System.Text.Encoding.UTF8.GetByteCount(Name) > ProtocolLimits.ServerNameBytesMax)
            yield return new ValidationResult($"Mesh:Name is longer than {ProtocolLimits.ServerNameBytesMax} bytes.");
        if (System.Text.Encoding.UTF8.GetByteCount(Zone) > ProtocolLimits.ServerNameBytesMax)
            yield return new ValidationResult($"Mesh:Zone is longer than {ProtocolLimits.ServerNameBytesMax} bytes.");
        if (Coordinators.Count == 0)
            yield return new ValidationResult("Mesh:Coordinators is empty. Set Mesh:Coordinators:0 to the gRPC address of the first coordinator.");
        foreach (var address in Coordinators)
        {
            if (!Uri.TryCreate(address, UriKind.Absolute, out var uri) || uri.Scheme != Uri.UriSchemeHttps)
                yield return new ValidationResult($"Mesh:Coordinators contains '{address}'; expected an HTTPS URL such as https://127.0.0.1:9490.");
        }
    }
}
