using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// Keeps the tick away from state that has ended other servers (rule F3). An isolated region is neither loaded nor run, and an isolated
/// player is saved and logged out. A suspect runs again, but only when this server could fail without stopping its other regions.
/// </summary>
internal sealed class IsolationStage(
    TickContext context, OwnedRegions regions, PlayerRoster players, ClientSessions sessions, RegionPromotion promotion)
{
    private readonly PromotionTurns _turns = new(context, players);

    /// <summary>The handlers that an operator has switched off.</summary>
    public HashSet<string> HandlersOff { get; } = new(StringComparer.Ordinal);

    /// <summary>Loads a region from its replica, now or when it is no longer held and has its turn.</summary>
    public void Open(OwnedRegion region, Replica? replica)
    {
        region.Opening.HeldReplica = replica;
        Judge(region);
    }

    public void Step()
    {
        var areReplicated = default(bool?);
        foreach (var region in regions.Due)
        {
            if (region is { Lifecycle.ProbationTicks: > 0, Lease.WasGranted: true })
                region.Lifecycle.ProbationTicks = (areReplicated ??= AreAllReplicated()) ? 0 : region.Lifecycle.ProbationTicks - 1;
            Judge(region);
        }

        players.ReleaseHeld();
        HandlersOff.Clear();
        foreach (var (_, player, handler, _, isSuspect) in context.Map.Advice.Isolations)
        {
            if (handler.Length > 0)
                HandlersOff.Add(handler);
            if (player.IsNone || (isSuspect && players.Find(player) is not { Region.Lifecycle.ProbationTicks: > 0 }))
                continue;

            players.Hold(player);
            if (!isSuspect)
                sessions.Kick(player, DenyReason.Isolated);
        }
    }

    private bool AreAllReplicated() => regions.TrueForAll(
        static region => region is { Lifecycle.HeldFor: not null } or { IsAuthoritative: true, Durability.HasInSyncReplica: true });

    private void Judge(OwnedRegion region)
    {
        var lifecycle = region.Lifecycle;
        lifecycle.HeldFor = null;
        foreach (var isolation in context.Map.Advice.Isolations)
        {
            if (isolation.Covers(region.Id) && (!isolation.IsSuspect || lifecycle is { ProbationTicks: > 0, HeldFor: null }))
                lifecycle.HeldFor = isolation;
        }

        if (region is not { Lifecycle.HeldFor: null, Opening.HeldReplica: { } replica } || !_turns.TryTake(region, replica))
            return;

        region.Opening.HeldReplica = null;
        using (context.Trail.Enter(region.Id))
            promotion.Run(region, replica);
    }
}
