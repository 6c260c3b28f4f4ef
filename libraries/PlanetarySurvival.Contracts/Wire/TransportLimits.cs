namespace PlanetarySurvival.Contracts.Transport;

/// <summary>The size and time limits that both ends of a connection observe. Times are in microseconds.</summary>
public static class TransportLimits
{
    /// <summary>The maximum UDP payload in bytes. With the IP and UDP headers it fits the minimum IPv6 MTU of 1280 bytes.</summary>
    public const int DatagramBytesMax = 1232;

    /// <summary>The maximum fragment payload in bytes. Two full fragments fill a datagram, and one fits alongside a 600-byte snapshot.</summary>
    public const int PieceBytesMax = 592;

    /// <summary>The maximum number of reliable fragments in flight.</summary>
    public const int ReliableWindow = 64;

    /// <summary>The maximum number of bulk fragments in flight.</summary>
    public const int BulkWindow = 256;

    /// <summary>The maximum size of a reliable or bulk message from a server in bytes.</summary>
    public const int ServerMessageBytesMax = 65_536;

    /// <summary>The maximum size of a reliable message from a client in bytes.</summary>
    public const int ClientMessageBytesMax = 4096;

    /// <summary>An end that has sent nothing for this long sends a keep-alive ping.</summary>
    public const int KeepAliveMicros = 500_000;

    /// <summary>The maximum delay before a datagram with frames is acknowledged, even if there is nothing else to send.</summary>
    public const int AcknowledgeMicros = 20_000;

    /// <summary>After this many unacknowledged datagrams an acknowledgement is sent immediately. One acknowledgement covers 33 datagrams.</summary>
    public const int AcknowledgeDatagrams = 16;

    /// <summary>The interval at which a client resends its connection request until it gets a response.</summary>
    public const int RequestMicros = 250_000;

    /// <summary>Pieces that wait for their turn or for an acknowledgement; a side that does not take more is cut off.</summary>
    internal const int ReliableQueuedMax = 256;

    /// <summary>The same for bulk.</summary>
    internal const int BulkQueuedMax = 2048;
}
