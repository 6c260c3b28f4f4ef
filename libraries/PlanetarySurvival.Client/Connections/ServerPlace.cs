using System.Net;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Client.Connections;

/// <summary>A server and the ways to reach it.</summary>
/// <param name="Server">The server's name, as the gateway or another server gave it.</param>
/// <param name="Address">The host and port of the server, or of its relay.</param>
/// <param name="Ways">In the order in which they are tried.</param>
internal sealed record ServerPlace(string Server, string Address, ServerWay[] Ways)
{
    /// <summary>A server that is reached directly.</summary>
    public static ServerPlace Direct(string server, string host, ushort port, IPAddress[] addresses) =>
        new(server, $"{host}:{port}", [.. addresses.Select(address => new ServerWay(new IPEndPoint(address, port), null))]);

    /// <summary>A server behind a relay. Its own address is the last resort, unless it would have to be looked up.</summary>
    public static ServerPlace Relayed(string server, string host, ushort port, RelayEntrance relay, GameTransport transport)
    {
        var route = new RelayRoute(transport == GameTransport.LiteNetLib ? RelayRoute.LiteNetNumberOf(server) : RelayRoute.NumberOf(server), relay.Pass);
        var ways = relay.Addresses.Select(address => new ServerWay(new IPEndPoint(address, relay.Port), route));
        return new(
            server, $"{relay.Host}:{relay.Port}", IPAddress.TryParse(host, out var own) ? [.. ways, new(new IPEndPoint(own, port), null)] : [.. ways]);
    }
}

/// <summary>Where datagrams go, and the routing header if that is a relay.</summary>
internal sealed class ServerWay(IPEndPoint endpoint, RelayRoute? route) : IPEndPoint(endpoint.Address, endpoint.Port)
{
    private readonly SocketAddress _serialized = endpoint.Serialize();

    public RelayRoute? Route => route;

    /// <summary>Called for each datagram, and the base class would allocate.</summary>
    public override SocketAddress Serialize() => _serialized;
}

/// <summary>A relay and the token that it requires.</summary>
internal sealed record RelayEntrance(string Host, ushort Port, IPAddress[] Addresses, RelayPass Pass);
