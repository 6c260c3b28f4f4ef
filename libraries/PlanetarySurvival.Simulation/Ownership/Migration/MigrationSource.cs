using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// The owner's side of a migration that does not stop play (rule L8). Once the target is ready, the owner closes its log after a tick, and sends the
/// handover right behind the last entry. It waits for neither the target, a disk, the database nor Raft.
/// </summary>
internal sealed class MigrationSource(
    TickContext context, OwnedRegions regions, ReplicaProtocol replication, HandOvers handOvers, RegionHandOver handOver) : IFrameReceiver
{
    /// <summary>The target repeats that it is ready. Without that it has stalled, or its lease has run out.</summary>
    private const uint ReadyTicks = 2 * MigrationTarget.TicksPerReady;

    /// <summary>A player who has just arrived would stay hidden at the target until Raft confirms the handover, so the owner waits a little.</summary>
    private const uint ArrivalTicksMax = ProtocolLimits.TickRate / 3;

    /// <summary>Whether a region migrates this way. Any other move needs <see cref="RegionHandOver"/>.</summary>
    public static bool Applies(OwnedRegion region, TickContext context) =>
        region is { View: { Moving: true, Replica: { } target }, Durability.HasInSyncReplica: true, Lifecycle.IsLogClosed: false } &&
        context.StopPhase != StopPhase.Closing && context.IsLinked(target);

    public void Register(FrameRouter frames) => frames.On<SuccessorReady>(OnSuccessorReady);

    private void OnSuccessorReady(string from, in SuccessorReady ready)
    {
        if (regions.Of(ready.Region) is { } region && region.Epoch == ready.Epoch && region.View.ReplicaIncarnation == context.Peers[from])
            region.Lifecycle.SuccessorReady = (IsTargetReady(region) ? region.Lifecycle.SuccessorReady!.Value.SinceTick : context.Tick, context.Tick);
    }

    /// <summary>After the tick's snapshots, which would otherwise be lost.</summary>
    public void Step()
    {
        foreach (var region in regions.Due)
        {
            if (region.IsAuthoritative && Applies(region, context) && IsTargetReady(region) && region.Log.IsReplicaFollowing &&
                handOver.MayMove(region) && !RegionHandOver.IsReplicaBeingNamed(region) &&
                !(region.Lifecycle.IsWindingDown && region.Transfers.HasRemoteActions) &&
                (AreArrivalsDurable(region) || context.Tick - region.Lifecycle.SuccessorReady!.Value.SinceTick >= ArrivalTicksMax))
                Migrate(region);
        }
    }

    private void Migrate(OwnedRegion region)
    {
        AbortIntents(region);
        RegionHandOver.Seal(region);
        replication.FlushAwaited();
        RegionHandOver.Release(region, context, isSettled: false);
        var view = region.View;
        var frame = new HandOver(region.Id, region.Epoch, region.Log.Number, view.ReplicaIncarnation, AreArrivalsDurable(region), view.Replica!);
        handOvers.Add(frame, context.Incarnation);
        foreach (var peer in context.Peers.Keys)
        {
            if (context.IsLinked(peer))
                context.Output.Send(peer, frame, Deadline.None);
        }
    }

    private bool IsTargetReady(OwnedRegion region) => context.Tick - region.Lifecycle.SuccessorReady?.LastTick <= ReadyTicks;

    private static bool AreArrivalsDurable(OwnedRegion region) => region.Players.TrueForAll(player => player.IsVisible);

    /// <summary>The target would have to freeze these players and ask what became of them (rule T3). No commit was sent, so rule T5 allows this.</summary>
    private static void AbortIntents(OwnedRegion region)
    {
        foreach (var player in region.Players)
        {
            if (player.Crossing.Transfer is not { State: TransferState.Intended } transfer)
                continue;

            region.Transfers.Close(transfer, null);
            player.Crossing.Follow(null);
        }
    }
}
