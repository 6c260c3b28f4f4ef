using System.Net;
using System.Net.Sockets;

namespace PlanetarySurvival.Client.Connections;

/// <summary>Resolves a host name or address.</summary>
internal static class HostAddress
{
    /// <summary>The host's first IPv4 address and its first IPv6 address, as far as it has them. Empty if there is no such host.</summary>
    public static async Task<IPAddress[]> ResolveAsync(string host, GameClientOptions options, CancellationToken cancellation)
    {
        if (IPAddress.TryParse(host, out var literal))
            return [literal];

        try
        {
            var addresses = await options.Resolve(host, cancellation).ConfigureAwait(false);
            return [.. addresses.DistinctBy(address => address.AddressFamily).OrderBy(address => address.AddressFamily != AddressFamily.InterNetwork)];
        }
        catch (Exception exception) when (exception is SocketException or ArgumentException)
        {
            return [];
        }
    }
}
