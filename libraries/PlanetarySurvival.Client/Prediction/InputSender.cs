using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Client.Streams;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client.Prediction;

/// <summary>
/// Sends the inputs that the acting server has not applied, again and again, so that a lost datagram costs no round trip. It sends one
/// packet in each step, or fewer if congestion control has no room: the inputs of a step without a packet leave with the next one.
/// </summary>
internal sealed class InputSender
{
    /// <summary>
    /// Four packets of protocol 5 cover a round trip of 1.4 s, and still bring a server more inputs in turn than it can apply.
    /// </summary>
    private const int WindowPackets = 4;

    /// <summary>Each run repeats at least this many inputs. That covers most losses, and those that a transfer leaves behind.</summary>
    private const uint RepeatedInputsMin = 8;

    /// <summary>
    /// Each run also repeats the inputs of so many runs before it. Every fourth begins with the oldest input that is not applied.
    /// </summary>
    private const int RepeatedRuns = 3;

    private const int TailsMax = 2;

    private readonly InputRing _ring;
    private readonly PlaybackClock? _playback;
    private readonly SpokenStreams? _spoken;
    private readonly Func<uint, ActionContext> _contextOf;
    private readonly PlayerInput[] _inputs = new PlayerInput[InputRun.InputsMax + 1];
    private readonly byte[] _packet = new byte[ProtocolLimits.DatagramBytesMax];
    private readonly uint[] _madeAtRun = new uint[RepeatedRuns + 1];
    private ServerConnection? _server;
    private uint _turn;

    /// <param name="inputs">What is sent.</param>
    /// <param name="playback">The clock on which the views of actions count; null if there are none.</param>
    /// <param name="spoken">The frames that leave with the inputs; null if there are none.</param>
    public InputSender(InputRing inputs, PlaybackClock? playback = null, SpokenStreams? spoken = null)
    {
        _spoken = spoken;
        _ring = inputs;
        _playback = playback;
        _contextOf = ContextOf;
    }

    /// <summary>The calls of <see cref="Send"/> with anything to send, and how many of them congestion control has held back.</summary>
    public (long All, long Held) Packets { get; private set; }

    /// <summary>At most one packet: more would burden a server just when it has fallen behind.</summary>
    /// <param name="server">The primary.</param>
    /// <param name="pose">That of the newest input.</param>
    /// <param name="now">For the frames of streams.</param>
    public void Send(ServerConnection server, in QuantisedPose pose, TimeSpan now = default)
    {
        // Without anything new it is the last input again, since a packet also says which snapshots came.
        var oldest = Math.Min(_ring.FirstToSend, _ring.Made);
        if (oldest < _ring.Oldest)
            return;

        var hasRoom = server.HasRoom();
        Packets = (Packets.All + 1, Packets.Held + (hasRoom ? 0 : 1));
        if (!hasRoom)
            return;

        _turn = server != _server ? 0 : _turn + 1;
        _server = server;
        var takesRuns = server.Extensions.HasFlag(ProtocolExtensions.InputRuns);
        var length = takesRuns ? WriteRun(server, oldest, pose) : WritePacket(server, oldest, pose);
        if (takesRuns && _spoken is not null && server.Extensions.HasFlag(ProtocolExtensions.Streams))
            length += _spoken.Write(_packet.AsSpan(length), server.Control!.BytesPerSecond, now);
        server.Send(_packet.AsSpan(0, length), Delivery.Unreliable);
    }

    private int WriteRun(ServerConnection server, uint oldest, in QuantisedPose pose)
    {
        var slot = _turn % _madeAtRun.Length;
        var recent = Math.Min(_madeAtRun[slot] + 1L, _ring.Made - (long)RepeatedInputsMin);
        _madeAtRun[slot] = _ring.Made;
        var first = slot == 0 ? oldest : (uint)Math.Max(oldest, recent);
        return InputRun.Write(_packet, server.Seen, first, _inputs.AsSpan(0, _ring.CopyFrom(first, _inputs)), pose, _contextOf);
    }

    // For a server without input runs. If the inputs do not fit, successive packets take turns with them.
    private int WritePacket(ServerConnection server, uint oldest, in QuantisedPose pose)
    {
        SendTails(server);
        _turn %= Math.Min((_ring.Made - oldest) / ProtocolLimits.InputsPerPacketMax + 1, WindowPackets);
        var first = oldest + _turn * ProtocolLimits.InputsPerPacketMax;
        var count = _ring.CopyFrom(first, _inputs.AsSpan(0, ProtocolLimits.InputsPerPacketMax));
        return new InputPacket(server.Seen, pose, first, _inputs.AsSpan(0, count)).Write(_packet);
    }

    private void SendTails(ServerConnection server)
    {
        for (var (sequence, left) = (_ring.FirstToSend, TailsMax); sequence <= _ring.Made && left > 0; sequence++)
        {
            if (_ring[sequence].Action.Kind == PlayerActionKind.None || _ring.ContextOf(sequence).Tail is not { IsEmpty: false } tail)
                continue;

            server.Send(GameAction.TailMessage(sequence, tail.Span, _packet), Delivery.Unreliable);
            left--;
        }
    }

    // Each server counts its own ticks.
    private ActionContext ContextOf(uint sequence)
    {
        var context = _ring.ContextOf(sequence);
        var tick = context.View.Tick > 0 && _playback is { HasServer: true } ? _playback.TickOf(context.View.Tick) : 0;
        return context with { View = context.View with { Tick = tick } };
    }
}
