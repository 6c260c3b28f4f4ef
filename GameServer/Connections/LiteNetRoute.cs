using System.Net;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>Where a LiteNetLib client's datagrams go: to the client, or to its relay with a relay header before each.</summary>
internal sealed class LiteNetRoute : IPEndPoint
{
    private readonly SocketAddress _serialized;

    /// <summary>The route back to the sender of a datagram.</summary>
    public LiteNetRoute(IPEndPoint sender, in NetworkAddress client, ReadOnlySpan<byte> label)
        : base(sender.Address, sender.Port) => (_serialized, Client, Label) = (base.Serialize(), client, label.ToArray());

    public NetworkAddress Client { get; }

    /// <summary>The relay header; empty without a relay.</summary>
    public byte[] Label { get; }

    /// <summary>LiteNetLib calls this for each datagram, and the base class would allocate.</summary>
    public override SocketAddress Serialize() => _serialized;
}
