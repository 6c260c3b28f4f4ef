using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>
/// The replica as a witness (rule L10). The owner of a region with players sends its replica something 30 times a second, with or without
/// a lease. The replica counts a silence in its own ticks, so that its own stall proves nothing.
/// </summary>
internal sealed class OwnerWatch(TickContext context, OwnedRegions regions, ReplicaProtocol replication) : IFrameReceiver
{
    /// <summary>Just over 250 ms.</summary>
    private const uint SilentTicks = 23;

    /// <summary>The longest lease. If no leader has acted by then, hurrying does not help.</summary>
    private const uint HurriedTicksMax = 3 * ProtocolLimits.TickRate;

    private readonly Dictionary<string, uint> _heardTicks = new(StringComparer.Ordinal);

    /// <summary>The regions whose owners are silent, as of this tick.</summary>
    public List<SilentOwner> Silent { get; } = [];

    /// <summary>Whether one of them may be about to fail over to this server.</summary>
    public bool ExpectsPromotion => Silent.Exists(static silent => silent.Ticks < HurriedTicksMax);

    public void Register(FrameRouter frames) => frames.On<OwnerPulse>(static (_, in _) => { });

    /// <summary>Any frame from a peer, or a new link to it.</summary>
    public void Heard(string peer) => _heardTicks[peer] = context.Tick;

    /// <summary>At the end of a tick, whose frames usually make the pulse needless.</summary>
    public void Step()
    {
        if (context.Tick % ReplicaProtocol.TicksPerBeat == 0)
            SendPulses();

        Silent.Clear();
        foreach (var (owner, heardTick) in _heardTicks)
        {
            if (context.Map.Server(owner) is null)
                _heardTicks.Remove(owner);
            else if (context.Tick - heardTick >= SilentTicks)
                NoteSilence(owner, context.Tick - heardTick);
        }
    }

    private void NoteSilence(string owner, uint ticks)
    {
        foreach (var replica in replication.Replicas)
        {
            if (replica.Players.Count > 0 && context.Map.Region(replica.Region) is { IsReplicaSynced: true } view &&
                view.Owner == owner && view.ReplicaIncarnation == context.Incarnation)
                Silent.Add(new SilentOwner(view.OwnerIncarnation, view.Region, ticks, replication.IsHeirOf(view.Region, view.Epoch)));
        }
    }

    // The replica also holds the players of open transfers.
    private void SendPulses()
    {
        foreach (var region in regions.Due)
        {
            if (region.Players.Count + region.Transfers.Outgoing.Count > 0 && region.View.Replica is { } replica && !IsSentTo(replica))
                context.Output.Send(replica, new OwnerPulse(), Deadline.None);
        }
    }

    private bool IsSentTo(string peer)
    {
        var entries = context.Output.Entries;
        for (var i = 0; i < entries.Count; i++)
        {
            if (entries[i].Peer == peer)
                return true;
        }

        return false;
    }
}

/// <summary>A region with players whose owner has sent nothing for so many ticks, and whether its checkpoint names this server as its heir.</summary>
internal readonly record struct SilentOwner(Guid Owner, RegionId Region, uint Ticks, bool IsHeir);
