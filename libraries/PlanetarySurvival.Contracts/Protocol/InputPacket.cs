using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// The packet that a client sends every tick: snapshot acknowledgements, the latest pose, and consecutive inputs from the first one not known to be applied.
/// Inputs are sent redundantly, so the next packet makes up for a lost one.
/// </summary>
/// <param name="seen">The snapshots received on this connection.</param>
/// <param name="pose">The pose of head, hands and fingers at the last input. The server interpolates the poses that are lost.</param>
/// <param name="firstSequence">The sequence number of the first input.</param>
/// <param name="inputs">The inputs, one per tick, in order.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind           1
///      1     4  SnapshotTick   tick of the newest snapshot received on this connection, 0 if none
///      5     4  SnapshotMask   bit i: the snapshot of SnapshotTick - 1 - i was received
///      9    35  Pose           see QuantisedPose
///     44     4  FirstSequence  of the first input; sequences count from 1
///     48     1  Count          1 to 32
///     49     n  Inputs         see PlayerInput
/// </code></remarks>
public readonly ref struct InputPacket(SnapshotsSeen seen, QuantisedPose pose, uint firstSequence, ReadOnlySpan<PlayerInput> inputs)
{
    /// <summary>The number of bytes before the inputs.</summary>
    public const int HeaderSize = 14 + QuantisedPose.Size;

    /// <summary>The maximum packet size in bytes.</summary>
    public const int SizeMax = HeaderSize + ProtocolLimits.InputsPerPacketMax * PlayerInput.SizeMax;

    /// <summary>The snapshots received on this connection.</summary>
    public SnapshotsSeen Seen { get; } = seen;

    /// <summary>The pose of head, hands and fingers at the last input.</summary>
    public QuantisedPose Pose { get; } = pose;

    /// <summary>The sequence number of the first input.</summary>
    public uint FirstSequence { get; } = firstSequence;

    /// <summary>The inputs, one per tick, in order.</summary>
    public ReadOnlySpan<PlayerInput> Inputs { get; } = inputs;

    /// <summary>The sequence number of the last input. It orders packets regardless of their order of arrival.</summary>
    public uint LastSequence => FirstSequence + (uint)Inputs.Length - 1;

    /// <summary>Writes the packet and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.Input);
        writer.UInt32(Seen.Tick);
        writer.UInt32(Seen.Mask);
        Pose.Write(ref writer);
        writer.UInt32(FirstSequence);
        writer.Byte((byte)Inputs.Length);
        foreach (ref readonly var input in Inputs)
            input.Write(ref writer);
        return writer.Length;
    }

    /// <summary>
    /// Reads a packet, using a buffer of at least <see cref="ProtocolLimits.InputsPerPacketMax"/> inputs. Returns false if it is malformed or of another kind.
    /// </summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, Span<PlayerInput> inputs, out InputPacket packet)
    {
        packet = default;
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        var seen = new SnapshotsSeen(reader.UInt32(), reader.UInt32());
        var pose = QuantisedPose.Read(ref reader);
        var first = reader.UInt32();
        int count = reader.Byte();
        if (kind != MessageKind.Input || first == 0 || count is 0 or > ProtocolLimits.InputsPerPacketMax || first > uint.MaxValue - (uint)count)
            return false;

        for (var i = 0; i < count; i++)
            inputs[i] = PlayerInput.Read(ref reader);
        packet = new InputPacket(seen, pose, first, inputs[..count]);
        return reader.Complete;
    }
}

/// <summary>A client's snapshot acknowledgements: the newest tick received, and a bit mask of the 32 ticks before it.</summary>
/// <param name="Tick">The tick of the newest snapshot; 0 if there is none.</param>
/// <param name="Mask">Bit i is set if the snapshot of <paramref name="Tick"/> - 1 - i was received.</param>
public readonly record struct SnapshotsSeen(uint Tick, uint Mask)
{
    /// <summary>Whether the snapshot of a tick is acknowledged.</summary>
    public bool Contains(uint tick) => tick != 0 && (tick == Tick || (tick < Tick && Tick - tick <= 32 && (Mask >> (int)(Tick - tick - 1) & 1) != 0));

    /// <summary>Returns a copy that also acknowledges the given tick. Ticks may be added in any order.</summary>
    public SnapshotsSeen With(uint tick)
    {
        if (tick <= Tick)
            return Tick - tick is > 0 and <= 32 ? this with { Mask = Mask | 1u << (int)(Tick - tick - 1) } : this;

        var ahead = tick - Tick;
        var mask = ahead < 32 ? Mask << (int)ahead : 0;
        return new SnapshotsSeen(tick, Tick != 0 && ahead <= 32 ? mask | 1u << (int)(ahead - 1) : mask);
    }
}
