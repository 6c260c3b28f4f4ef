using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>Reads and removes a structure together with what is in it, for players, operators and the game.</summary>
internal sealed class StructureContents(TickContext context, OwnedRegions regions, MachineNetworks networks, BorderLinks links)
{
    /// <summary>
    /// Brings a structure's machine network up to the present. Returns the part that holds it; null if that cannot be used yet.
    /// </summary>
    public RunningBase? Prepare(OwnedRegion region, BodyId structure) =>
        networks.Of(region, structure) is { } part && networks.TryPrepare(part) &&
        (!part.IsLinked || networks.Waits(part) || links.TryCatchUp(part)) ? part : null;

    /// <summary>A structure at the present time, and all that it was made of and that is in it.</summary>
    public (EntityRecord Entity, Stock Items) TakeStock(RunningBase part, BodyId id)
    {
        part.Keep();
        part.Region.Entities.TryGet(id, out var entity);
        return (entity, entity.Items(context.Content));
    }

    /// <summary>Removes a structure of a part, with all that is in it.</summary>
    public void Remove(RunningBase part, in BodyRecord structure)
    {
        part.Sleep();
        part.Region.Entities.Remove(structure.Id);
        regions.WakeNear(structure.Place, Structure.MetresMax);
    }

    /// <summary>Records a <see cref="StructureEvent"/> for operators.</summary>
    public void Record(StructureEventKind kind, PlayerId player, ulong epoch, uint input, in EntityRecord structure, in Stock items) =>
        context.Output.Requests.Add(new StructureEvent(
            kind, player, epoch, input, structure.Owner, structure.Body.Id.Value, new Item((byte)structure.Item.Number),
            structure.Body.Place, items, context.TimeOfDay)
        {
            TypeName = structure.KindIn(context.Content)?.Name,
        });
}
