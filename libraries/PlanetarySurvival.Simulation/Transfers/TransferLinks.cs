using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// The links that transfers need beyond the <see cref="LinkPlan"/>, because a teleport or message leads to a server that is no neighbour.
/// The server with the lower name dials, so the other one asks it through the coordinator.
/// </summary>
internal sealed class TransferLinks(ServerWorld world, TransferRelay relay) : IFrameReceiver
{
    private const uint AskedTicks = 5 * ProtocolLimits.TickRate;

    private readonly Dictionary<string, uint> _askedUntil = new(StringComparer.Ordinal);

    public void Register(FrameRouter frames) => frames.On<LinkWanted>((from, in _) => _askedUntil[from] = world.Tick + AskedTicks);

    /// <summary>Adds the servers that links are needed to, and asks those that have none.</summary>
    public void Collect(HashSet<string> peers)
    {
        foreach (var region in world.DueRegions)
        {
            foreach (var player in region.Players)
            {
                if (player.Teleport is { } teleport)
                    Want(world.Map.RegionAt(teleport.Place), region.Id, peers);
            }

            foreach (var transfer in region.Transfers.Outgoing.Values)
                Want(world.Map.RegionAround(transfer.Target), region.Id, peers);
            foreach (var id in region.Transfers.Outcomes.Keys)
                Want(world.Map.RegionAround(id.Source), region.Id, peers);
        }

        foreach (var (cell, (from, _)) in world.Destinations.Cells)
            Want(world.Map.RegionAround(cell), from, peers);

        foreach (var (peer, until) in _askedUntil)
        {
            if (world.Tick < until)
                peers.Add(peer);
            else
                _askedUntil.Remove(peer);
        }
    }

    private void Want(RegionView? other, RegionId own, HashSet<string> peers)
    {
        if (other is { Owner: { } owner } && owner != world.Server && !other.Region.Touches(own) && peers.Add(owner) && !world.IsLinked(owner))
            relay.Add(owner, PeerFrames.ToBytes(new LinkWanted()));
    }
}
