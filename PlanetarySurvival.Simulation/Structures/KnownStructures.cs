using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Borders;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Structures;

/// <summary>All structures that this server knows of: those of its regions, and copies of those beyond their borders.</summary>
internal sealed class KnownStructures(ServerWorld world, LumpCopies copies)
{
    private readonly List<(RegionId Region, ulong Epoch, bool IsLoaded, uint Changes)> _versions = [];
    private readonly List<BodyId> _staleSolids = [];
    private uint _round;

    /// <summary>By id, as of the last <see cref="Update"/>.</summary>
    public Dictionary<BodyId, KnownStructure> All { get; } = [];

    /// <summary>The structures that came, went or changed their holder, until the caller clears it.</summary>
    public List<Lump> Changed { get; } = [];

    /// <summary>From here on, players and item drops collide with the structures that exist now, at the places that clients are sent.</summary>
    public void Step()
    {
        Update();
        foreach (var id in _staleSolids)
        {
            if (All.GetValueOrDefault(id)?.Lump is { } lump)
                world.Structures.Stand(id, lump.Kind, lump.Frame().Place.ToWorld(), SmallestThree.Unpack(lump.Frame().Turn));
            else
                world.Structures.Remove(id);
        }

        _staleSolids.Clear();
    }

    /// <summary>Whether something is true of any of them.</summary>
    public bool Any(Func<Lump, bool> condition)
    {
        Update();
        return All.Values.Any(known => condition(known.Lump));
    }

    /// <summary>The newest state of a structure; null if it is gone.</summary>
    public Lump? Current(BodyId id)
    {
        if (!All.TryGetValue(id, out var known))
            return null;

        return known.Holder is { } holder && holder.Bodies.TryGet(id, out var own) ? own
            : known.Holder is null && copies.TryGet(id, out var copy) ? copy.Lump
            : known.Lump;
    }

    /// <summary>Whether this server knows the structures of the region around a place, as far as they are near.</summary>
    public bool IsKnown(WorldPosition place) =>
        world.Map.RegionAt(place) is { } view && (world.Region(view.Region)?.IsAuthoritative ?? copies.IsListed(view));

    /// <summary>Takes note of the structures that came or went.</summary>
    public void Update()
    {
        if (!TakeVersions())
            return;

        // One that changes its region is in two places for a moment. The region that may change it comes first.
        _round++;
        foreach (var region in world.Regions)
            Note(region, isHeld: true);
        foreach (var region in world.Regions)
            Note(region, isHeld: false);
        foreach (var copy in copies.Copies)
            Note(copy.Lump, holder: null);
        foreach (var (id, known) in All)
        {
            if (known.Round != _round && All.Remove(id))
                NoteChange(known.Lump);
        }
    }

    private void Note(OwnedRegion region, bool isHeld)
    {
        foreach (ref readonly var lump in region.Bodies.Frozen)
        {
            if (isHeld == (region.Lifecycle.IsLoaded && !region.Bodies.IsLeaving(lump.Body.Id)))
                Note(lump, isHeld ? region : null);
        }
    }

    private void Note(in Lump lump, OwnedRegion? holder)
    {
        if (lump.Structure is null)
            return;

        if (!All.TryGetValue(lump.Body.Id, out var known) || (known.Round != _round && known.Holder != holder))
        {
            known = All[lump.Body.Id] = new KnownStructure(lump, holder);
            NoteChange(lump);
        }

        known.Round = _round;
    }

    private void NoteChange(in Lump lump)
    {
        Changed.Add(lump);
        _staleSolids.Add(lump.Body.Id);
    }

    // False if nothing has changed.
    private bool TakeVersions()
    {
        var hasChanged = _versions.Count != world.Regions.Count + 1;
        CollectionsMarshal.SetCount(_versions, world.Regions.Count + 1);
        for (var i = 0; i < _versions.Count; i++)
        {
            var version = i < world.Regions.Count && world.Regions[i] is var region
                ? (region.Id, region.Epoch, region.Lifecycle.IsLoaded, region.Bodies.StructuresChanged)
                : (default, 0, true, copies.StructuresChanged);
            hasChanged |= _versions[i] != version;
            _versions[i] = version;
        }

        return hasChanged;
    }
}

/// <summary>A structure that this server knows of.</summary>
internal sealed class KnownStructure(Lump lump, OwnedRegion? holder)
{
    /// <summary>Its type, owner and place. Its state may be outdated.</summary>
    public Lump Lump { get; } = lump;

    /// <summary>The region of this server that may change it; null if there is none.</summary>
    public OwnedRegion? Holder { get; } = holder;

    public WorldPosition Place { get; } = lump.Body.Place;

    /// <summary>The last update that found it.</summary>
    public uint Round { get; set; }
}
