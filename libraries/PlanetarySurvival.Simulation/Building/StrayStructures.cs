using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Transfers structures that stand outside their region to the one that contains them. Releases up to 1.0 stored a structure in its
/// builder's region.
/// </summary>
internal sealed class StrayStructures(TickContext context, OwnedRegions regions, MachineNetworks networks)
{
    /// <summary>For each region and second.</summary>
    private const int TransfersMax = 128;

    public void Step()
    {
        if (context.Tick % ProtocolLimits.TickRate != 0)
            return;

        foreach (var region in regions)
        {
            if (region is { Entities.StrayCount: > 0, IsAuthoritative: true, Lifecycle.IsQuiescing: false } &&
                context.Tick >= region.Transfers.DropsLeaveAtTick)
                Send(region);
        }
    }

    private void Send(OwnedRegion region)
    {
        var leaving = default(List<(RunningBase Part, EntityRecord Entity, RegionView Home)>);
        for (var row = 0; row < region.Entities.Frozen.Length && leaving is not { Count: TransfersMax }; row++)
        {
            if (region.Entities.Frozen[row] is { Structure: not null } entity && !region.Id.Contains(entity.Body.Place) &&
                context.Map.RegionAt(entity.Body.Place) is var home && context.Reaches(home) &&
                networks.Of(region, entity.Body.Id) is { } part)
                (leaving ??= []).Add((part, entity, home));
        }

        if (leaving is null)
            return;

        foreach (var (part, entity, home) in leaving)
        {
            part.Sleep();
            region.Transfers.Queue(entity.Body.Id, home.Region, OutgoingTransfer.Plain);
        }
    }
}
