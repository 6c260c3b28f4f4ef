using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Sessions;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Regions;

/// <summary>
/// Keeps the tick away from state that has ended other servers (rule F3). An isolated region is neither loaded nor run, and an isolated
/// player is saved and logged out. A suspect runs again, but only when this server could fail without stopping its other regions.
/// </summary>
internal sealed class IsolationStage(ServerWorld world, ClientSessions sessions, RegionPromotion promotion)
{
    private readonly PromotionTurns _turns = new(world);

    /// <summary>Loads a region from its replica, now or when it is no longer held and has its turn.</summary>
    public void Open(OwnedRegion region, Replica? replica)
    {
        region.Lifecycle.HeldReplica = replica;
        Judge(region);
    }

    public void Step()
    {
        var areReplicated = default(bool?);
        foreach (var region in world.DueRegions)
        {
            if (region is { Lifecycle.ProbationTicks: > 0, Lease.WasGranted: true })
                region.Lifecycle.ProbationTicks = (areReplicated ??= AreAllReplicated()) ? 0 : region.Lifecycle.ProbationTicks - 1;
            Judge(region);
        }

        world.HeldPlayers.Clear();
        world.HandlersOff.Clear();
        foreach (var (_, player, handler, _, isSuspect) in world.Map.Advice.Isolations)
        {
            if (handler.Length > 0)
                world.HandlersOff.Add(handler);
            if (player.IsNone || (isSuspect && world.Players.GetValueOrDefault(player) is not { Region.Lifecycle.ProbationTicks: > 0 }))
                continue;

            world.HeldPlayers.Add(player);
            if (!isSuspect)
                sessions.Kick(player, DenyReason.Isolated);
        }
    }

    private bool AreAllReplicated() => world.Regions.TrueForAll(
        static region => region is { Lifecycle.HeldFor: not null } or { IsAuthoritative: true, Durability.HasInSyncReplica: true });

    private void Judge(OwnedRegion region)
    {
        var lifecycle = region.Lifecycle;
        lifecycle.HeldFor = null;
        foreach (var isolation in world.Map.Advice.Isolations)
        {
            if (isolation.Covers(region.Id) && (!isolation.IsSuspect || lifecycle is { ProbationTicks: > 0, HeldFor: null }))
                lifecycle.HeldFor = isolation;
        }

        if (lifecycle is not { HeldFor: null, HeldReplica: { } replica } || !_turns.TryTake(region, replica))
            return;

        lifecycle.HeldReplica = null;
        using (world.Trail.Enter(region.Id))
            promotion.Run(region, replica);
    }
}
