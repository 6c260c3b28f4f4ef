using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>Read-only copies of the entities beyond this server's borders, from the neighbours' <see cref="EntityLists"/>.</summary>
internal sealed class EntityCopies(TickContext context, OwnedRegions regions, Vicinity vicinity) : IFrameReceiver
{
    /// <summary>Copies kept; further ones are not taken in until some go.</summary>
    private const int CopiesMax = 32 * RegionEntities.CountMax;

    /// <summary>A region's copies go after three seconds without a list or a renewal.</summary>
    private const uint CopyTicks = 3 * EntityLists.TicksPerList;

    /// <summary>A shorter list is cheap to repeat.</summary>
    private const int ConfirmedCountMin = 16;

    private readonly Dictionary<BodyId, EntityCopy> _copies = [];
    private readonly Dictionary<RegionId, Listing> _listings = [];
    private readonly List<(EntityCopy Copy, SceneRow Resting)> _inVicinity = [];
    private uint _vicinityVersion;
    private uint _frame;

    /// <summary>What lies on the other side of our borders.</summary>
    public Dictionary<BodyId, EntityCopy>.ValueCollection Copies => _copies.Values;

    /// <summary>The structures that came, went, or became passable or solid. The reader clears it.</summary>
    public List<BodyId> ChangedStructures { get; } = [];

    /// <summary>The structures whose components may have changed. The reader clears it.</summary>
    public List<BodyId> ChangedComponents { get; } = [];

    /// <summary>The number of copies at the start of <see cref="InVicinity"/> that the <see cref="Scene"/> keeps.</summary>
    public int KeptCount { get; set; }

    /// <summary>Whether the scene may keep a copy that has changed or gone. The reader resets it.</summary>
    public bool IsSceneOutdated { get; set; }

    public void Register(FrameRouter frames)
    {
        frames.On<EntityList>(OnEntityList);
        frames.On<EntitiesCover>(OnEntitiesCover);
    }

    /// <summary>Finds the copy of an entity.</summary>
    public bool TryGet(BodyId id, [NotNullWhen(true)] out EntityCopy? copy) => _copies.TryGetValue(id, out copy);

    /// <summary>The copies that a client may see, and some more. The caller notes where each is shown, until it changes.</summary>
    public Span<(EntityCopy Copy, SceneRow Resting)> InVicinity => CollectionsMarshal.AsSpan(_inVicinity);

    /// <summary>Moves a copy in <see cref="InVicinity"/> to the end of those that are kept.</summary>
    public void NoteKept(int index)
    {
        (_inVicinity[index], _inVicinity[KeptCount]) = (_inVicinity[KeptCount], _inVicinity[index]);
        _inVicinity[index].Copy.VicinityIndex = index;
        _inVicinity[KeptCount].Copy.VicinityIndex = KeptCount;
        KeptCount++;
    }

    public void FollowVicinity()
    {
        if (_vicinityVersion == vicinity.Version)
            return;

        _vicinityVersion = vicinity.Version;
        _inVicinity.EnsureCapacity(_copies.Count);
        foreach (var copy in _copies.Values)
            SetInVicinity(copy, vicinity.Contains(copy.Place));
    }

    /// <summary>
    /// Whether this server has the region around a place, or a recent list of all that is near one of its own regions. After a failover,
    /// the list that it has may be for another border.
    /// </summary>
    public bool IsComplete(WorldPosition place, RegionId own) => context.Map.RegionAt(place) is { } view &&
        (regions.Of(view.Region)?.IsAuthoritative ?? (_listings.GetValueOrDefault(view.Region) is { } listing &&
            listing.Cover.Epoch == view.Epoch && context.Tick - listing.Cover.Tick < CopyTicks && listing.Covered.Contains(own)));

    private void OnEntitiesCover(string from, in EntitiesCover frame, ReadOnlySpan<byte> regions)
    {
        var (region, epoch, isEmpty) = frame;
        var reader = new WireReader(regions);
        if (!context.IsCurrent(region, epoch))
            return;

        var listing = _listings.GetOrAdd(region);
        listing.Cover = (isEmpty || listing.Epoch == epoch ? epoch : 0, context.Tick);
        listing.Covered.Clear();
        while (reader.Remaining >= sizeof(ulong) && RegionId.TryUnpack(reader.UInt64(), out var covered))
            listing.Covered.Add(covered);
    }

    public void Step()
    {
        if (context.Tick % EntityLists.TicksPerBatch != 0)
            return;

        _frame++;
        foreach (var (region, listing) in _listings)
        {
            if (listing.Copies.Count > 0 && (context.Tick - listing.Tick >= CopyTicks || regions.Of(region) is not null))
            {
                ForgetOlder(listing);
                listing.Epoch = 0;
                listing.Cover = default;
            }
        }
    }

    public void FollowMap()
    {
        foreach (var (region, listing) in _listings)
        {
            if (listing.Copies.Count == 0 && context.Map.Region(region) is null)
                _listings.Remove(region);
        }
    }

    private void OnEntityList(string peer, in EntityList frame, ReadOnlySpan<byte> entities)
    {
        var (region, epoch, isAll) = frame;
        var reader = new WireReader(entities);
        if (!context.IsCurrent(region, epoch) || regions.Of(region) is not null || entities.Length > EntityLists.FrameBytesMax)
            return;

        var isRenewal = !isAll && reader.Remaining == 0;

        var listing = _listings.GetOrAdd(region);
        var count = TakeAll(ref reader, region, listing);
        if (isAll)
        {
            ForgetOlder(listing);
            listing.Epoch = epoch;
            listing.Count = count;
        }

        listing.Tick = context.Tick;
        if ((isAll || isRenewal) && listing.Epoch == epoch && listing.Count >= ConfirmedCountMin && listing.Count == listing.Copies.Count)
            context.Output.Send(peer, new EntitiesConfirmed(region), Deadline.None);
    }

    private int TakeAll(ref WireReader reader, RegionId region, Listing listing)
    {
        _frame++;
        var count = 0;
        for (; reader.Remaining > 0 && !reader.Failed; count++)
        {
            var entity = EntityFormat.Read(ref reader);
            if (!reader.Failed && entity.Body.IsFinite)
                Take(region, listing, entity);
        }

        return count;
    }

    private void Take(RegionId region, Listing listing, in EntityRecord entity)
    {
        var copy = _copies.GetValueOrDefault(entity.Body.Id);
        if (copy is null ? _copies.Count == CopiesMax : !copy.Region.Overlaps(region) && !IsAtHome(entity, region, copy))
            return;

        if (entity.Structure is not null && copy?.Entity.IsPassable != entity.IsPassable)
            ChangedStructures.Add(entity.Body.Id);
        if (entity.Structure is not null && copy?.Entity.Components.Equals(entity.Components) != true)
            ChangedComponents.Add(entity.Body.Id);
        if (copy is null)
            _copies.Add(entity.Body.Id, copy = new EntityCopy());
        if (copy.Region != region)
        {
            _listings.GetValueOrDefault(copy.Region)?.Copies.Remove(copy);
            listing.Copies.Add(copy);
        }

        if (copy.Place != entity.Body.Place || copy.Entity.Body.Rotation != entity.Body.Rotation ||
            copy.Entity.IsPassable != entity.IsPassable || !copy.Entity.Components.Equals(entity.Components))
        {
            SetInVicinity(copy, false);
            SetInVicinity(copy, vicinity.Contains(entity.Body.Place));
        }
        copy.Update(entity, region, _frame);
    }

    // An item drop on its way between regions rests in the one and moves in the other. A structure goes to the region that contains it.
    private static bool IsAtHome(in EntityRecord entity, RegionId region, EntityCopy known) =>
        entity.Motion != EntityMotion.None ? entity.Revision >= known.Entity.Revision
        : entity.Structure is null ? !entity.Body.IsAsleep
        : region.Contains(entity.Body.Place);

    private void SetInVicinity(EntityCopy copy, bool isInside)
    {
        if (isInside && copy.VicinityIndex is null)
        {
            copy.VicinityIndex = _inVicinity.Count;
            _inVicinity.Add((copy, default));
        }
        else if (!isInside && copy.VicinityIndex is { } index)
        {
            IsSceneOutdated |= index < KeptCount;
            _inVicinity[index] = _inVicinity[^1];
            _inVicinity[index].Copy.VicinityIndex = index;
            _inVicinity.RemoveAt(_inVicinity.Count - 1);
            copy.VicinityIndex = null;
        }
    }

    private void ForgetOlder(Listing listing)
    {
        foreach (var copy in listing.Copies)
        {
            if (copy.Frame == _frame)
                continue;

            listing.Copies.Remove(copy);
            SetInVicinity(copy, false);
            _copies.Remove(copy.Entity.Body.Id);
            if (copy.Entity.Structure is not null)
                ChangedStructures.Add(copy.Entity.Body.Id);
        }
    }

    /// <summary>One region's copies, the epoch and length of its last list, and when it was last heard of.</summary>
    private sealed class Listing
    {
        public HashSet<EntityCopy> Copies { get; } = [];

        /// <summary>This server's regions that the list is for, and the epoch and time of that statement.</summary>
        public List<RegionId> Covered { get; } = [];

        public (ulong Epoch, uint Tick) Cover { get; set; }

        public ulong Epoch { get; set; }

        public int Count { get; set; }

        public uint Tick { get; set; }
    }
}

/// <summary>A read-only copy of a neighbour's entity.</summary>
internal sealed class EntityCopy
{
    private EntityRecord _entity;

    public ref readonly EntityRecord Entity => ref _entity;

    public WorldPosition Place { get; private set; }

    public RegionId Region { get; private set; }

    /// <summary>The number of the last frame that had it.</summary>
    public uint Frame { get; private set; }

    /// <summary>The copy's index in <see cref="EntityCopies.InVicinity"/>.</summary>
    public int? VicinityIndex { get; set; }

    public void Update(in EntityRecord entity, RegionId region, uint frame)
    {
        _entity = entity;
        Place = entity.Body.Place;
        Region = region;
        Frame = frame;
    }
}
