using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// Chooses <see cref="OwnedRegions.Due"/>. A region is idle while no player is near it and nothing is under way in it. It then runs
/// only six times a second, until it logs an entry.
/// </summary>
internal sealed class IdleRegions(TickContext context, OwnedRegions regions, Vicinity vicinity)
{
    /// <summary>Periodic work in an idle region needs a period that divides this or is a multiple of it.</summary>
    public const uint TicksPerRound = 15;

    private uint _vicinityVersion;

    /// <summary>The first stage of a tick.</summary>
    public void SelectDue()
    {
        var areAllDue = context.Tick % TicksPerRound == 0 || context.StopPhase != StopPhase.Running;
        var haveMoved = _vicinityVersion != vicinity.Version;
        _vicinityVersion = vicinity.Version;
        regions.Due.Clear();
        foreach (var region in CollectionsMarshal.AsSpan(regions))
        {
            if (region.IdleAtNumber != region.Log.Number || context.Now >= region.Lease.Deadline.Microseconds ||
                (haveMoved && vicinity.Touches(region.Id)))
                region.IdleAtNumber = null;
            if (areAllDue || region.IdleAtNumber is null)
                regions.Due.Add(region);
        }
    }

    /// <summary>After the stages that change regions.</summary>
    public void FindIdle()
    {
        if (context.Tick % TicksPerRound != 0)
            return;

        vicinity.Update();
        foreach (var region in regions)
        {
            var isIdle = IsAtRest(region) && IsSettled(region) && (region.IdleAtNumber is not null || !vicinity.Touches(region.Id));
            region.IdleAtNumber = isIdle ? region.Log.Number : null;
        }
    }

    private static bool IsAtRest(OwnedRegion region) => region is
    {
        Players.Count: 0,
        Entities: { IsAtRest: true, Game.AwakeCount: 0 },
        Bodiless: { Messages.Count: 0, Owed.Count: 0 },
        Transfers: { Outgoing.Count: 0, Outcomes.Count: 0, Closing.Count: 0, QueuedDrops.Count: 0 },
        Paging.IsIdle: true,
    };

    private static bool IsSettled(OwnedRegion region) => region is
    {
        IsAuthoritative: true,
        View: { Moving: false, IsSplitting: false, IsMerging: false, IsProvisional: false },
        Lifecycle.ProbationTicks: 0,
        ReplicaChange: null,
        Durability: { PendingSave: null, SaveInFlight: null, AreJournalsUnsaved: false, IsDatabaseSlow: false },
        Dependencies.IsAwaited: false,
        Unsaved.Any: false,
        Log.IsDelivered: true,
    };
}
