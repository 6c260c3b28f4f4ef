using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Where a program listens. A port that is null is one that the program does not have.</summary>
public sealed class EndpointOptions
{
    /// <summary>The configuration section.</summary>
    public const string Section = "Endpoints";

    /// <summary>The address to bind: an IP address, <c>localhost</c>, or <c>*</c> for all.</summary>
    [Required]
    public string Host { get; set; } = "127.0.0.1";

    /// <summary>TCP: HTTP API, <c>/health</c>, <c>/ready</c>. HTTP/1.1.</summary>
    [Range(1, 65535)]
    public int Http { get; set; } = 8080;

    /// <summary>TCP: <c>/metrics</c> and nothing else. By custom 8081.</summary>
    [Range(1, 65535)]
    public int? Telemetry { get; set; }

    /// <summary>TCP: gRPC of the inside, HTTP/2 over TLS, for who knows the mesh secret. By custom 9090.</summary>
    [Range(1, 65535)]
    public int? Grpc { get; set; }

    /// <summary>TCP: TLS, HTTP/1.1 and HTTP/2. By custom 8443.</summary>
    [Range(1, 65535)]
    public int? Https { get; set; }

    /// <summary>The oldest TLS version that <see cref="Https"/> accepts. Games on macOS and Windows 10 need 1.2.</summary>
    [AllowedValues("1.2", "1.3", ErrorMessage = "Endpoints:TlsVersionMin must be 1.2 or 1.3.")]
    public string TlsVersionMin { get; set; } = "1.3";

    /// <summary>UDP: game traffic.</summary>
    [Range(1, 65535)]
    public int Game { get; set; } = 7777;

    /// <summary>Whether the game port uses <c>recvmmsg</c> and <c>sendmmsg</c> where the system has them.</summary>
    public bool BatchDatagrams { get; set; } = true;

    /// <summary>
    /// UDP: how far above its game port each game server listens for LiteNetLib clients. It must be the same on all game servers and gateways, because the
    /// mesh map holds only the game port. By custom 3.
    /// </summary>
    [Range(1, 65534)]
    public int? LiteNetLibOffset { get; set; }

    /// <summary>UDP: the relay for players who do not go to the game servers directly. By custom 7770.</summary>
    [Range(1, 65535)]
    public int? Edge { get; set; }

    /// <summary>UDP and TCP: the server browser's questions.</summary>
    [Range(1, 65535)]
    public int Query { get; set; } = 7778;

    /// <summary>UDP: gossip between servers.</summary>
    [Range(1, 65535)]
    public int Gossip { get; set; } = 7946;
}
