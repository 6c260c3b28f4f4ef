using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>
/// Claim and read the parcels for some regions (rule G11). A server with a game asks twice a second, with at most one request in flight.
/// Always answered, with <see cref="ParcelsCollected"/>.
/// </summary>
/// <param name="Regions">Those that have room.</param>
/// <param name="Now">The running time, in milliseconds since 1970.</param>
internal sealed record CollectParcels(IReadOnlyList<ParcelCollector> Regions, long Now) : SimulationRequest;

/// <summary>One region's part of a <see cref="CollectParcels"/>.</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">Of its owner.</param>
/// <param name="Room">How many parcels it takes.</param>
/// <param name="Recipients">Its players, and the entities that may have come out of a hand.</param>
internal sealed record ParcelCollector(RegionId Region, ulong Epoch, int Room, IReadOnlyList<ulong> Recipients)
{
    /// <summary>The smallest region that its claims name.</summary>
    public RegionId Cell => Region.PartAt(Region.Origin, RegionId.LevelMax);

    /// <summary>How many of the parcels that are due it takes. The other half of the room is for its recipients.</summary>
    public int DueMax => (Room + 1) / 2;

    /// <summary>Shares the recipients' room among those that have parcels.</summary>
    public IEnumerable<(ulong Recipient, int CountMax)> Shares(IReadOnlySet<ulong> haveParcels)
    {
        var served = Recipients.Where(haveParcels.Contains).Take(Room - DueMax).ToArray();
        return served.Select(recipient => (recipient, (Room - DueMax) / served.Length));
    }
}

/// <summary>How a <see cref="CollectParcels"/> ended.</summary>
/// <param name="Request">The request itself, not a copy.</param>
/// <param name="Rows">The parcels that now belong to each region; null if the database did not answer.</param>
internal sealed record ParcelsCollected(CollectParcels Request, ILookup<RegionId, EntitySave>? Rows);
