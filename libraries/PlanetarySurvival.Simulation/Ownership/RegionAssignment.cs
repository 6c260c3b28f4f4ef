using System.Collections.ObjectModel;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>Applies the region map: drops the regions that it takes from this process, and opens new ones from a replica, journals or the database.</summary>
internal sealed class RegionAssignment(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, PlayerRoster players, ReplicaProtocol replication,
    RegionLoading loading, RegionPromotion promotion, IsolationStage isolation)
{
    public void Apply(MeshView map)
    {
        var previous = context.Map;
        context.Follow(map);
        for (var i = regions.Count - 1; i >= 0; i--)
        {
            var region = regions[i];
            if (map.Region(region.Id) is { } view && view.Epoch == region.Epoch && IsOurs(view))
                region.View = view;
            else
                Drop(region);
        }

        replication.ReshapeReplicas();
        foreach (var view in map.Regions)
        {
            if (IsOurs(view) && regions.Of(view.Region) is null)
                Open(view, previous.Region(view.Region));
        }

        foreach (var region in regions)
            region.Borders = Border.Of(map.Touching(region.Id), context.Server);
    }

    public void Loaded(RegionLoad load)
    {
        if (regions.Of(load.Region) is not { Lifecycle.IsLoaded: false, Lease.HasEnded: false } region || region.Epoch != load.Epoch)
            return;

        using var visit = context.Trail.Enter(region.Id);
        foreach (var (id, note) in load.Outcome == SaveOutcome.Committed ? load.Notes : ReadOnlyDictionary<RegionId, JournalNote>.Empty)
            region.Unsaved.Depend(region.Id, new LogPosition(id, note.Epoch, note.Number), 0);
        if (load.Journaled is not { } replica)
            loading.Loaded(region, load);
        else if (region.Opening.LoadingTerrain is null)
            promotion.Run(region, replica);
    }

    private bool IsOurs(RegionView view) => view.OwnerIncarnation == context.Incarnation && view.Owner == context.Server;

    private void Open(RegionView view, RegionView? previous)
    {
        var region = regions.Open(view);
        region.Opening.LoadAtTick = context.Tick;
        var replica = replication.Take(view);
        if (previous?.Owner is { } previousOwner)
            region.Opening.PreviousOwner = new Inheritance(previousOwner, context.Tick, replica?.HeardTick, WasReleased(previous, view));
        region.Durability.IsHeir = replica is not null && replication.IsHeirOf(view.Region, view.Epoch - 1);
        isolation.Open(region, replica);
    }

    /// <summary>A region that was to migrate opens at once, and its former owner lives. Such a map can overtake the end of that owner's log.</summary>
    private bool WasReleased(RegionView previous, RegionView view) =>
        previous.Moving && view.Open && context.Map.Server(previous.Owner) is { Alive: true } owner && owner.Incarnation == previous.OwnerIncarnation;

    /// <summary>The map gave the region to another process or epoch, or retired it.</summary>
    private void Drop(OwnedRegion region)
    {
        region.Lease.End();
        var next = context.Map.Region(region.Id);

        // This server was replaced while it was silent. Without a release, it stays listed until its lease has expired (rules L4, L10).
        if (next?.Epoch > region.Epoch && !(next.Open && region.Lifecycle.IsLogClosed))
            context.Output.Requests.Add(new ReleaseRegion(region.Id, region.Epoch));

        if (next is null ? region.Lifecycle.IsLogClosed && context.Map.Epochs.Of(region.Id) > region.Epoch : IsStateNeeded(region, next))
        {
            // A region that was still loading from the database can be loaded from there again.
            var replica = region.Lifecycle.IsLoaded
                ? Replica.Of(region, context.Planet, terrain)
                : region.Opening.LoadingReplica ?? region.Opening.HeldReplica;
            if (replica is not null)
                replication.Keep(replica);
        }

        for (var i = region.Players.Count - 1; i >= 0; i--)
        {
            var player = region.Players[i];
            var to = (next ?? context.Map.RegionAt(player.Place))?.Owner;
            if (to is not null && !player.IsFrozen)
                player.Client?.Forwarding = new InputForwarding(to, player.Session, player.Epoch, context.Tick);
            players.HandOver(player, to);
        }

        regions.Drop(region);
    }

    /// <summary>
    /// Whether a later epoch continues from this server's state. After a migration this server is the in-sync replica at once, and holds its closed log
    /// until the new owner's log arrives. If that owner crashes first, the region returns here two epochs later.
    /// </summary>
    private bool IsStateNeeded(OwnedRegion region, RegionView next) =>
        region.Lifecycle.IsLogClosed
            ? IsOurs(next) || ((next.IsReplicaSynced || next.IsProvisional) && next.ReplicaIncarnation == context.Incarnation)
            : IsOurs(next) && next.Epoch == region.Epoch + 1;
}
