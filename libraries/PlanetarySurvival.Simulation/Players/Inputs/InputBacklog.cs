namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// How many inputs a client can have made that the server has not applied, by what the client itself has sent. A
/// <see cref="TimeBudget"/> keeps time for those and for no others, so only a client that is cut off or held up saves any.
/// </summary>
internal struct InputBacklog
{
    private const long InputMicroseconds = 1_000_000 / ProtocolLimits.TickRate;

    /// <summary>A packet shows for so long that its client is connected.</summary>
    private const uint HeardTicks = ProtocolLimits.TickRate * 2 / 3;

    /// <summary>A connected client that has supplied no input for so long has none.</summary>
    private const int IdleTicksMax = ProtocolLimits.TickRate;

    // Not before this time, the client's newest input had this sequence.
    private (long At, uint Sequence)? _newest;
    private uint _heardTick;
    private uint _appliedTick;
    private int _idleTicks;
    private bool _awaitsSnapshot;

    /// <summary>A packet of inputs has come.</summary>
    /// <param name="packet">What it shows.</param>
    /// <param name="seenAt">The clock of the snapshot that it acknowledges, after which it was sent; null if there is none.</param>
    /// <param name="tick">The present one.</param>
    public void Received(in ReceivedInputs packet, long? seenAt, uint tick)
    {
        _heardTick = tick;

        // It cannot send the rest before it hears what has been applied.
        _awaitsSnapshot = !packet.IsComplete && packet.Seen.Tick < _appliedTick;
        if (!packet.IsComplete || seenAt is not { } at)
            _newest = packet.HasNews ? null : _newest;
        else if (_newest is not { } known || packet.Last > known.Sequence || (packet.Last == known.Sequence && at > known.At))
            _newest = (at, packet.Last);
    }

    /// <summary>
    /// The time that the backlog can take, in microseconds; null if it is not known. Call it in each tick that takes inputs.
    /// </summary>
    public long? Step(InputQueue inputs, bool isInTouch, uint tick, long now)
    {
        var isHeard = _heardTick != 0 && tick - _heardTick < HeardTicks;
        _appliedTick = inputs.Waiting > 0 ? tick : _appliedTick;
        _idleTicks = inputs.Waiting == 0 && (isHeard ? !_awaitsSnapshot : isInTouch) ? _idleTicks + 1 : 0;

        // A game that makes up for a long frame sends its steps in a burst, and the first packets of that look complete.
        if (inputs.HasBacklog)
            return null;

        return _idleTicks > IdleTicksMax ? 0 : now - _newest?.At + ((long?)_newest?.Sequence - inputs.Applied) * InputMicroseconds;
    }
}

/// <summary>What a packet of inputs shows of its client.</summary>
/// <param name="Seen">The snapshots that it acknowledges.</param>
/// <param name="Last">The sequence of its last input.</param>
/// <param name="IsComplete">Whether that is the client's newest, and no earlier one is missing.</param>
/// <param name="HasNews">Whether it has brought an input for the first time.</param>
internal readonly record struct ReceivedInputs(SnapshotsSeen Seen, uint Last, bool IsComplete, bool HasNews)
{
    /// <summary>Adds a packet of protocol 5 to a queue. A full one may end before the client's newest input.</summary>
    public static ReceivedInputs Add(in InputPacket packet, InputQueue queue, uint tick)
    {
        var isComplete = packet.Inputs.Length < ProtocolLimits.InputsPerPacketMax && packet.FirstSequence <= queue.FirstMissing;
        return new ReceivedInputs(packet.Seen, packet.LastSequence, isComplete, HasNews: queue.Add(packet, tick));
    }
}
