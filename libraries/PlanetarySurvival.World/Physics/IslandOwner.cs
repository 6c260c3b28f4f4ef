using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Bodies;

/// <summary>The properties of a body that determine the owner of its contact island. Both neighbours know them for every body in the border zone.</summary>
/// <param name="Id">The body's id.</param>
/// <param name="Place">The position of its centre.</param>
/// <param name="MassGrams">Its mass, as an integer so that sums do not depend on their order.</param>
/// <param name="Owner">The region that currently owns it.</param>
/// <param name="OwnedSinceTick">The tick in which that region became its owner.</param>
internal readonly record struct IslandBody(BodyId Id, WorldPosition Place, long MassGrams, RegionId Owner, long OwnedSinceTick);

/// <summary>Decides which region owns a contact island. One region owns all its bodies, because bodies that push each other must be solved together.</summary>
/// <remarks>
/// <para>The owner of the body with the lowest id keeps the island while its centre of mass is inside that region or just outside; otherwise the island goes to
/// the region that contains the centre of mass. Using the centre of mass keeps a truck from following a pebble that rolls under it. The lowest id matters only
/// when bodies of several owners meet, and both sides agree on it.</para>
/// <para>Two rules prevent flapping: the centre of mass must be <see cref="HysteresisMetres"/> outside before the island moves, and bodies that have just
/// changed owner keep it for <see cref="HoldTicks"/>, so that an intermittent contact at the boundary transfers nothing. Bodies of different owners that meet
/// are merged immediately regardless, because two owners of one island would be worse than another transfer.</para>
/// <para>The decision is deterministic and independent of the order of bodies and regions, so servers that know the same contacts agree.</para>
/// </remarks>
internal static class IslandOwner
{
    /// <summary>How far outside its owner's region an island's centre of mass may be.</summary>
    public const int HysteresisMetres = 2;

    /// <summary>The number of ticks for which bodies keep a new owner: one second.</summary>
    public const int HoldTicks = ProtocolLimits.TickRate;

    /// <summary>How far outside its owner's region an island may be during <see cref="HoldTicks"/>. Beyond that the owner has no terrain.</summary>
    public const int HoldMetresMax = RegionId.BorderZoneMetres / 2;

    /// <summary>Returns the owner of a contact island from the next tick on.</summary>
    /// <param name="island">All bodies of the island, in any order.</param>
    /// <param name="regions">The existing regions nearby, in any order. They must not overlap.</param>
    /// <param name="tick">The current tick.</param>
    /// <returns>One of the regions; <c>default</c> if there are none or the island is empty.</returns>
    public static RegionId Decide(ReadOnlySpan<IslandBody> island, ReadOnlySpan<RegionId> regions, long tick)
    {
        if (island.IsEmpty || regions.IsEmpty)
            return default;

        var first = island[0];
        var since = first.OwnedSinceTick;
        var isOfOneOwner = true;
        foreach (var body in island)
        {
            isOfOneOwner &= body.Owner == island[0].Owner;
            since = Math.Max(since, body.OwnedSinceTick);
            if (body.Id.Value < first.Id.Value)
                first = body;
        }

        var centre = CentreOfMass(island, first.Place);
        var owner = first.Owner;
        if (regions.Contains(owner))
        {
            var outside = owner.DistanceMetres(centre);
            var isHeld = isOfOneOwner && tick - since < HoldTicks;
            if (outside <= (isHeld ? HoldMetresMax : HysteresisMetres))
                return owner;
        }

        return Nearest(regions, centre);
    }

    private static WorldPosition CentreOfMass(ReadOnlySpan<IslandBody> island, WorldPosition origin)
    {
        // Wide enough for any number of the heaviest bodies anywhere on the planet.
        Int128 mass = 0, x = 0, y = 0, z = 0;
        foreach (var body in island)
        {
            var grams = Math.Max(1, body.MassGrams);
            mass += grams;
            x += (Int128)(body.Place.X - origin.X) * grams;
            y += (Int128)(body.Place.Y - origin.Y) * grams;
            z += (Int128)(body.Place.Z - origin.Z) * grams;
        }

        return origin.Offset((long)(x / mass), (long)(y / mass), (long)(z / mass));
    }

    // The one that contains the place; where none does, for example because that one is not active, the nearest, and of equals the lowest.
    private static RegionId Nearest(ReadOnlySpan<RegionId> regions, WorldPosition place)
    {
        var nearest = default(RegionId);
        var least = double.PositiveInfinity;
        foreach (var region in regions)
        {
            if (region.Contains(place))
                return region;

            var distance = region.DistanceMetres(place);
            if (distance < least || (distance == least && region.CompareTo(nearest) < 0))
                (nearest, least) = (region, distance);
        }

        return nearest;
    }
}
