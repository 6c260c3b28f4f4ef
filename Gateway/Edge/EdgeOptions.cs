using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>How players use the relay. It listens on <c>Endpoints:Edge</c>; without that port there is none.</summary>
internal sealed class EdgeOptions
{
    public const string Section = "Edge";

    /// <summary>
    /// The name or address under which players find the relays: that of their load balancer. If it is empty, the host that they asked for a ticket.
    /// </summary>
    public string? Host { get; init; }

    /// <summary>Whether all tickets lead through a relay, since players cannot reach the game servers themselves. Else only those for who asks.</summary>
    public bool Always { get; init; }

    /// <summary>
    /// Datagrams a second from one address (IPv6: one /64): a hundred players. In Development a hundred times as many, since crowds of bots share one.
    /// </summary>
    [Range(1, 100_000_000)]
    public int AddressDatagramsPerSecond { get; set; } = 10_000;

    /// <summary>
    /// After SIGTERM, the relay keeps forwarding for up to this time while players use it. kube-proxy moves a UDP flow to another pod only after this one
    /// has failed its readiness probe.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "00:10:00")]
    public TimeSpan LingerMax { get; init; }
}
