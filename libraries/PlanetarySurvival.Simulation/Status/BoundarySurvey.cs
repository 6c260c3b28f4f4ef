using System.Numerics;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Status;

/// <summary>Lists once a second what is in the overlap zones: the parts of this server's regions that are close to another server's.</summary>
internal sealed class BoundarySurvey(TickContext context, OwnedRegions regions)
{
    /// <summary>For all regions together, players first. A copy of the list stays off the large object heap.</summary>
    public const int EntitiesMax = 2048;

    private uint _dueTick;

    public List<(RegionId Region, RegionId Neighbour)> Neighbours { get; } = [];

    public List<BoundaryEntity> Entities { get; } = [];

    /// <summary>Whether entities were left out.</summary>
    public bool IsTruncated { get; private set; }

    public void Step()
    {
        if (context.Tick < _dueTick)
            return;

        _dueTick = context.Tick + ProtocolLimits.TickRate;
        IsTruncated = false;
        Neighbours.Clear();
        Entities.Clear();
        foreach (var region in regions)
        {
            foreach (var border in region.Borders)
            {
                foreach (var neighbour in border.Regions)
                    Neighbours.Add((region.Id, neighbour.Region));
            }

            foreach (var player in region.Players)
            {
                if (player.IsVisible)
                    Add(region, BoundaryEntityKind.Player, player.Id.Value, player.Place);
            }
        }

        foreach (var region in regions)
        {
            for (var row = 0; row < region.Entities.BodyCount && region.Borders.Length > 0 && !IsTruncated; row++)
            {
                var own = region.Entities;
                var isDrop = row < own.FreeCount || own.Frozen[row - own.FreeCount].Structure is null;
                Add(region, isDrop ? BoundaryEntityKind.Drop : BoundaryEntityKind.Structure, own.IdOf(row).Value, own.PlaceOf(row));
            }
        }
    }

    private void Add(OwnedRegion region, BoundaryEntityKind kind, ulong id, WorldPosition place)
    {
        foreach (var border in region.Borders)
        {
            if (!border.IsInZone(region, place))
                continue;

            if (Entities.Count < EntitiesMax)
                Entities.Add(new BoundaryEntity(region.Id, id, place.RelativeTo(default), kind));
            else
                IsTruncated = true;
            return;
        }
    }
}

/// <summary>An entity in an overlap zone.</summary>
/// <param name="Region">The region that owns it.</param>
/// <param name="Id">Its player id or body id.</param>
/// <param name="Place">In metres from the planet's centre.</param>
/// <param name="Kind">What it is.</param>
public readonly record struct BoundaryEntity(RegionId Region, ulong Id, Vector3 Place, BoundaryEntityKind Kind);

/// <summary>What a <see cref="BoundaryEntity"/> is.</summary>
public enum BoundaryEntityKind
{
    /// <summary>A player.</summary>
    Player,

    /// <summary>An item drop.</summary>
    Drop,

    /// <summary>A structure.</summary>
    Structure,
}
