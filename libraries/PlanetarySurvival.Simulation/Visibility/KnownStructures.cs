using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>All structures that this server knows of: those of its regions, and copies of those beyond their borders.</summary>
internal sealed class KnownStructures(TickContext context, OwnedRegions regions, SolidStructures solids, EntityCopies copies)
{
    /// <summary>More changes than this at once, as when regions open, are worked off as they are needed.</summary>
    public const int ChangesMax = 64;

    /// <summary>Each changed copy is searched for in every region. Above this many, one pass over all structures replaces that.</summary>
    private const int CopySearchesMax = 256;

    private readonly List<(RegionEntities Entities, bool IsLoading)> _regions = [];
    private readonly List<BodyId> _staleSolids = [];

    private GameContent? _content;
    private uint _round;

    /// <summary>By id, as of the last <see cref="Update"/>.</summary>
    public Dictionary<BodyId, KnownStructure> All { get; } = [];

    /// <summary>The same by place.</summary>
    public StructureGrid Grid { get; } = new();

    /// <summary>The structures that came, went or changed their holder, until the caller clears it.</summary>
    public List<KnownStructure> Changed { get; } = [];

    /// <summary>From here on, players and item drops collide with the structures that exist now, at the places that clients are sent.</summary>
    public void Step()
    {
        Update();
        if (_staleSolids.Count > ChangesMax)
            solids.Reserve(_staleSolids.Count);

        foreach (var id in _staleSolids)
        {
            if (All.GetValueOrDefault(id) is { IsPassable: false } known)
                Stand(known);
            else
                solids.Remove(id);
        }

        _staleSolids.Clear();
    }

    /// <summary>The structures whose centres are within a distance of a place, as of the last <see cref="Update"/>.</summary>
    public List<KnownStructure> Near(WorldPosition place, double metres) => Grid.Near(place, metres);

    /// <summary>The newest state of a structure; null if it is gone.</summary>
    public EntityRecord? Current(BodyId id)
    {
        if (!All.TryGetValue(id, out var known))
            return null;

        return known.Holder is { } holder && holder.Entities.TryGet(id, out var own) ? own
            : known.Holder is null && copies.TryGet(id, out var copy) ? copy.Entity
            : known.Entity;
    }

    /// <summary>What clients are sent of one of <see cref="All"/>.</summary>
    public StructureListing ListingOf(KnownStructure known)
    {
        var listing = known.Listing ??= new StructureListing();
        if (!listing.IsOf(known.Version, context.Game))
            listing.Encode(Current(known.Id)!.Value, known.Version, context.Game);
        return listing;
    }

    /// <summary>Whether this server knows the structures around a place, as far as they are near one of its regions.</summary>
    public bool IsKnown(WorldPosition place, OwnedRegion own) => IsKnown(place, own.Id);

    public bool IsKnown(WorldPosition place, RegionId own) => copies.IsComplete(place, own);

    /// <summary>Takes note of the structures that came or went.</summary>
    public void Update()
    {
        if (!TryFollowRegions() || copies.ChangedStructures.Count > CopySearchesMax)
            NoteAll();

        Reserve();
        foreach (var region in regions.Due)
        {
            foreach (var id in region.Entities.ChangedStructures)
            {
                _round++;
                if (IsHeld(region, id) && region.Entities.FrozenRowOf(id) is { } row && region.Entities.Frozen[row].Structure is not null)
                    Note(region.Entities.Frozen[row], region);
                else
                    NoteOne(id);
            }

            region.Entities.ChangedStructures.Clear();
            NoteComponents(region.Entities.ChangedComponents);
        }

        foreach (var id in copies.ChangedStructures)
        {
            if (All.GetValueOrDefault(id)?.Holder is null)
                NoteOne(id);
        }

        copies.ChangedStructures.Clear();
        NoteComponents(copies.ChangedComponents);
    }

    private void NoteComponents(List<BodyId> changed)
    {
        foreach (var id in changed)
        {
            if (All.TryGetValue(id, out var known))
                Grid.NoteChange(known);
        }

        changed.Clear();
    }

    // For the new structures only. Adding the present ones would rehash them for almost every region that opens, instead of doubling.
    private void Reserve()
    {
        var count = 0;
        foreach (var region in regions.Due)
            count += region.Entities.ChangedStructures.Count;

        All.EnsureCapacity(count);
        Changed.EnsureCapacity(count);
        _staleSolids.EnsureCapacity(count);
    }

    // One that changes its region is in two places for a moment. The region that may change it comes first.
    private void NoteAll()
    {
        _round++;
        foreach (var region in regions)
            Note(region, isHeld: true);

        foreach (var region in regions)
        {
            Note(region, isHeld: false);
            region.Entities.ChangedStructures.Clear();
        }

        foreach (var copy in copies.Copies)
            Note(copy.Entity, holder: null);

        copies.ChangedStructures.Clear();
        foreach (var known in All.Values)
            ForgetIfUnseen(known);
    }

    private void NoteOne(BodyId id)
    {
        _round++;
        var leaving = default(EntityRecord);
        foreach (var region in regions)
        {
            if (region.Entities.StructureCount == 0 || !region.Entities.IsFrozen(id) || !region.Entities.TryGet(id, out var own))
                continue;

            if (IsHeld(region, id))
                Note(own, region);
            else
                leaving = own;
        }

        Note(leaving, holder: null);
        if (copies.TryGet(id, out var copy))
            Note(copy.Entity, holder: null);

        if (All.TryGetValue(id, out var known))
            ForgetIfUnseen(known);
    }

    private static bool IsHeld(OwnedRegion region, BodyId id) => region.Lifecycle.IsLoaded && !region.Entities.IsLeaving(id);

    private void ForgetIfUnseen(KnownStructure known)
    {
        if (known.Round == _round)
            return;

        All.Remove(known.Id);
        Grid.Remove(known);
        NoteChange(known);
    }

    private void Stand(KnownStructure known)
    {
        var kind = known.Kind ?? PlainBox(known.Entity);
        var frame = EntityRecord.FrameOf(known.Place, known.Rotation);
        if (_staleSolids.Count > ChangesMax && kind.Shape.IsValid)
            solids.StandLater(known.Id, kind, frame.Place.ToWorld(), SmallestThree.Unpack(frame.Turn));
        else
            solids.Stand(known.Id, kind, frame.Place.ToWorld(), SmallestThree.Unpack(frame.Turn));
    }

    private void Note(OwnedRegion region, bool isHeld)
    {
        foreach (ref readonly var entity in region.Entities.Frozen)
        {
            if (isHeld == IsHeld(region, entity.Body.Id))
                Note(entity, isHeld ? region : null);
        }
    }

    private void Note(in EntityRecord entity, OwnedRegion? holder)
    {
        if (entity.Structure is null)
            return;

        if (!All.TryGetValue(entity.Body.Id, out var known) || (known.Round != _round && (known.Holder != holder || known.Content != context.Content)))
        {
            if (known is not null)
                Grid.Remove(known);

            known = All[entity.Body.Id] = new KnownStructure(entity, holder, context.Content);
            Grid.Add(known);
            NoteChange(known);
        }
        else if (known.Round != _round && known.IsPassable != entity.IsPassable)
        {
            known.IsPassable = entity.IsPassable;
            _staleSolids.Add(entity.Body.Id);
            Grid.NoteChange(known);
        }

        known.Round = _round;
    }

    private static StructureKind PlainBox(in EntityRecord unknown) => new(default, "unknown", default, unknown.Body.Shape, Stacks: 0);

    private void NoteChange(KnownStructure known)
    {
        Changed.Add(known);
        _staleSolids.Add(known.Id);
    }

    // False unless regions have only been added, or have loaded before any of their structures was noted.
    private bool TryFollowRegions()
    {
        var known = _regions.Count;
        var follows = known <= regions.Count && _content == context.Content;
        _content = context.Content;
        CollectionsMarshal.SetCount(_regions, regions.Count);
        for (var i = 0; i < _regions.Count; i++)
        {
            if (i < known && regions[i].IdleAtNumber is not null)
                continue;

            var own = regions[i].Entities;
            var region = (own, IsLoading: own.StructureCount > 0 && !regions[i].Lifecycle.IsLoaded);
            follows &= i >= known || _regions[i] == region;
            _regions[i] = region;
        }

        return follows;
    }
}

/// <summary>A structure that this server knows of.</summary>
internal sealed class KnownStructure(in EntityRecord entity, OwnedRegion? holder, GameContent content)
{
    private readonly (BodyRecord Body, ItemId Item, uint Units, Structure? State) _entity =
        (entity.Body, entity.Item, entity.Units, entity.Structure);

    /// <summary>The structure's type, owner and place, without components. Its state may be outdated.</summary>
    public EntityRecord Entity => new(_entity.Body, _entity.Item, _entity.Units, _entity.State);

    /// <summary>The region of this server that may change it; null if there is none.</summary>
    public OwnedRegion? Holder { get; } = holder;

    public BodyId Id { get; } = entity.Body.Id;

    public PlayerId Owner { get; } = entity.Owner;

    public WorldPosition Place { get; } = entity.Body.Place;

    public StructureCell Cell { get; } = StructureCell.Of(GridPlace.Of(entity.Body.Place));

    public Vector4 Rotation => _entity.Body.Rotation;

    public GameContent Content { get; } = content;

    /// <summary>Null if it is of a newer build. It is solid then, but in no machine network, and no action changes it.</summary>
    public StructureKind? Kind { get; } = entity.KindIn(content);

    public bool IsPassable { get; set; } = entity.IsPassable;

    /// <summary>The <see cref="StructureGrid.Version"/> of its last change.</summary>
    public ulong Version { get; set; }

    /// <summary>Null until a client is near; see <see cref="KnownStructures.ListingOf"/>.</summary>
    public StructureListing? Listing { get; set; }

    /// <summary>The last update that found it.</summary>
    public uint Round { get; set; }
}
