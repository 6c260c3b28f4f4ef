using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Backups;
using PlanetarySurvival.GameServer.Bodies;
using PlanetarySurvival.GameServer.Simulation;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.GameServer.Transfers;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.GameServer.Regions;

/// <summary>
/// Brings the edited ground and the lumps of a region that opens: from the replica that was kept here, else from the database. The region does not act
/// before it has them; the tick goes on meanwhile.
/// </summary>
internal sealed class RegionLoading(ServerWorld world)
{
    /// <summary>The database is asked again after half a second.</summary>
    private const uint TicksPerRetry = ProtocolLimits.TickRate / 2;

    /// <summary>The map gave the region to this process.</summary>
    public void Begin(OwnedRegion region, Replica? replica)
    {
        region.LoadAtTick = world.Tick;
        if (replica is null)
            return;

        region.LoadAtTick = null;
        region.Inherited = replica;
        region.Arrival = new GroundArrival(world.Ground, region.Id, replica.Ground);
        foreach (var lump in replica.Lumps.Values.OrderBy(lump => lump.Body.Id))
            Take(region, lump);
        region.FreezeLeavingLumps();

        // The log begins anew with the epoch, and so do its numbers.
        foreach (var chunk in replica.Unsaved.Chunks.Keys)
            region.Unsaved.Chunks[chunk] = 0;
        foreach (var lump in replica.Unsaved.Lumps.Keys)
            region.Unsaved.Lumps[lump] = 0;
    }

    public void Step()
    {
        foreach (var region in world.Regions)
        {
            if (region is { Acting: true, Former: { } former })
                TellTakenOver(region, former);
            if (region.IsLoaded || region.IsOver)
                continue;

            // While somebody from before may still be acting, rows and journals may still lack what it acknowledges (rule R1).
            if (region.LoadAtTick <= world.Tick && region.View.Open)
            {
                region.LoadAtTick = null;
                world.Output.Requests.Add(new LoadRegion(region.Id, region.Epoch));
            }

            if (region.Arrival?.Step() != true)
                continue;

            world.GroundRefused += region.Arrival.Refused;
            (region.IsLoaded, region.Arrival, region.Inherited, region.Closure) = (true, null, null, null);
        }
    }

    /// <summary>The database answered.</summary>
    public void Loaded(RegionLoad load)
    {
        if (world.Region(load.Region) is not { IsLoaded: false } region || region.Epoch != load.Epoch)
            return;

        switch (load.Outcome)
        {
            case SaveOutcome.Committed:
                region.Arrival = new GroundArrival(world.Ground, region.Id, load.Chunks);
                foreach (var state in load.Lumps)
                {
                    var reader = new WireReader(state);
                    var lump = Lump.Read(ref reader);
                    if (reader.Complete)
                        Take(region, lump);
                    else
                        world.GroundRefused++;
                }

                world.GroundRefused += load.Notes.Values.Count(note => !OpenTransfers.TryRestore(note.Transfers, region, world.Tick));
                region.FreezeLeavingLumps();
                if (load.IsNew)
                    Seed(region);
                break;

            case SaveOutcome.Fenced:
                region.End();
                break;

            case SaveOutcome.Failed:
                region.Closure = load.Closure ?? region.Closure;
                region.LoadAtTick = world.Tick + TicksPerRetry;
                break;
        }
    }

    // It acts since the tick before this one.
    private void TellTakenOver(OwnedRegion region, in Inheritance former)
    {
        region.Former = null;
        var acting = world.Tick - 1;
        world.Output.Requests.Add(new RegionTakenOver(
            region.Id, region.Epoch, former.Server, region.Players.Count, acting - former.GivenTick, acting - former.HeardTick));
    }

    private void Seed(OwnedRegion region)
    {
        foreach (var lump in SpawnLumps.In(region.Id, world.Planet))
        {
            Take(region, lump);
            region.Unsaved.Lumps[lump.Body.Id] = region.Log.Lump(lump);
        }
    }

    private void Take(OwnedRegion region, in Lump lump)
    {
        if (region.Bodies.Add(lump) != BodyRefusal.None)
            world.GroundRefused++;
    }
}
