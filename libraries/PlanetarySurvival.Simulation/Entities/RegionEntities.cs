using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>
/// A region's item drops, structures, game entities and bodiless records. Adding, changing and removing one also writes its log entry
/// and marks it as unsaved.
/// </summary>
internal sealed class RegionEntities(RegionId region, RegionLog log, UnsavedParts unsaved)
{
    /// <summary>
    /// The most item drops and rigid entities in one region, the most structures, and the most static and walking entities. Each has
    /// its own limit, so that litter cannot block building.
    /// </summary>
    public const int CountMax = SimulationOptions.EntitiesPerRegionMax;

    /// <summary>
    /// The most bodies that a region can load, and the most <see cref="Game"/> entities. It exceeds the limits because a cold start merges the parts of a
    /// split region.
    /// </summary>
    public const int RestoredMax = 3 * CountMax;

    private const uint TicksPerArrangement = 15;
    private const uint TicksPerExtent = 90;

    // The free bodies, whose motion is newer in the physics world.
    private readonly Dictionary<BodyId, EntityRecord> _free = [];
    private readonly HashSet<BodyId> _moving = [];
    private readonly List<EntityRecord> _frozen = [];
    private readonly Dictionary<BodyId, int> _frozenRows = [];
    private readonly HashSet<BodyId> _leavingStructures = [];
    private readonly Dictionary<(PlayerId Owner, bool IsStructure), int> _owned = [];

    // It takes 3 KB for each body that it has room for, and allocating megabytes takes several ticks, so it grows with the need.
    private BodyWorld? _world;
    private BodyExtent? _extent;
    private uint _ticksInMotion;

    /// <summary>The static and walking entities.</summary>
    public GameEntities Game { get; } = new();

    public BodilessRecords Bodiless { get; } = new(log, unsaved);

    public int Count => ActiveCount + Bodiless.Count;

    /// <summary>The item drops, rigid entities and structures. They have the first rows.</summary>
    public int BodyCount => FreeCount + _frozen.Count;

    /// <summary>The rows before the <see cref="Bodiless"/> records.</summary>
    public int ActiveCount => BodyCount + Game.Count;

    /// <summary>The rows that clients and neighbours see: the bodies, and the game's entities that are awake.</summary>
    public int VisibleCount => BodyCount + Game.AwakeCount;

    /// <summary>What the game's entities, messages and timers count against <see cref="CountMax"/> when regions merge.</summary>
    public int GameWeight => Math.Max(Game.Count, Bodiless.Weight);

    public int StructureCount { get; private set; }

    public int DropCount => BodyCount - StructureCount;

    /// <summary>How many more item drops fit.</summary>
    public int RoomForDrops => Math.Min(CountMax - DropCount, RestoredMax - BodyCount);

    /// <summary>How many more item drops fit that are about to leave. They have room of their own, so that litter stops no conveyor and no dig.</summary>
    public int RoomInTransit => Math.Min(2 * CountMax - DropCount, RestoredMax - BodyCount);

    /// <summary>No entity expires before this; see <see cref="Expiry"/>.</summary>
    public uint NextExpiry { get; set; } = Expiry.Never;

    /// <summary>The last row that was checked for components that the game has replaced.</summary>
    public int SweptRow { get; set; }

    /// <summary>How many more static and walking entities fit.</summary>
    public int RoomForEntities => CountMax - Game.Count;

    /// <summary>The log entry of the last change that was not an update of a walker. Those never end, so they do not hurry a checkpoint.</summary>
    public ulong UrgentNumber { get => Math.Max(field, Bodiless.ChangedNumber); private set; }

    /// <summary>The entities whose state changed since the neighbours were last sent their copies.</summary>
    public HashSet<BodyId> Changed { get; } = [];

    /// <summary>How many of them move, or may: they come first, ascending by id.</summary>
    public int FreeCount => _world?.Count ?? 0;

    /// <summary>Whether all bodies sleep, and the log has their final places.</summary>
    public bool IsAtRest => _moving.Count == 0 && _world is not { AwakeCount: > 0 };

    /// <summary>Where players can push one of the item drops.</summary>
    public BodyExtent Extent => _extent ??= BodyExtent.Of(_world);

    /// <summary>The structures that came or went, began or ceased to leave, or became passable or solid. The reader clears it.</summary>
    public List<BodyId> ChangedStructures { get; } = [];

    /// <summary>The structures whose components have changed. The reader clears it.</summary>
    public List<BodyId> ChangedComponents { get; } = [];

    /// <summary>How many structures stand outside the region.</summary>
    public int StrayCount { get; private set; }

    /// <summary>Rises when a body comes, goes or changes its row, and six times a second while any moves.</summary>
    public uint Arrangement { get; private set; }

    /// <summary>Rises when an entity enters or leaves <see cref="Frozen"/>.</summary>
    public uint FrozenArrangement { get; private set; }

    /// <summary>Raised with the index in <see cref="Frozen"/> of an entity whose state has changed.</summary>
    public event Action<int>? FrozenChanged;

    /// <summary>The last arrangement in which all free bodies rested inside the region.</summary>
    public uint? ArrangementInside { get; set; }

    /// <summary>The entity at a row: 0 to <see cref="Count"/>. Rows move when entities come and go.</summary>
    public EntityRecord this[int row] => row < FreeCount ? Filled(_world![row])
        : row < BodyCount ? _frozen[row - FreeCount]
        : row < ActiveCount ? Game[row - BodyCount].Record
        : Bodiless.All[row - ActiveCount].ToEntity();

    /// <summary>The structures, and the item drops that are leaving.</summary>
    public ReadOnlySpan<EntityRecord> Frozen => CollectionsMarshal.AsSpan(_frozen);

    /// <summary>Whether a region cannot load all of these.</summary>
    public static bool AreTooMany(IReadOnlyCollection<EntityRecord> entities) => entities.Count > RestoredMax &&
        entities.CountBy(entity => (entity.IsOutsidePhysics, entity.HasBody))
            .Any(group => group.Value > (group.Key.HasBody ? RestoredMax : BodilessRecords.LoadedMax));

    /// <summary>The body at a row below <see cref="FreeCount"/>. It is cheaper to get than the whole record.</summary>
    public BodyRecord FreeBody(int row) => _world![row];

    public WorldPosition PlaceOf(int row) => row < FreeCount ? _world!.PlaceOf(row)
        : row < BodyCount ? Frozen[row - FreeCount].Body.Place
        : Game[row - BodyCount].Record.Body.Place;

    public BodyId IdOf(int row) => row < FreeCount ? _world!.IdOf(row)
        : row < BodyCount ? Frozen[row - FreeCount].Body.Id
        : row < ActiveCount ? Game[row - BodyCount].Record.Body.Id
        : Bodiless.All[row - ActiveCount].Id;

    /// <inheritdoc cref="BodyWorld.NextNear"/>
    public int NextFreeNear(int row, WorldPosition place, double metres) => _world?.NextNear(row, place, metres) ?? -1;

    /// <summary>An entity's index in <see cref="Frozen"/>, which saves copying the record; null if it is not there.</summary>
    public int? FrozenRowOf(BodyId id) => _frozenRows.TryGetValue(id, out var row) ? row : null;

    public BodyId IslandOf(int row) => _world!.IslandOf(row);

    public bool IsMoving(int row) =>
        row < FreeCount ? !_world!.IsAsleep(row) : row >= BodyCount && !Game[row - BodyCount].Record.Body.IsAsleep;

    public bool IsParcel(int row) => row >= FreeCount && Frozen[row - FreeCount].Structure is null && IsParcel(Frozen[row - FreeCount]);

    public bool Contains(BodyId id) =>
        _free.ContainsKey(id) || _frozenRows.ContainsKey(id) || Game.Find(id) is not null || Bodiless.Find(id) is not null;

    public bool TryGet(BodyId id, out EntityRecord entity)
    {
        if (Game.Find(id) is { } resident)
            entity = resident.Record;
        else if (_world is not null && _world.TryGet(id, out var body))
            entity = Filled(body);
        else if (Bodiless.Find(id) is { } record)
            entity = record.ToEntity();
        else
            return TryGetFrozen(id, out entity);
        return true;
    }

    /// <summary>
    /// Whether a body's owner may have one more of its kind here. Nobody gets more than is left for all others, so a crowded region still has room for
    /// those who have little.
    /// </summary>
    public bool IsWithinShare(in EntityRecord entity, SimulationOptions options)
    {
        var isStructure = entity.Structure is not null;
        var share = isStructure ? Math.Min(options.StructuresPerOwnerMax, CountMax - StructureCount) : Math.Min(options.DropsPerOwnerMax, RoomForDrops);
        return entity.Owner.IsNone || _owned.GetValueOrDefault((entity.Owner, isStructure)) < share;
    }

    /// <summary>Adds and logs a frozen item drop that is about to leave. The caller checks <see cref="RoomInTransit"/>. False if the id is taken.</summary>
    public bool TryAddInTransit(EntityRecord drop)
    {
        if (TryGet(drop.Body.Id, out _))
            return false;

        drop = drop with { Body = drop.Body with { IsAsleep = true } };
        AddFrozen(drop);
        Log(drop);
        return true;
    }

    /// <summary>
    /// Whether an item drop is a conveyor's load on its way to another region. Its <see cref="BodyRecord.Island"/> names the structure that it came from.
    /// </summary>
    public bool IsParcel(in EntityRecord entity) =>
        entity.Body.Island != entity.Body.Id && TryGetFrozen(entity.Body.Island, out var source) && source.Structure is not null && IsFrozen(entity.Body.Id);

    /// <summary>Whether a structure may be in another region already, and must not change.</summary>
    public bool IsLeaving(BodyId structure) => _leavingStructures.Contains(structure);

    /// <summary>Adds a body and logs it as given, or returns why not and changes nothing.</summary>
    public BodyRefusal Add(in EntityRecord entity, bool wakes = false)
    {
        var isFull = entity.IsOutsidePhysics ? RoomForEntities <= 0
            : entity.Structure is null ? RoomForDrops <= 0
            : StructureCount >= CountMax;
        var refusal = isFull && !TryGet(entity.Body.Id, out _) ? BodyRefusal.RegionFull : Restore(wakes ? entity.Awake() : entity, isAwake: true);
        if (refusal == BodyRefusal.None)
            Log(entity);
        return refusal;
    }

    /// <summary>How many item drops a player has lying here.</summary>
    public int DropsOf(PlayerId owner) => _owned.GetValueOrDefault((owner, false));

    /// <summary>Adds and logs an item drop, unless the region has so many already, or it cannot be placed.</summary>
    public bool TryAddDrop(in EntityRecord drop, int dropsMax)
    {
        if (DropCount >= dropsMax || Restore(drop) != BodyRefusal.None)
            return false;

        Log(drop);
        return true;
    }

    /// <summary>Before a load: allocates once what growing would allocate several times.</summary>
    public void Reserve(int free, int structures)
    {
        _free.EnsureCapacity(free);
        _frozen.EnsureCapacity(structures);
        _frozenRows.EnsureCapacity(structures);
        ChangedStructures.EnsureCapacity(structures);
        if (free > CountMax / 32)
            _world ??= new BodyWorld(region, free > CountMax ? RestoredMax : free > CountMax / 8 ? CountMax : CountMax / 4);
    }

    /// <summary>Adds a body that is loaded or thawed, up to <see cref="RestoredMax"/>. The log or the checkpoint has it already.</summary>
    public BodyRefusal Restore(in EntityRecord entity, bool isAwake = false)
    {
        if (Contains(entity.Body.Id))
            return BodyRefusal.IdTaken;
        if (!entity.HasBody)
        {
            Bodiless.Restore(BodilessFormat.Read(entity));
            return BodyRefusal.None;
        }

        if ((entity.IsOutsidePhysics ? Game.Count : BodyCount) >= RestoredMax)
            return BodyRefusal.RegionFull;

        NextExpiry = Math.Min(NextExpiry, entity.ExpiresAt);
        if (entity.IsOutsidePhysics)
        {
            if (!entity.Body.IsFinite)
                return BodyRefusal.OutsideRegion;

            Game.Add(entity, isAwake);
            return BodyRefusal.None;
        }

        if (entity.Structure is not null)
        {
            if (!entity.Body.IsFinite || region.DistanceMetres(entity.Body.Place) > BodyWorld.MarginMetres)
                return BodyRefusal.OutsideRegion;

            AddFrozen(entity);
            StructureCount++;
            StrayCount += region.Contains(entity.Body.Place) ? 0 : 1;
            ChangedStructures.Add(entity.Body.Id);
            return BodyRefusal.None;
        }

        // Room for contacts is in proportion to the capacity, and a pile needs more of it than scattered bodies do.
        _world ??= new BodyWorld(region, CountMax / 16);
        if (_world.BodiesMax < CountMax ? FreeCount >= _world.BodiesMax / 2 : FreeCount == CountMax && _world.BodiesMax < RestoredMax)
            Enlarge(Math.Min(4 * _world.BodiesMax, RestoredMax));

        var refusal = _world.Add(entity.Body);
        if (refusal != BodyRefusal.None)
            return refusal;

        _extent = null;
        Arrangement++;
        _free.Add(entity.Body.Id, entity);
        _owned.Tally((entity.DroppedBy, IsStructure: false), 1);
        return refusal;
    }

    /// <summary>Replaces and logs an entity that is not leaving. It keeps its position; a rigid one takes over the velocity.</summary>
    public void Change(in EntityRecord entity)
    {
        var id = entity.Body.Id;
        Changed.Add(id);
        NextExpiry = Math.Min(NextExpiry, entity.ExpiresAt);
        if (Game.Find(id) is { } resident)
        {
            resident.Record = entity;
            LogUpdate(resident);
            return;
        }

        if (_frozenRows.TryGetValue(id, out var row))
        {
            if (_frozen[row].IsPassable != entity.IsPassable)
                ChangedStructures.Add(id);
            if (entity.Structure is not null && !_frozen[row].Components.Equals(entity.Components))
                ChangedComponents.Add(id);

            FrozenChanged?.Invoke(row);
            _frozen[row] = entity;
        }
        else
        {
            _free[id] = entity;
            if (_world!.TryGet(id, out var body) && body.Velocity != entity.Body.Velocity)
                _world.Push(id, (entity.Body.Velocity - body.Velocity) * body.MassKilograms, default);
        }

        Log(entity);
    }

    /// <summary>Logs one of the <see cref="Game"/> entities as it is now.</summary>
    public void LogUpdate(GameEntity entity)
    {
        entity.HasMoved = false;
        unsaved.Entities[entity.Record.Body.Id] = log.Entity(entity.Record);
        if (entity.Record.Motion != EntityMotion.Walking)
            UrgentNumber = log.Number;
    }

    /// <summary>Puts an item drop or entity in the place of another, however full the region is. False if nothing has changed.</summary>
    public bool TryReplace(BodyId former, in EntityRecord drop)
    {
        if (!TryGet(former, out var replaced) || !Detach(former))
            return false;

        if (Restore(drop, isAwake: true) != BodyRefusal.None)
        {
            Restore(replaced.Awake());
            return false;
        }

        unsaved.Entities[former] = log.EntityGone(former);
        Log(drop);
        return true;
    }

    /// <summary>Takes an entity out. False if it is not here.</summary>
    public bool Remove(BodyId id)
    {
        if (!Detach(id))
            return Bodiless.Remove(id);

        unsaved.Entities[id] = UrgentNumber = log.EntityGone(id);
        return true;
    }

    /// <summary>Whether an entity is neither moved nor taken: it may be in another region already, or is a structure.</summary>
    public bool IsFrozen(BodyId id) =>
        _frozenRows.ContainsKey(id) || Game.Find(id) is { IsFrozen: true } || Bodiless.Messages.Find(id) is { IsFrozen: true };

    /// <summary>From now on the entity may be in another region: it is kept as it is.</summary>
    public void Freeze(BodyId id)
    {
        Game.Find(id)?.IsFrozen = true;
        Bodiless.Messages.Find(id)?.IsFrozen = true;
        if (!TryGet(id, out var entity) || !entity.HasBody)
            return;

        if (entity.Structure is not null && _leavingStructures.Add(id))
            ChangedStructures.Add(id);
        if (!IsFrozen(id) && Detach(id))
            AddFrozen(entity with { Body = entity.Body with { IsAsleep = true } });
    }

    /// <summary>The entity did not leave.</summary>
    public void Thaw(BodyId id)
    {
        Game.Find(id)?.IsFrozen = false;
        Bodiless.Messages.Find(id)?.IsFrozen = false;
        if (_leavingStructures.Remove(id))
            ChangedStructures.Add(id);
        if (TryGetFrozen(id, out var entity) && entity.Structure is null && Detach(id))
            Restore(entity.Awake());
    }

    /// <summary>Logs each body that is awake, and once more after it has fallen asleep.</summary>
    public void LogMotion()
    {
        for (var row = 0; row < FreeCount; row++)
        {
            if (IsMoving(row))
                _moving.Add(IdOf(row));
            if (IsMoving(row) || _moving.Remove(IdOf(row)))
                Log(this[row]);
        }
    }

    /// <summary>Before the log is closed: logs all motion that it lacks.</summary>
    public void LogAllMotion()
    {
        LogMotion();
        foreach (var entity in Game.Awake)
        {
            if (entity.HasMoved)
                LogUpdate(entity);
        }
    }

    /// <summary>The terrain has changed at a place, so the bodies near it wake.</summary>
    public void WakeNear(WorldPosition place, double radiusMetres) => _world?.WakeNear(place, radiusMetres);

    /// <summary>Adds the chunk of each body that is awake.</summary>
    public void AddAwakeChunks(HashSet<ChunkId> chunks)
    {
        for (var row = 0; row < FreeCount && _world!.AwakeCount > 0; row++)
        {
            if (!_world.IsAsleep(row))
                chunks.Add(ChunkId.At(PlaceOf(row)));
        }

        foreach (var entity in Game.Awake)
        {
            if (entity.Record.Motion == EntityMotion.Walking)
                chunks.Add(ChunkId.At(entity.Record.Body.Place));
        }
    }

    /// <summary>Whether a body that is awake is in or next to one of the chunks.</summary>
    public bool IsAwakeNear(ChunkSet chunks)
    {
        for (var row = 0; row < FreeCount && chunks.Count > 0 && _world!.AwakeCount > 0; row++)
        {
            if (!_world.IsAsleep(row) && chunks.IsNear(PlaceOf(row)))
                return true;
        }

        return false;
    }

    /// <summary>Advances by a tick.</summary>
    public void Step(VoxelField field, SolidStructures structures, ReadOnlySpan<KinematicCapsule> players)
    {
        if (FreeCount == 0)
            return;

        _world!.Step(field, players, structures);
        if (IsAtRest)
            return;

        foreach (var row in _world.MovedRows)
            _extent = _extent?.With(PlaceOf(row));

        Arrangement += ++_ticksInMotion % TicksPerArrangement == 0 ? 1u : 0;

        // It has only grown meanwhile.
        if (_ticksInMotion % TicksPerExtent == 0)
            _extent = null;
    }

    private void Log(in EntityRecord entity) => unsaved.Entities[entity.Body.Id] = UrgentNumber = log.Entity(entity);

    private bool Detach(BodyId id)
    {
        if (Game.Remove(id))
            return true;
        if (!_free.ContainsKey(id) && !_frozenRows.ContainsKey(id))
            return false;

        Arrangement++;
        _moving.Remove(id);
        if (_free.Remove(id, out var free))
        {
            _owned.Tally((free.DroppedBy, IsStructure: false), -1);
            return _world!.Remove(id);
        }

        _frozenRows.Remove(id, out var row);
        var entity = _frozen[row];
        FrozenArrangement++;
        _owned.Tally((entity.Owner, entity.Structure is not null), -1);
        if (entity.Structure is not null)
        {
            _leavingStructures.Remove(id);
            StructureCount--;
            StrayCount -= region.Contains(entity.Body.Place) ? 0 : 1;
            ChangedStructures.Add(id);
        }

        _frozen[row] = _frozen[^1];
        _frozen.RemoveAt(_frozen.Count - 1);
        if (row < _frozen.Count)
            _frozenRows[_frozen[row].Body.Id] = row;
        return true;
    }

    private void AddFrozen(in EntityRecord entity)
    {
        Arrangement++;
        FrozenArrangement++;
        _frozenRows.Add(entity.Body.Id, _frozen.Count);
        _frozen.Add(entity);
        _owned.Tally((entity.Owner, entity.Structure is not null), 1);
    }

    private void Enlarge(int bodiesMax)
    {
        var larger = new BodyWorld(region, bodiesMax);
        for (var row = 0; row < FreeCount; row++)
        {
            if (larger.Add(_world![row]) != BodyRefusal.None)
                return;
        }

        _world = larger;
    }

    private bool TryGetFrozen(BodyId id, out EntityRecord entity)
    {
        var isFrozen = _frozenRows.TryGetValue(id, out var row);
        entity = isFrozen ? _frozen[row] : default;
        return isFrozen;
    }

    private EntityRecord Filled(in BodyRecord body) => _free[body.Id] with { Body = body };
}

internal static class RegionEntitiesPart
{
    private static readonly Part<OwnedRegion, RegionEntities> Part = new(region => new(region.Id, region.Log, region.Unsaved));

    extension(OwnedRegion region)
    {
        public RegionEntities Entities => Part.Of(region);

        public BodilessRecords Bodiless => region.Entities.Bodiless;

        /// <summary>Forgets the entities of a failed load.</summary>
        public void DiscardEntities() => Part.Discard(region);
    }

    /// <summary>The terrain or a structure has changed at a place, so the bodies near it find their contacts again.</summary>
    public static void WakeNear(this OwnedRegions regions, WorldPosition place, double radiusMetres)
    {
        foreach (var region in regions)
            region.Entities.WakeNear(place, radiusMetres);
    }
}
