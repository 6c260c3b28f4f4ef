using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// The target's side of a migration that does not stop play (rule L8). It obtains a reserved lease for the next epoch, waits for the region's clients to
/// stand by, and tells the owner that it is ready. The lease counts only once the owner has handed the region over.
/// </summary>
internal sealed class MigrationTarget(
    TickContext context, OwnedRegions regions, ReplicaProtocol replication, ClientSessions sessions, HandOvers handOvers) : IFrameReceiver
{
    public const uint TicksPerReady = 9;

    /// <summary>A client needs two and a half round trips to stand by. One that takes longer than this pauses until it does.</summary>
    private const uint StandbyTicksMax = ProtocolLimits.TickRate;

    /// <summary>The owner acts on "ready" for two of its intervals. The rest is margin for the link.</summary>
    private const uint CommittedTicks = 5 * TicksPerReady;

    /// <summary>The lease must outlast the handover and its confirmation.</summary>
    private const long LeaseLeftMicrosecondsMin = 400_000;

    private readonly Dictionary<RegionId, Incoming> _incoming = [];
    private uint _committedUntilTick;

    /// <summary>The leases to ask for: of regions that migrate here, and of those that did and are not confirmed.</summary>
    public IEnumerable<(RegionId Region, ulong Epoch)> Expected => _incoming.Select(incoming => (incoming.Key, incoming.Value.Epoch));

    public bool HasAny => _incoming.Count > 0;

    /// <summary>Whether a migration waits for its first lease.</summary>
    public bool AwaitsLease
    {
        get
        {
            foreach (var incoming in _incoming.Values)
            {
                if (incoming.Lease.Answer != LeaseAnswer.Reserved)
                    return true;
            }

            return false;
        }
    }

    /// <summary>Whether this server has said that it is ready so recently that a region may be on its way. It must not exit meanwhile.</summary>
    public bool IsCommitted => context.Tick < _committedUntilTick;

    public void Register(FrameRouter frames) => frames.On<HandOver>(OnHandOver);

    public void FollowMap()
    {
        foreach (var (id, incoming) in _incoming)
        {
            var view = context.Map.Region(id);
            if (view is not null && IncomingEpoch(view) == incoming.Epoch)
            {
                Use(incoming.Lease);
                continue;
            }

            // Another server got the region, and would wait for this one's lease to expire.
            if (view is { Open: false } && view.Epoch > incoming.Epoch)
                context.Output.Requests.Add(new ReleaseRegion(id, incoming.Epoch));
            _incoming.Remove(id);
        }

        foreach (var view in context.Map.Regions)
        {
            if (IncomingEpoch(view) is { } epoch && !_incoming.ContainsKey(view.Region))
                _incoming.Add(view.Region, new Incoming(epoch, context.Tick));
        }
    }

    public void Reserved(in LeaseGrant lease)
    {
        if (_incoming.GetValueOrDefault(lease.Region) is not { } incoming || incoming.Epoch != lease.Epoch)
            return;

        if (lease.SentMicroseconds >= incoming.Lease.SentMicroseconds)
            incoming.Lease = lease;
        Use(lease);
    }

    /// <summary>If this server is the target but lacks the end of the log, it waits for the coordinators to promote it, as in a failover.</summary>
    private void OnHandOver(string from, in HandOver handOver)
    {
        if (handOver.ToIncarnation != context.Incarnation || replication.Copy(handOver.Region, handOver.Epoch)?.Number == handOver.Number)
            handOvers.Add(handOver, context.Peers[from]);
    }

    public void Step()
    {
        foreach (var (id, incoming) in _incoming)
        {
            if (context.Tick < incoming.NextReadyTick || context.Map.Region(id) is not { IsProvisional: false, Owner: { } owner } view ||
                !IsReady(view, incoming))
                continue;

            incoming.NextReadyTick = context.Tick + TicksPerReady;
            _committedUntilTick = context.Tick + CommittedTicks;
            context.Output.Send(owner, new SuccessorReady(id, view.Epoch), Deadline.None);
        }
    }

    private ulong? IncomingEpoch(RegionView view) =>
        view.IsProvisional && view.OwnerIncarnation == context.Incarnation ? view.Epoch
        : view.Moving && view.ReplicaIncarnation == context.Incarnation ? view.Epoch + 1
        : null;

    private void Use(in LeaseGrant lease)
    {
        if (lease.Answer == LeaseAnswer.Reserved && regions.Of(lease.Region) is { View.IsProvisional: true } region)
            region.Lease.Apply(lease with { Answer = LeaseAnswer.Granted });
    }

    private bool IsReady(RegionView view, Incoming incoming)
    {
        var leaseLeft = incoming.Lease.SentMicroseconds + incoming.Lease.LastsMicroseconds - context.Now;
        if (context.StopPhase == StopPhase.Closing || leaseLeft < LeaseLeftMicrosecondsMin || replication.Copy(view.Region, view.Epoch) is not { } replica)
            return false;

        foreach (var player in replica.Players.Values)
        {
            if (!player.LossCounted && sessions.ClientOf(player.Id) is null && context.Tick - incoming.SinceTick < StandbyTicksMax)
                return false;
        }

        return true;
    }

    private sealed record Incoming(ulong Epoch, uint SinceTick)
    {
        public LeaseGrant Lease { get; set; }

        public uint NextReadyTick { get; set; }
    }
}
