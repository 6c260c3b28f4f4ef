using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// Keeps the effect of a transfer frame from reaching the database before its cause (rule C1). If the sender's checkpoint lacks that cause, a frame
/// that names it goes first, and the receiver's next checkpoint depends on it.
/// </summary>
/// <param name="channel">Delivers frames in order.</param>
/// <param name="joinRound">Takes a checkpoint, if need be, before a region acts on something from a later round.</param>
internal sealed class TransferCauses(TransferChannel channel, Action<OwnedRegion, ulong> joinRound) : IFrameReceiver
{
    private readonly Dictionary<string, TransferCause> _lastByPeer = new(StringComparer.Ordinal);

    public void Register(FrameRouter frames) => frames.On<TransferCause>((from, in cause) => _lastByPeer[from] = cause);

    /// <summary>Called before a frame is sent that follows from the region's entry <paramref name="number"/>.</summary>
    public void Announce(OwnedRegion region, TransferId id, ulong number, string to)
    {
        if (region.Dependencies.Send(number))
            channel.Send(region, to, new TransferCause(id, new LogPosition(region.Id, region.Epoch, number), region.Dependencies.Round));
    }

    /// <summary>Called before a frame changes the region.</summary>
    public void Accept(OwnedRegion region, TransferId id, string from)
    {
        if (!_lastByPeer.TryGetValue(from, out var last) || last.Id != id || last.Cause.Region.Overlaps(region.Id))
            return;

        joinRound(region, last.Round);
        region.Dependencies.Add(last.Cause);
    }
}
