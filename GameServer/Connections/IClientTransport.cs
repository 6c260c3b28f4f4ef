namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// A UDP port for clients and the protocol on it. A transport receives, checks tickets with <see cref="ClientAdmission"/>, and puts
/// messages into the <see cref="ClientInbox"/>. The <see cref="ClientSender"/> sends through each <see cref="ClientConnection"/>.
/// </summary>
internal interface IClientTransport : IDisposable
{
    /// <summary>The totals since the start, including datagrams that were dropped.</summary>
    Traffic Traffic { get; }

    /// <summary>Opens the port.</summary>
    void Start();

    /// <summary>Called after each round of sending.</summary>
    void Flush();
}

/// <summary>UDP payload bytes and datagrams.</summary>
internal readonly record struct Traffic(long BytesReceived, long BytesSent, long DatagramsReceived, long DatagramsSent);
