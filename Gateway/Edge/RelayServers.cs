using System.Collections.Frozen;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>Where the game servers of the map are, by the number that routes have for each.</summary>
internal sealed class RelayServers : IDisposable
{
    private readonly MeshBoard _board;
    private readonly int? _liteNetLibOffset;
    private volatile FrozenDictionary<ulong, ServerPort> _addresses = FrozenDictionary<ulong, ServerPort>.Empty;
    private Place[] _known = [];
    private Task _following = Task.CompletedTask;

    public RelayServers(MeshBoard board, IOptions<EndpointOptions> endpoints)
    {
        (_board, _liteNetLibOffset) = (board, endpoints.Value.LiteNetLibOffset);
        _board.Changed += Follow;
        Follow(_board.Current);
    }

    /// <summary>A port of a server. False if the map has none of this number.</summary>
    public bool TryFind(ulong server, out ServerPort port) => _addresses.TryGetValue(server, out port);

    public void Dispose() => _board.Changed -= Follow;

    // The board tells of one change at a time, and soon of another.
    private void Follow(MeshSnapshot mesh)
    {
        Place[] places = [.. mesh.Servers.Select(server => new Place(server.Name, server.Incarnation, server.GameHost, (ushort)server.GamePort))];
        if (_following.IsCompleted && !places.AsSpan().SequenceEqual(_known))
            _following = FollowAsync(places);
    }

    private async Task FollowAsync(Place[] places)
    {
        var found = await Task.WhenAll(places.Select(async place => (place.Name, Address: await FindAsync(place))));
        _addresses = found.Where(server => server.Address is not null).SelectMany(server => PortsOf(server.Name, server.Address!.Value)).ToFrozenDictionary();

        // Who was not found is looked for again.
        _known = found.All(server => server.Address is not null) ? places : [];
    }

    private IEnumerable<KeyValuePair<ulong, ServerPort>> PortsOf(string server, NetworkAddress game)
    {
        yield return new(RelayRoute.NumberOf(server), new(game, TakesBundles: true));
        if (game.Port + _liteNetLibOffset is { } port)
            yield return new(RelayRoute.LiteNetNumberOf(server), new(game with { Port = (ushort)port }, TakesBundles: false));
    }

    private static async Task<NetworkAddress?> FindAsync(Place place)
    {
        if (IPAddress.TryParse(place.Host, out var literal))
            return NetworkAddress.From(literal.GetAddressBytes(), place.Port);

        try
        {
            var addresses = await Dns.GetHostAddressesAsync(place.Host);
            var best = Array.Find(addresses, address => address.AddressFamily == AddressFamily.InterNetwork) ?? addresses.FirstOrDefault();
            return best is null ? null : NetworkAddress.From(best.GetAddressBytes(), place.Port);
        }
        catch (Exception exception) when (exception is SocketException or ArgumentException)
        {
            return null; // A name that nobody knows yet: the pod is too young.
        }
    }

    private readonly record struct Place(string Name, Guid Incarnation, string Host, ushort Port);
}

/// <summary>A game server's port. That of LiteNetLib takes no bundles, because the library reads one packet from each datagram.</summary>
internal readonly record struct ServerPort(NetworkAddress Address, bool TakesBundles);
