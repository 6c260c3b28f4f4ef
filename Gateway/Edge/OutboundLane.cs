using System.Net;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>The relay's way from game servers to players. What arrives together leaves together, so it adds no delay.</summary>
internal sealed class OutboundLane(DatagramPort inside, DatagramPort outside, RelaySeal seal, RelayMetrics metrics)
{
    private readonly DatagramReader _reader = new(inside, RelayBundle.BytesMax);
    private readonly DatagramWriter _writer = new(outside, TransportLimits.DatagramBytesMax);
    private readonly SocketAddress _to = outside.NewAddress();

    /// <summary>Runs until the port is closed.</summary>
    public void Run()
    {
        while (true)
        {
            var isReceived = _reader.TryReceive(wait: _writer.Count == 0, out var datagram);
            if (!isReceived && _writer.Count == 0)
                return;

            if (RelayBundle.TryRead(datagram, out var entries))
            {
                while (!entries.IsEmpty)
                    metrics.Count(Pass(RelayBundle.Take(ref entries)));
            }
            else if (!datagram.IsEmpty)
            {
                metrics.Count(Pass(datagram));
            }

            if (_writer.Count > 0 && (!isReceived || _reader.IsDrained))
                _writer.Flush(wait: true);
        }
    }

    private RelayFate Pass(ReadOnlySpan<byte> labelled)
    {
        if (!seal.TryRead(labelled, out var player) || !player.Fits(_to.Family))
            return RelayFate.ForgedLabel;

        player.CopyTo(_to);
        if (labelled[RelayLabel.Size..] is [(byte)DatagramKind.RelayProbe, _, _, _, _])
            inside.Send(labelled, _reader.From);
        else
            _writer.Add(labelled[RelayLabel.Size..], _to);
        if (_writer.IsFull)
            _writer.Flush(wait: true);
        return RelayFate.ToPlayer;
    }
}
