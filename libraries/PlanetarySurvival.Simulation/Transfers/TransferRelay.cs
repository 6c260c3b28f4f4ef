namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>A transfer query or answer that travels with the heartbeats.</summary>
/// <param name="Server">The recipient on the way to the coordinator, the sender on the way back.</param>
/// <param name="Payload">The frame as a peer link would carry it.</param>
public sealed record RelayedFrame(string Server, byte[] Payload);

/// <summary>
/// Collects transfer queries and answers for servers without a working link; the coordinator passes them on (rule T3). Both are idempotent and may be
/// reordered. Commits and closes are never relayed: a commit that arrived after its close would be applied twice.
/// </summary>
internal sealed class TransferRelay(TickContext context)
{
    /// <summary>Frames in one heartbeat. Further ones are repeated by their transfers and get their turn later.</summary>
    public const int FramesMax = 64;

    /// <summary>A frame goes out with about three heartbeats, unless its transfer repeats it.</summary>
    private const uint KeptTicks = ProtocolLimits.TickRate / 3;

    private readonly List<(RelayedFrame Frame, uint UntilTick)> _frames = [];

    public void Add(string to, byte[] payload)
    {
        _frames.RemoveAll(known => known.Frame.Server == to && known.Frame.Payload.AsSpan().SequenceEqual(payload));
        if (_frames.Count < FramesMax)
            _frames.Add((new RelayedFrame(to, payload), context.Tick + KeptTicks));
    }

    /// <summary>What the next heartbeats carry.</summary>
    public RelayedFrame[] Current()
    {
        if (_frames.Count == 0)
            return [];

        _frames.RemoveAll(known => context.Tick >= known.UntilTick);
        return [.. _frames.Select(known => known.Frame)];
    }
}
