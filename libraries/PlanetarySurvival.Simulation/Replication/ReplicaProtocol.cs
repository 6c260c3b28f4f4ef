using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>Sends the log of each own region to its replica, and keeps the replicas of other servers' regions.</summary>
internal sealed class ReplicaProtocol(TickContext context, OwnedRegions regions, TerrainLedger terrain) : IFrameReceiver
{
    /// <summary>A heartbeat's reply arrives within 2.7 s or never.</summary>
    private const uint MapAgeTicksMax = 3 * ProtocolLimits.TickRate;

    /// <summary>Routine frames, such as ghosts, pulses and delayed answers, leave together 30 times a second.</summary>
    public const uint TicksPerBeat = 3;

    /// <summary>Copies of terrain pause while a link has this much queued: an eighth of what would break it.</summary>
    private const int BacklogBytesMax = 1 << 20;

    // By peer, the bytes that its link had queued when the tick began, and those of this tick.
    private readonly Dictionary<string, int> _backlog = new(StringComparer.Ordinal);

    private readonly Dictionary<RegionId, Replica> _replicas = [];
    private readonly HashSet<(string Name, Guid Incarnation)> _owners = [];

    // Those to which not everything has come yet. What was there before stays until then.
    private readonly Dictionary<RegionId, Replica> _growing = [];

    // The epochs whose checkpoints name this process as their heir.
    private readonly Dictionary<RegionId, ulong> _heirOf = [];

    // The last epoch of each active region that this process has opened from its replica.
    private readonly Dictionary<RegionId, ulong> _promotedAt = [];

    // By name, the incarnations of peers that announced their last tick. They can never be promoted.
    private readonly Dictionary<string, Guid> _stoppedPeers = new(StringComparer.Ordinal);

    private readonly Func<OwnedRegion, ILogCopy> _beginCopy = region => new RegionCopy(region, terrain);

    // Acknowledgements of routine frames. They wait up to two ticks for this server's own states and ghosts, and share their message.
    private readonly Dictionary<RegionId, (string Peer, ulong Epoch, ulong Number)> _delayed = [];

    /// <summary>
    /// A region that this server replicates is about to lose its owner: its log was closed for a migration, or the link is down.
    /// </summary>
    public bool ExpectsPromotion
    {
        get
        {
            var areAllLinked = AreAllOwnersLinked();
            foreach (var (id, replica) in _replicas)
            {
                if ((replica.Sealed || !areAllLinked) && Expects(id, replica))
                    return true;
            }

            return false;
        }
    }

    /// <summary>The complete copies of other servers' regions.</summary>
    public Dictionary<RegionId, Replica>.ValueCollection Replicas => _replicas.Values;

    /// <summary>The regions that <see cref="ExpectsPromotion"/> is about.</summary>
    public IEnumerable<RegionId> Expected => _replicas.Where(replica => Expects(replica.Key, replica.Value)).Select(replica => replica.Key);

    /// <summary>
    /// An owner releases a region to this server with a checkpoint that needs their journals. A server that stops waits for it and writes the final one.
    /// </summary>
    public bool AwaitsMigration => _replicas.Values.Any(replica => replica.IsSealAccepted && IsMigrating(replica) && Expects(replica.Region, replica));

    public void Register(FrameRouter frames)
    {
        frames.On<ReplicaLog>(OnReplicaLog);
        frames.On<ReplicaAnswer>(OnReplicaAnswer);
        frames.On<HeirNamed>(OnHeirNamed);
        frames.On<ServerStopped>(OnServerStopped);
        frames.On<OwnerReplaced>(OnOwnerReplaced);
        frames.On<Hurry>(static (_, in _) => { });
    }

    /// <summary>
    /// After the last tick. The peers go on without this replica, so one that it has replaced must first hear of that: it would otherwise
    /// acknowledge through the database what the region's new owner lacks (rule L10).
    /// </summary>
    public void AnnounceStop()
    {
        foreach (var peer in context.Peers.Keys)
        {
            foreach (var (region, epoch) in _promotedAt)
                context.Output.Send(peer, new OwnerReplaced(region, epoch - 1), Deadline.None);
            context.Output.Send(peer, new ServerStopped(), Deadline.None);
        }
    }

    private bool IsMigrating(Replica replica) => replica.Sealed && IsHeirOf(replica.Region, replica.Epoch);

    // Whether each owner that this server holds a replica for is linked. Every tick asks, so the owners are listed once for each map.
    private bool AreAllOwnersLinked()
    {
        foreach (var (owner, incarnation) in _owners)
        {
            if (context.Peers.GetValueOrDefault(owner) != incarnation)
                return false;
        }

        return true;
    }

    // The owner may seal the log before the next replica has heard that it was named.
    private bool Expects(RegionId id, Replica replica) =>
        context.Map.Region(id) is { Owner: { } owner } view && view.ReplicaIncarnation == context.Incarnation
            ? replica.Sealed || context.Peers.GetValueOrDefault(owner) != view.OwnerIncarnation
            : replica.Sealed && IsNextReplica(id);

    /// <summary>Sends each region's log to the replica that the map names, as soon as the link to that very process is up.</summary>
    public void FollowMap()
    {
        foreach (var region in regions)
            FollowMap(region);

        _owners.Clear();
        foreach (var view in context.Map.Regions)
        {
            if (view.Owner is not null && view.ReplicaIncarnation == context.Incarnation)
                _owners.Add((view.Owner, view.OwnerIncarnation));
        }

        // Discards the replicas that their owners no longer update.
        foreach (var (id, replica) in _replicas.ToArray())
        {
            if (!IsAheadOfMap(replica) && !IsOurs(context.Map.Region(id)) && !IsNextReplica(id) && !MayBeNamedSoon(replica))
                _replicas.Remove(id);
        }

        foreach (var (id, replica) in _growing.ToArray())
        {
            if (!IsAheadOfMap(replica) && context.Map.Region(id)?.ReplicaIncarnation != context.Incarnation && !IsNextReplica(id))
                _growing.Remove(id);
        }

        foreach (var (id, epoch) in _heirOf)
        {
            if (context.Map.Epochs.Of(id) > epoch)
                _heirOf.Remove(id);
        }

        foreach (var id in _promotedAt.Keys)
        {
            if (context.Map.Region(id) is null)
                _promotedAt.Remove(id);
        }
    }

    /// <summary>After a split or merge, the replicas of the former regions become those of the new ones.</summary>
    public void ReshapeReplicas()
    {
        foreach (var id in _replicas.Keys.Where(id => context.Map.Region(id) is null).ToArray())
        {
            var replica = _replicas[id];
            if (IsAheadOfMap(replica))
                continue;

            if (id.Level > 0 && context.Map.Region(id.Parent) is { } whole)
            {
                var parts = Enumerable.Range(0, 8).Select(i => _replicas.GetValueOrDefault(whole.Region.Child(i))).OfType<Replica>().ToArray();
                if (parts.Length == 8)
                    Reshape(whole, parts);
            }

            for (var i = 0; i < 8 && id.Level < RegionId.LevelMax; i++)
            {
                if (context.Map.Region(id.Child(i)) is { } part)
                    Reshape(part, [replica]);
            }
        }
    }

    /// <summary>A link came up: what was under way on the former one is lost.</summary>
    public void PeerUp(string peer)
    {
        foreach (var (region, answer) in _delayed)
        {
            if (answer.Peer == peer)
                _delayed.Remove(region);
        }

        foreach (var region in regions)
        {
            FollowMap(region);
            foreach (var stream in region.Log.Streams)
                stream.NeedsCopy |= stream.Replica.Server == peer;
        }
    }

    /// <summary>The replica to open a region with; null if there is none that is sure to hold every acknowledged write (rule R1).</summary>
    public Replica? Take(RegionView view)
    {
        if (!_replicas.TryGetValue(view.Region, out var replica) || replica.Epoch >= view.Epoch)
            return null;

        _replicas.Remove(view.Region);
        _growing.Remove(view.Region);
        _promotedAt[view.Region] = view.Epoch;
        return !view.Cold || (replica.IsOurs && replica.Epoch + 1 == view.Epoch) ? replica : null;
    }

    /// <summary>This server's complete copy of another's region at an epoch, or null.</summary>
    public Replica? Copy(RegionId region, ulong epoch) => _replicas.TryGetValue(region, out var replica) && replica.Epoch == epoch ? replica : null;

    /// <summary>Whether the checkpoint of an epoch names this process as its heir.</summary>
    public bool IsHeirOf(RegionId region, ulong epoch) => _heirOf.TryGetValue(region, out var named) && named == epoch;

    private void OnOwnerReplaced(string from, in OwnerReplaced frame)
    {
        if (regions.Of(frame.Region) is { } region && region.Epoch <= frame.Epoch)
            region.Lease.End();
    }

    private void OnHeirNamed(string from, in HeirNamed frame)
    {
        if (!context.IsCurrent(frame.Region, frame.Epoch))
            return;

        if (frame.IsNamed)
            _heirOf[frame.Region] = frame.Epoch;
        else
            _heirOf.Remove(frame.Region);
    }

    /// <summary>A peer has run its last tick: regions go on without it, also while no coordinator records that.</summary>
    private void OnServerStopped(string from, in ServerStopped frame)
    {
        _stoppedPeers[from] = context.Peers[from];
        regions.WakeAll();
        foreach (var region in regions)
            FollowMap(region);
    }

    /// <summary>Keeps what we had of a region ourselves, unless its next owner has sent more already: its map may have been ahead of ours.</summary>
    public void Keep(Replica replica)
    {
        if (!_replicas.TryGetValue(replica.Region, out var known) || known.Epoch < replica.Epoch)
            _replicas[replica.Region] = replica;
    }

    /// <summary>Writes the states of players that changed, and hands the tick's entries out.</summary>
    public void Flush()
    {
        // After a failover, a new link or a new journal file, all regions begin a copy at once. They share one tick's room for entities.
        var entityRoom = RegionLog.CopyBytesPerTick;
        FlushDue(withPlayers: true, ref entityRoom);
        FlushDue(withPlayers: false, ref entityRoom);
        _backlog.Clear();
        if (context.Tick % TicksPerBeat != 0)
            return;

        foreach (var (region, (peer, epoch, number)) in _delayed)
            Answer(peer, region, epoch, number, lost: false);
    }

    /// <summary>Hands out the entries that players are waiting for, outside the tick's regular flush.</summary>
    public void FlushAwaited()
    {
        var entityRoom = RegionLog.CopyBytesPerTick;
        foreach (var region in regions)
        {
            if (region.Log.HasUnsent && region.KeepsPlayersWaiting)
                Flush(region, backlogMax: 0, ref entityRoom);
        }
    }

    private void FlushDue(bool withPlayers, ref int entityRoom)
    {
        foreach (var region in regions.Due)
        {
            if ((region.Players.Count > 0) != withPlayers)
                continue;

            if (region.IsAuthoritative && context.Tick % RegionLog.TicksPerMotion == 0)
                LogStates(region);

            Flush(region, BacklogBytesMax, ref entityRoom);
        }
    }

    private void Flush(OwnedRegion region, int backlogMax, ref int entityRoom)
    {
        // Without a lease nothing may be sent, or count as sent. A region that is still loading must not be copied as if it were complete.
        if (region.Lease.HasEnded || !region.Lifecycle.IsLoaded || context.Now >= region.Lease.Deadline.Microseconds)
            return;

        var peer = (region.Log.NextReplica ?? region.Log.Replica)?.Replica.Server ?? context.Server;
        var queued = Math.Max(_backlog.GetValueOrDefault(peer), _backlog.GetValueOrDefault(region.Log.Replica?.Replica.Server ?? peer));
        var sent = region.Log.Flush(region, _beginCopy, context.Output, context.Tick, ref entityRoom, backlogMax - queued);
        if (sent == 0)
            return;

        _backlog[peer] = _backlog.GetValueOrDefault(peer) + sent;
        if (region.Log is { NextReplica: not null, Replica.Replica.Server: var other })
            _backlog[other] = _backlog.GetValueOrDefault(other) + sent;
        if (!region.KeepsPlayersWaiting)
            return;

        foreach (var stream in region.Log.Streams)
            context.Output.Send(stream.Replica.Server, new Hurry(), Deadline.None);
    }

    /// <summary>Before a tick: how much a link has queued.</summary>
    public void NoteBacklog(string peer, int bytes) => _backlog[peer] = bytes;

    /// <summary>Logs every state that changed since it was last logged; a player with too many answers awaited waits, unless it is the last chance.</summary>
    public static void LogStates(OwnedRegion region, bool evenWithoutAnswers = false)
    {
        foreach (var player in region.Players)
        {
            if (player.Changed && (player.CanLog || evenWithoutAnswers))
                player.LogState();
        }
    }

    private void OnReplicaLog(string peer, in ReplicaLog frame, ReadOnlySpan<byte> entries)
    {
        var (reset, region, epoch, number, count) = frame;
        var reader = new WireReader(entries);
        using var visit = context.Trail.Enter(region);
        if (!context.IsCurrent(region, epoch))
        {
            context.Output.Send(peer, new OwnerReplaced(region, epoch), Deadline.None);
            return;
        }

        var known = _replicas.GetValueOrDefault(region);
        if (known?.Epoch > epoch)
            return;

        var replica = reset ? new Replica(region, epoch, context.Planet) : _growing.GetValueOrDefault(region) ?? known;
        if (replica?.Epoch != epoch || (!reset && replica.Number + count != number))
        {
            // Something was lost on the way. What is complete here stays until everything has come anew.
            _growing.Remove(region);
            Answer(peer, region, epoch, 0, lost: true);
        }
        else if (!replica.TryApply(number, count, ref reader))
        {
            // One that failed half way is not kept: only one that holds everything may be promoted.
            context.Output.Requests.Add(new ReplicaUnreadable(region, peer));
            _growing.Remove(region);
            if (replica == known)
                _replicas.Remove(region);
        }
        else if (replica.IsComplete)
        {
            _growing.Remove(region);
            _replicas[region] = replica;
            replica.HeardTick = context.Tick;

            // A server that is closing accepts no new migration: it may exit before the region arrives.
            replica.IsSealAccepted = replica.Sealed && (replica.IsSealAccepted || context.StopPhase != StopPhase.Closing);
            if (replica.WasRoutine)
                _delayed[region] = (peer, epoch, number);
            else if (replica.IsSealAccepted || !IsMigrating(replica))
                Answer(peer, region, epoch, number, lost: false);
        }
        else
        {
            _growing[region] = replica;
        }
    }

    private void OnReplicaAnswer(string from, in ReplicaAnswer answer)
    {
        if (regions.Of(answer.Region) is not { } region || region.Epoch != answer.Epoch)
            return;

        foreach (var stream in region.Log.Streams)
        {
            if (stream.Replica.Incarnation != context.Peers[from])
                continue;

            if (answer.NeedsCopy)
                stream.NeedsCopy = true;
            else
                region.Log.Answered(stream, answer.Number);
        }
    }

    /// <summary>Only the first owner after the change, or who has taken over from it, goes on with what was settled.</summary>
    private void Reshape(RegionView view, Replica[] settled)
    {
        // One of eight siblings before had its turn with all of them, or the next owner has sent more already.
        var epoch = settled.Max(replica => replica.Epoch);
        if (_replicas.GetValueOrDefault(view.Region)?.Epoch >= epoch)
            return;

        var isNext = view.Epoch == epoch + 1 && view.IsReplicaSynced && view.ReplicaIncarnation == context.Incarnation;
        if (isNext || (view.OwnerIncarnation == context.Incarnation && view.Epoch - epoch is 1 or 2))
            Keep(Replica.Of(view.Region, settled, context.Planet));
    }

    /// <summary>The region was made of others, and its owner's log came before the map that says so.</summary>
    private bool IsAheadOfMap(Replica replica) => context.Map.Region(replica.Region) is null && context.Map.Epochs.Of(replica.Region) is > 0 and var epoch &&
        epoch < replica.Epoch;

    private bool IsOurs(RegionView? view) =>
        view is not null && (view.ReplicaIncarnation == context.Incarnation || view.OwnerIncarnation == context.Incarnation);

    /// <summary>
    /// The owner may have a newer map that names this server as its replica, and rely on its acknowledgements. Keeping an outdated copy is safe: the leader
    /// marks the region cold before this server could own it, so that copy is never promoted.
    /// </summary>
    private bool MayBeNamedSoon(Replica replica) =>
        context.Tick - replica.HeardTick < MapAgeTicksMax && context.Map.Region(replica.Region)?.Epoch <= replica.Epoch;

    private bool IsNextReplica(RegionId id) =>
        context.Map.Region(id) is { } view && context.Map.Advice.ChangeOf(view)?.Next?.Incarnation == context.Incarnation;

    private void FollowMap(OwnedRegion region)
    {
        var (view, log) = (region.View, region.Log);
        var replica = Running(view.Replica is { } name ? new Heir(name, view.ReplicaIncarnation) : null);

        // One that is recorded as synced would be promoted, so it counts whether or not it can be reached: nothing is safe before it answers.
        if (log.Replica?.Replica != replica)
            log.SendTo(view.IsReplicaSynced || IsLinked(replica) ? replica : null);

        // The same holds for the next one, until the leader says that it will not name it (rule T8).
        region.ReplicaChange = context.Map.Advice.ChangeOf(view);
        var next = region.ReplicaChange?.Next == replica ? null : Running(region.ReplicaChange?.Next);
        if (log.NextReplica?.Replica != next)
            log.SendToNext(IsLinked(next) ? next : null);
    }

    private Heir? Running(Heir? peer) => peer is not null && _stoppedPeers.GetValueOrDefault(peer.Server) == peer.Incarnation ? null : peer;

    private bool IsLinked(Heir? peer) => peer is not null && context.Peers.GetValueOrDefault(peer.Server) == peer.Incarnation;

    private void Answer(string peer, RegionId region, ulong epoch, ulong number, bool lost)
    {
        _delayed.Remove(region);

        // After a split or merge, older epochs of this space have other ids (invariant I4).
        foreach (var (other, delayed) in _delayed)
        {
            if (delayed.Epoch < epoch && other.Overlaps(region))
                _delayed.Remove(other);
        }

        context.Output.Send(peer, new ReplicaAnswer(region, epoch, number, lost), Deadline.None);
    }
}
