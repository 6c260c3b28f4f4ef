using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Contracts.Tests.Transport;

/// <summary>The two ends of a connection, and a simulated link between them. Steps of 1/90 s.</summary>
internal sealed class SimulatedPath
{
    private const long StepMicros = 11_111;
    private readonly byte[] _buffer = new byte[TransportLimits.DatagramBytesMax];
    private readonly Ends _ends = new();
    private readonly DelayLine _up;
    private readonly DelayLine _down;

    public SimulatedPath(int seed, NetworkConditions? conditions = null)
    {
        conditions ??= new NetworkConditions { Delay = TimeSpan.FromMilliseconds(5) };
        _up = new DelayLine(new LinkDirection(conditions, isUp: true, seed));
        _down = new DelayLine(new LinkDirection(conditions, isUp: false, seed));
        (Client, Server) = _ends.Connect();
    }

    public SealedConnection Client { get; }

    public SealedConnection Server { get; }

    public NetworkConditions Conditions { set => _up.Direction.Conditions = _down.Direction.Conditions = value; }

    public long Now => _ends.Now;

    /// <summary>With IP and UDP headers.</summary>
    public long ServerBytes => _down.Direction.BytesSent;

    public List<(Delivery Delivery, byte[] Message)> ToClient { get; } = [];

    public List<(Delivery Delivery, byte[] Message)> ToServer { get; } = [];

    /// <summary>One tick; each side may send an unreliable message in it.</summary>
    public void Step(ReadOnlySpan<byte> fromServer = default, ReadOnlySpan<byte> fromClient = default)
    {
        Send(Server, fromServer, _down);
        Send(Client, fromClient, _up);
        _ends.Now += StepMicros;
        Receive(Server, _up, ToServer);
        Receive(Client, _down, ToClient);
    }

    private void Send(SealedConnection from, ReadOnlySpan<byte> message, DelayLine line)
    {
        if (!message.IsEmpty && from.Write(message, _buffer, Now) is > 0 and var size)
            line.TryAdd(_buffer.AsSpan(0, size), null, TimeSpan.FromMicroseconds(Now));
        while (from.WriteDue(_buffer, Now) is > 0 and var length)
            line.TryAdd(_buffer.AsSpan(0, length), null, TimeSpan.FromMicroseconds(Now));
    }

    private void Receive(SealedConnection end, DelayLine line, List<(Delivery, byte[])> taken)
    {
        while (line.Take(_buffer, TimeSpan.FromMicroseconds(Now), out _) is > 0 and var length)
        {
            end.Receive(_buffer.AsSpan(0, length), Ends.Home, Now);
            while (end.TryTake(out var message, out var delivery))
                taken.Add((delivery, message.ToArray()));
        }
    }
}
