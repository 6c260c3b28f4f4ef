using System.Net;

namespace PlanetarySurvival.Client;

/// <summary>Decides by an address alone whether passwords and tickets would cross the internet unencrypted.</summary>
internal static class PlainHttp
{
    // Loopback, RFC 1918, link-local, shared address space (which VPNs such as Tailscale use), and their IPv6 counterparts.
    private static readonly IPNetwork[] PrivateNetworks = Array.ConvertAll(
        [
            "127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "169.254.0.0/16", "100.64.0.0/10",
            "::1/128", "fc00::/7", "fe80::/10",
        ],
        (string network) => IPNetwork.Parse(network));

    // No public DNS server resolves these.
    private static readonly string[] PrivateDomains =
        [".localhost", ".local", ".internal", ".lan", ".home.arpa", ".svc", ".test", ".invalid"];

    public static bool IsPublic(Uri address) => address.Scheme == Uri.UriSchemeHttp && !IsPrivate(address.IdnHost.TrimEnd('.'));

    /// <summary>The reason of a refusal, which ends with how to allow the address.</summary>
    public static string Refusal(Uri address, string remedy) =>
        $"http://{address.Authority} is a public address, so passwords, keys and tickets would cross the internet unencrypted. " +
        $"Use https, or {remedy}.";

    private static bool IsPrivate(string host) => IPAddress.TryParse(host, out var ip)
        ? Array.Exists(PrivateNetworks, network => network.Contains(ip.IsIPv4MappedToIPv6 ? ip.MapToIPv4() : ip))
        : !host.Contains('.', StringComparison.Ordinal) ||
            Array.Exists(PrivateDomains, domain => host.EndsWith(domain, StringComparison.OrdinalIgnoreCase));
}
