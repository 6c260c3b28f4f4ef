using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Borders;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Structures;

/// <summary>All structures that this server knows of: those of its regions, and copies of those beyond their borders.</summary>
internal sealed class KnownStructures(ServerWorld world, LumpCopies copies)
{
    private readonly HashSet<BodyId> _standing = [];
    private readonly List<(RegionId Region, ulong Epoch, uint Changes)> _known = [];
    private readonly List<(RegionId Region, ulong Epoch, uint Changes)> _present = [];

    /// <summary>If any came or went, players and lumps run into those that are there now, and they stand where clients are told that they do.</summary>
    public void Step()
    {
        _present.Clear();
        _present.Add((default, 0, copies.StructuresChanged));
        foreach (var region in world.Regions)
            _present.Add((region.Id, region.Epoch, region.Bodies.StructuresChanged));
        if (_present.SequenceEqual(_known))
            return;

        _known.Clear();
        _known.AddRange(_present);
        _standing.Clear();
        Any(lump =>
        {
            var frame = lump.Frame();
            _standing.Add(lump.Body.Id);
            world.Structures.Stand(
                lump.Body.Id, GameContent.Standard.FindStructure(lump.Item.Number)!, frame.Place.ToWorld(), SmallestThree.Unpack(frame.Turn));
            return false;
        });
        world.Structures.KeepOnly(_standing.Contains);
    }

    /// <summary>Whether something is so of any of them.</summary>
    public bool Any(Func<Lump, bool> isSo)
    {
        foreach (var region in world.Regions)
        {
            for (var row = region.Bodies.FreeCount; row < region.Bodies.Count; row++)
            {
                if (region.Bodies[row] is { Structure: not null } lump && isSo(lump))
                    return true;
            }
        }

        foreach (var copy in copies.Copies)
        {
            if (copy.Lump.Structure is not null && isSo(copy.Lump))
                return true;
        }

        return false;
    }
}
