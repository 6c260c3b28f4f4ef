using System.Diagnostics.CodeAnalysis;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Borders;

/// <summary>Read-only copies of the entities beyond this server's borders, from the neighbours' <see cref="EntityLists"/>.</summary>
internal sealed class EntityCopies(ServerWorld world, EntityLists lists, Vicinity vicinity)
{
    /// <summary>Copies kept; further ones are not taken in until some go.</summary>
    private const int CopiesMax = 32 * RegionEntities.CountMax;

    /// <summary>A region's copies go after three seconds without a list or a renewal.</summary>
    private const uint CopyTicks = 3 * EntityLists.TicksPerList;

    /// <summary>A shorter list is cheap to repeat.</summary>
    private const int ConfirmedCountMin = 16;

    private readonly Dictionary<BodyId, EntityCopy> _copies = [];
    private readonly Dictionary<RegionId, Listing> _listings = [];
    private readonly HashSet<EntityCopy> _inVicinity = [];
    private uint _vicinityVersion;
    private uint _frame;

    /// <summary>What lies on the other side of our borders.</summary>
    public Dictionary<BodyId, EntityCopy>.ValueCollection Copies => _copies.Values;

    /// <summary>Grows whenever a structure came or went.</summary>
    public uint StructuresChanged { get; private set; }

    /// <summary>Finds the copy of an entity.</summary>
    public bool TryGet(BodyId id, [NotNullWhen(true)] out EntityCopy? copy) => _copies.TryGetValue(id, out copy);

    /// <summary>The copies that a client may see, and some more.</summary>
    public HashSet<EntityCopy> InVicinity()
    {
        if (_vicinityVersion == vicinity.Version)
            return _inVicinity;

        _vicinityVersion = vicinity.Version;
        _inVicinity.Clear();
        _inVicinity.EnsureCapacity(_copies.Count);
        foreach (var copy in _copies.Values)
        {
            if (vicinity.Contains(copy.Place))
                _inVicinity.Add(copy);
        }

        return _inVicinity;
    }

    /// <summary>Whether the present owner of a region has sent all that is near.</summary>
    public bool IsListed(RegionView region) => _listings.GetValueOrDefault(region.Region)?.Epoch == region.Epoch;

    public void Step()
    {
        if (world.Tick % EntityLists.TicksPerBatch != 0)
            return;

        _frame++;
        foreach (var (region, listing) in _listings)
        {
            if (listing.Copies.Count > 0 && (world.Tick - listing.Tick >= CopyTicks || world.Region(region) is not null))
                ForgetOlder(listing);
        }
    }

    public void FollowMap()
    {
        foreach (var (region, listing) in _listings)
        {
            if (listing.Copies.Count == 0 && world.Map.Region(region) is null)
                _listings.Remove(region);
        }
    }

    public void OnFrame(string peer, ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame[1..]);
        var packed = reader.UInt64();
        var epoch = reader.UInt64();
        var isAll = reader.Byte() != 0;
        if (reader.Failed || !RegionId.TryUnpack(packed, out var region) || !world.IsCurrent(region, epoch) ||
            world.Region(region) is not null || reader.Remaining > EntityLists.FrameBytesMax)
            return;

        var isRenewal = !isAll && reader.Remaining == 0;

        if (!_listings.TryGetValue(region, out var listing))
            _listings.Add(region, listing = new Listing());

        var count = TakeAll(ref reader, region, listing);
        if (isAll)
        {
            ForgetOlder(listing);
            listing.Epoch = epoch;
            listing.Count = count;
        }

        listing.Tick = world.Tick;
        if ((isAll || isRenewal) && listing.Epoch == epoch && listing.Count >= ConfirmedCountMin && listing.Count == listing.Copies.Count)
            lists.Confirm(peer, region);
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
            StructuresChanged++;
        if (copy is null)
            _copies.Add(entity.Body.Id, copy = new EntityCopy());
        if (copy.Region != region)
        {
            _listings.GetValueOrDefault(copy.Region)?.Copies.Remove(copy);
            listing.Copies.Add(copy);
        }

        if (copy.Place != entity.Body.Place && vicinity.Contains(entity.Body.Place))
            _inVicinity.Add(copy);
        copy.Update(entity, region, _frame);
    }

    // An item drop on its way between regions rests in the one and moves in the other. A structure goes to the region that contains it.
    private static bool IsAtHome(in EntityRecord entity, RegionId region, EntityCopy known) =>
        entity.Motion != EntityMotion.None ? entity.Revision >= known.Entity.Revision
        : entity.Structure is null ? !entity.Body.IsAsleep
        : region.Contains(entity.Body.Place);

    private void ForgetOlder(Listing listing)
    {
        foreach (var copy in listing.Copies)
        {
            if (copy.Frame == _frame)
                continue;

            listing.Copies.Remove(copy);
            _inVicinity.Remove(copy);
            _copies.Remove(copy.Entity.Body.Id);
            StructuresChanged += copy.Entity.Structure is null ? 0u : 1;
        }
    }

    /// <summary>One region's copies, the epoch and length of its last list, and when it was last heard of.</summary>
    private sealed class Listing
    {
        public HashSet<EntityCopy> Copies { get; } = [];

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

    /// <summary>Where it is shown, as long as it does not move.</summary>
    public SceneRow Resting { get; set; }

    public void Update(in EntityRecord entity, RegionId region, uint frame)
    {
        if (Place != entity.Body.Place || _entity.Body.Rotation != entity.Body.Rotation)
            Resting = default;

        _entity = entity;
        Place = entity.Body.Place;
        Region = region;
        Frame = frame;
    }
}
