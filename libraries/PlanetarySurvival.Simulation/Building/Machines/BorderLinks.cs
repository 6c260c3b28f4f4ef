using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Automation;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Runs the machine networks that reach across a border. Power follows from copies of the other regions' machines. A conveyor's load crosses as a parcel: an
/// item drop that is logged together with its source, and that the transfer protocol delivers exactly once. A refused parcel goes back into its source.
/// </summary>
internal sealed class BorderLinks(TickContext context, KnownStructures structures, MachineNetworks networks) : ICargoHandler
{
    private const uint TicksPerStep = ProtocolLimits.TickRate / Base.TicksPerSecond;

    /// <summary>
    /// The parts catch up side by side, 90 times as fast as time passes. Faster, and a machine's buffer would run empty before its neighbour knew of it.
    /// </summary>
    private const long CatchUpTicksPerStep = 90;

    /// <summary>A part that is at most a minute behind catches up in less time than a client spends on repeating an action.</summary>
    private const long AwaitedLagMax = 60 * Base.TicksPerSecond;

    /// <summary>If nothing has changed in any part for so long, the network has run out of work, and the rest of its catching up is skipped.</summary>
    private const uint QuietTicks = 3 * ProtocolLimits.TickRate;

    /// <summary>Progress alone is logged, and so copied to the neighbours, every five seconds.</summary>
    private const long ProgressKeptFor = 5 * Base.TicksPerSecond;

    /// <summary>Parcels on their way to one structure. More stay in their source, so that a neighbour that does not answer holds few.</summary>
    private const int ParcelsMax = 8;

    /// <summary>Advances a linked part that is awake.</summary>
    public void Step(RunningBase part, ref int jumps)
    {
        if (context.Tick % TicksPerStep == 0)
            Advance(part, ref jumps);
    }

    /// <summary>Brings a linked part to the present for an action. False if it will soon be there. One that is far behind is used as it is.</summary>
    public bool TryCatchUp(RunningBase part)
    {
        var jumps = RunningBase.JumpsMax;
        if (context.MachineTime - part.Time is > 0 and <= CatchUpTicksPerStep)
            Advance(part, ref jumps);
        return context.MachineTime - part.Time is <= 0 or > AwaitedLagMax;
    }

    public bool? TryReceive(OwnedRegion region, string from, in EntityCommit commit) =>
        commit.Payload is TransferPayload.Parcel parcel ? TryDeliver(region, commit.Entity, parcel.Structure) : null;

    /// <summary>Puts an arriving parcel into its destination. The sender saw room in a copy, so all of it is taken if any of it fits.</summary>
    private bool TryDeliver(OwnedRegion region, in EntityRecord parcel, BodyId destination)
    {
        if (networks.Of(region, destination) is not { } part)
            return false;

        networks.Wake(part);
        var fits = part.Put(destination, parcel.Item, parcel.Units);
        if (fits == 0)
            return false;

        part.Force(destination, parcel.Item, parcel.Units - fits);
        part.Keep();
        return true;
    }

    /// <summary>Puts a parcel that did not arrive back into its source. False if it is no parcel, or its source is gone.</summary>
    public bool TryPutBack(OwnedRegion region, in EntityRecord drop, TransferPayload payload)
    {
        if (!region.Entities.IsParcel(drop) || networks.Of(region, drop.Body.Island) is not { } part)
            return false;

        networks.Wake(part);
        part.Force(drop.Body.Island, drop.Item, drop.Units);
        part.Keep();
        return region.Entities.Remove(drop.Body.Id);
    }

    private void Advance(RunningBase part, ref int jumps)
    {
        var isActive = false;
        for (var row = 0; row < part.Structures.Length; row++)
        {
            if (!part.IsOwn(row) && structures.Current(part.Structures[row].Body.Id) is { } copy)
                isActive |= part.Follow(row, copy);
        }

        part.TryAdvance(Math.Min(context.MachineTime, part.Time + CatchUpTicksPerStep), ref jumps);
        var hasSent = false;
        foreach (var (row, from, to) in part.Exports)
            hasSent |= Send(part, part.TakeExported(row), part.Structures[from].Body, part.Structures[to].Body);

        var (inContents, inProgress) = part.Differences();
        if (hasSent || inContents || (inProgress && part.Time - part.KeptAt >= ProgressKeptFor))
            part.Keep();
        if (isActive || hasSent || inContents || inProgress)
            part.ActiveTick = context.Tick;
        else if (context.Tick - part.ActiveTick >= QuietTicks)
            part.SkipTo(context.MachineTime);
    }

    // False if nothing left.
    private bool Send(RunningBase part, in Stock load, BodyRecord source, BodyRecord destination)
    {
        var hasSent = false;
        foreach (var (item, units) in load)
        {
            if (TargetOf(part.Region, destination) is { } target)
            {
                var order = new TransferPayload.Parcel(destination.Id, destination.Place);
                part.Region.Transfers.Send((item, units), source.Place, target.Region, order, source.Id);
                hasSent = true;
            }
            else
            {
                part.Force(source.Id, item, units);
            }
        }

        return hasSent;
    }

    // Null if no parcel may leave now. A split or merge waits until the region has no open transfer.
    private RegionView? TargetOf(OwnedRegion region, in BodyRecord destination)
    {
        var underWay = 0;
        foreach (var transfer in region.Transfers.Outgoing.Values)
            underWay += (transfer.Payload as TransferPayload.Parcel)?.Structure == destination.Id ? 1 : 0;

        return underWay < ParcelsMax && !region.Lifecycle.IsQuiescing && region.Entities.RoomInTransit > 0 &&
            context.Map.RegionAt(destination.Place) is var target && context.Reaches(target) && target.Region != region.Id ? target : null;
    }
}
