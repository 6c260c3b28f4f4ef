using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Borders;

/// <summary>
/// Read-only copies of the entities near a border, for the servers on the other side: those that move or change 30 times a second, all when one came or went,
/// and once a second.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    12
///      1     8  Region  the sender's
///      9     8  Epoch
///     17     1  All     1: the receiver forgets the others of this region
///     18     n  Entities   see EntityFormat
/// </code></remarks>
internal sealed class EntityCopies(ServerWorld world)
{
    private const uint TicksPerBatch = 3;
    private const uint TicksPerList = ProtocolLimits.TickRate;
    private const int HeaderSize = 18;

    /// <summary>A longer list is split. Without a game none is, so released servers get whole lists.</summary>
    private const int FrameBytesMax = 800_000;

    /// <summary>Copies kept; further ones are not taken in until some go.</summary>
    private const int CopiesMax = 8 * RegionEntities.CountMax;

    /// <summary>A copy that is not repeated goes after three seconds.</summary>
    private const uint CopyTicks = 3 * TicksPerList;

    private readonly Dictionary<BodyId, EntityCopy> _copies = [];
    private readonly Dictionary<(string Peer, RegionId Region), (ulong Ids, uint Tick, Deadline Deadline)> _told = [];
    private readonly Dictionary<RegionId, ulong> _listedEpochs = [];
    private readonly List<BodyId> _old = [];

    /// <summary>What lies on the other side of our borders.</summary>
    public Dictionary<BodyId, EntityCopy>.ValueCollection Copies => _copies.Values;

    /// <summary>Grows whenever a structure came or went.</summary>
    public uint StructuresChanged { get; private set; }

    /// <summary>Finds the copy of an entity.</summary>
    public bool TryGet(BodyId id, out EntityCopy copy) => _copies.TryGetValue(id, out copy);

    /// <summary>Whether the present owner of a region has sent all that is near.</summary>
    public bool IsListed(RegionView region) => _listedEpochs.GetValueOrDefault(region.Region) == region.Epoch;

    /// <summary>A link begins: what was sent on the last one may not have arrived.</summary>
    public void PeerUp() => _told.Clear();

    /// <summary>Forgets what was sent across borders that no longer exist.</summary>
    public void FollowMap()
    {
        foreach (var (peer, region) in _told.Keys)
        {
            if (world.Region(region)?.Borders.Any(border => border.Peer == peer) != true)
                _told.Remove((peer, region));
        }

        foreach (var region in _listedEpochs.Keys.Where(region => world.Map.Region(region) is null))
            _listedEpochs.Remove(region);
    }

    public void Step()
    {
        if (world.Tick % TicksPerBatch != 0)
            return;

        foreach (var region in world.Regions)
        {
            foreach (var border in region.Borders)
            {
                if (region.IsAuthoritative && world.Peers.ContainsKey(border.Peer))
                    Tell(region, border);
            }

            region.Entities.Changed.Clear();
        }

        Forget(default, world.Tick - Math.Min(CopyTicks, world.Tick));
    }

    public void OnFrame(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame[1..]);
        var packed = reader.UInt64();
        var epoch = reader.UInt64();
        var isAll = reader.Byte() != 0;
        if (reader.Failed || !RegionId.TryUnpack(packed, out var region) || !world.IsCurrent(region, epoch) || world.Region(region) is not null ||
            reader.Remaining > FrameBytesMax)
            return;

        // What is told now is newer than all of this region that is not.
        if (isAll)
            Age(region);
        while (reader.Remaining > 0 && !reader.Failed)
        {
            var entity = EntityFormat.Read(ref reader);
            if (!reader.Failed && entity.Body.IsFinite)
                Take(region, entity);
        }

        if (!isAll)
            return;

        Forget(region, 0);
        _listedEpochs[region] = epoch;
    }

    private void Take(RegionId region, in EntityRecord entity)
    {
        var isKnown = _copies.TryGetValue(entity.Body.Id, out var known);

        // An item drop on its way from region to region rests in the one and moves in the other. A structure goes to the region that contains it.
        var isAtHome = entity.Motion != EntityMotion.None ? entity.Revision >= known.Entity.Revision
            : entity.Structure is null ? !entity.Body.IsAsleep
            : region.Contains(entity.Body.Place);
        if (isKnown ? !known.Region.Overlaps(region) && !isAtHome : _copies.Count == CopiesMax)
            return;

        if (entity.Structure is not null && (!isKnown || known.Entity.IsPassable != entity.IsPassable))
            StructuresChanged++;
        _copies[entity.Body.Id] = new EntityCopy(entity, region, world.Tick);
    }

    private void Age(RegionId region)
    {
        _old.Clear();
        foreach (var (id, copy) in _copies)
        {
            if (copy.Region == region)
                _old.Add(id);
        }

        foreach (var id in _old)
            _copies[id] = _copies[id] with { Tick = 0 };
    }

    private void Forget(RegionId region, uint untilTick)
    {
        _old.Clear();
        foreach (var (id, copy) in _copies)
        {
            if ((region.IsNone || copy.Region == region) && (copy.Tick <= untilTick || world.Region(copy.Region) is not null))
                _old.Add(id);
        }

        foreach (var id in _old)
        {
            if (_copies.Remove(id, out var copy) && copy.Entity.Structure is not null)
                StructuresChanged++;
        }
    }

    private void Tell(OwnedRegion region, Border border)
    {
        // With the epoch in the sum, even an empty region sends one list.
        var (ids, bytes, moving) = (region.Epoch, 0, 0);
        for (var row = 0; row < region.Entities.VisibleCount; row++)
        {
            var entity = region.Entities[row];
            if (!IsCopied(region, entity, border))
                continue;

            ids += entity.Body.Id.Value;
            bytes += entity.SizeBound();
            moving += HasChanged(region, entity) ? 1 : 0;
        }

        // Empty lists are not repeated periodically, so the batch after a list checks whether that list left before its deadline.
        ref var told = ref CollectionsMarshal.GetValueRefOrAddDefault(_told, (border.Peer, region.Id), out _);
        var mayHaveBeenDropped = world.Now >= told.Deadline.Microseconds;
        var isAll = told.Ids != ids || mayHaveBeenDropped || (bytes > 0 && world.Tick - told.Tick >= TicksPerList);
        told = isAll ? (ids, world.Tick, region.Lease.Deadline) : told with { Deadline = Deadline.None };
        if (!isAll && moving == 0)
            return;

        var next = 0;
        do
        {
            next = Send(region, border, isAll, next, bytes);
        }
        while (next < region.Entities.VisibleCount);
    }

    // Returns the first row that did not fit.
    private int Send(OwnedRegion region, Border border, bool isAll, int row, int bytes)
    {
        var writer = new WireWriter(world.Output.Reserve(Math.Min(FrameBytesMax, HeaderSize + bytes)));
        writer.Byte((byte)PeerFrameKind.Entities);
        writer.UInt64(region.Id.Packed);
        writer.UInt64(region.Epoch);
        writer.Byte(isAll && row == 0 ? (byte)1 : (byte)0);
        for (; row < region.Entities.VisibleCount; row++)
        {
            var entity = region.Entities[row];
            if (!(isAll || HasChanged(region, entity)) || !IsCopied(region, entity, border))
                continue;
            if (entity.SizeBound() > writer.Room)
                break;

            entity.Write(ref writer);
        }

        world.Output.CommitPeer(border.Peer, writer.Length, region.Lease.Deadline);
        return row;
    }

    private static bool HasChanged(OwnedRegion region, in EntityRecord entity) =>
        !entity.Body.IsAsleep || region.Entities.Changed.Contains(entity.Body.Id);

    private bool IsCopied(OwnedRegion region, in EntityRecord entity, Border border) => entity.Structure is null
        ? IsNear(region, entity.Body.Place, border) && !region.Entities.IsParcel(entity)
        : IsNear(region, entity.Body.Place, border) || world.LinkedStructures.Contains(entity.Body.Id);

    private static bool IsNear(OwnedRegion region, WorldPosition place, Border border)
    {
        // Most lie deep inside.
        const long zone = RegionId.BorderZoneMetres * WorldPosition.UnitsPerMetre;
        var far = region.Id.EdgeMetres * (long)WorldPosition.UnitsPerMetre - zone;
        var (x, y, z) = (place.X - region.Origin.X, place.Y - region.Origin.Y, place.Z - region.Origin.Z);
        return (x < zone || y < zone || z < zone || x > far || y > far || z > far) && border.IsWithin(RegionId.BorderZoneMetres, place);
    }
}

/// <summary>A read-only copy of a neighbour's entity.</summary>
internal readonly record struct EntityCopy(EntityRecord Entity, RegionId Region, uint Tick);
