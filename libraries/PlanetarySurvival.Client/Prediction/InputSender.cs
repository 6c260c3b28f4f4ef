using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Prediction;

/// <summary>Sends what the acting server has not applied, every tick anew, so that a lost datagram costs nothing.</summary>
internal sealed class InputSender(InputRing inputs)
{
    /// <summary>Four packets cover a round trip of 1.4 s, and still bring a server more inputs in turn than it can apply.</summary>
    private const int WindowPackets = 4;

    private readonly PlayerInput[] _inputs = new PlayerInput[ProtocolLimits.InputsPerPacketMax];
    private readonly byte[] _packet = new byte[InputPacket.SizeMax];
    private ServerConnection? _server;
    private uint _turn;

    /// <summary>
    /// Always one packet: more would burden a server just when it has fallen behind. If the inputs do not fit, successive packets take turns with them.
    /// </summary>
    public void Send(ServerConnection server, in QuantisedPose pose)
    {
        if (inputs.Made == 0)
            return;

        var first = NextFirst(server);
        var count = inputs.CopyFrom(first, _inputs);
        if (count > 0)
            server.Send(_packet.AsSpan(0, new InputPacket(server.Seen, pose, first, _inputs.AsSpan(0, count)).Write(_packet)), Delivery.Unreliable);
    }

    /// <summary>The first input of the next packet. Without anything new it is the last one again, since a packet also says which snapshots came.</summary>
    private uint NextFirst(ServerConnection server)
    {
        var oldest = Math.Min(inputs.FirstToSend, inputs.Made);
        _turn = server != _server ? 0 : (_turn + 1) % Math.Min((inputs.Made - oldest) / ProtocolLimits.InputsPerPacketMax + 1, WindowPackets);
        _server = server;
        return oldest + _turn * ProtocolLimits.InputsPerPacketMax;
    }
}
