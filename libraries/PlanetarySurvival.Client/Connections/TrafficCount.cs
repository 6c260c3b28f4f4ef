namespace PlanetarySurvival.Client.Connections;

/// <summary>The datagrams and UDP payload bytes of all of a client's connections.</summary>
internal sealed class TrafficCount
{
    public long PacketsSent { get; private set; }

    public long PacketsReceived { get; private set; }

    public long BytesSent { get; private set; }

    public long BytesReceived { get; private set; }

    public void Sent(int bytes) => (PacketsSent, BytesSent) = (PacketsSent + 1, BytesSent + bytes);

    public void Received(int bytes) => (PacketsReceived, BytesReceived) = (PacketsReceived + 1, BytesReceived + bytes);
}
