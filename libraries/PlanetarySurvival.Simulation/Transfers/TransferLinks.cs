using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// The links that transfers need beyond the <see cref="LinkPlan"/>, because a teleport or message leads to a server that is no neighbour.
/// The server with the lower name dials, so the other one asks it through the coordinator.
/// </summary>
internal sealed class TransferLinks(TickContext context, OwnedRegions regions, TransferRelay relay) : IFrameReceiver
{
    private const uint AskedTicks = 5 * ProtocolLimits.TickRate;

    private readonly Dictionary<string, uint> _askedUntil = new(StringComparer.Ordinal);

    public void Register(FrameRouter frames) => frames.On<LinkWanted>((from, in _) => _askedUntil[from] = context.Tick + AskedTicks);

    /// <summary>Adds the servers that links are needed to, and asks those that have none.</summary>
    public void Collect(HashSet<string> peers)
    {
        foreach (var region in regions.Due)
        {
            foreach (var player in region.Players)
            {
                if (player.Crossing.Teleport is { } teleport)
                    Want(context.Map.RegionAt(teleport.Place), region.Id, peers);
            }

            foreach (var transfer in region.Transfers.Outgoing.Values)
                Want(context.Map.RegionAround(transfer.Target), region.Id, peers);
            foreach (var id in region.Transfers.Outcomes.Keys)
                Want(context.Map.RegionAround(id.Source), region.Id, peers);
        }

        foreach (var (cell, (from, _)) in regions.Destinations.Cells)
            Want(context.Map.RegionAround(cell), from, peers);

        foreach (var (peer, until) in _askedUntil)
        {
            if (context.Tick < until)
                peers.Add(peer);
            else
                _askedUntil.Remove(peer);
        }
    }

    private void Want(RegionView? other, RegionId own, HashSet<string> peers)
    {
        if (other is { Owner: { } owner } && owner != context.Server && !other.Region.Touches(own) && peers.Add(owner) && !context.IsLinked(owner))
            relay.Add(owner, PeerFrames.ToBytes(new LinkWanted()));
    }
}
