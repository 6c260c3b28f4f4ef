using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A region's item drops and structures. Adding, changing and removing one also writes its log entry and marks it as unsaved.</summary>
internal sealed class RegionBodies(RegionId region, RegionLog log, UnsavedParts unsaved)
{
    /// <summary>The most item drops in one region, and the most structures. Each has its own limit, so that litter cannot block building.</summary>
    public const int CountMax = 1024;

    /// <summary>
    /// The most bodies that a region can load. It exceeds both limits together because a cold start merges the parts of a divided region, and is low
    /// enough for a complete copy to fit into one log frame.
    /// </summary>
    public const int RestoredMax = 3 * CountMax;

    private readonly Dictionary<BodyId, (Item Item, uint Units)> _contents = [];
    private readonly HashSet<BodyId> _moving = [];
    private readonly List<Lump> _frozen = [];

    // 3 MB, so that a region without bodies has none.
    private BodyWorld? _world;
    private bool _isEnlarged;

    /// <summary>How many there are.</summary>
    public int Count => FreeCount + _frozen.Count;

    public int StructureCount { get; private set; }

    public int DropCount => Count - StructureCount;

    /// <summary>How many more item drops fit.</summary>
    public int RoomForDrops => Math.Min(CountMax - DropCount, RestoredMax - Count);

    /// <summary>How many of them move, or may: they come first, ascending by id.</summary>
    public int FreeCount => _world?.Count ?? 0;

    /// <summary>Whether all bodies sleep, and the log has their final places.</summary>
    public bool IsAtRest => _moving.Count == 0 && _world is not { AwakeCount: > 0 };

    /// <summary>Grows whenever a structure came or went.</summary>
    public uint StructuresChanged { get; private set; }

    /// <summary>The lump at a row: 0 to <see cref="Count"/>. Rows move when lumps come and go.</summary>
    public Lump this[int row] => row < FreeCount ? Filled(_world![row]) : _frozen[row - FreeCount];

    /// <summary>Finds a lump.</summary>
    public bool TryGet(BodyId id, out Lump lump)
    {
        if (_world is null || !_world.TryGet(id, out var body))
            return TryGetFrozen(id, out lump);

        lump = Filled(body);
        return true;
    }

    /// <summary>Adds a body and logs it as given, or returns why not and changes nothing.</summary>
    public BodyRefusal Add(in Lump lump, bool wakes = false)
    {
        var isFull = lump.Structure is null ? RoomForDrops <= 0 : StructureCount >= CountMax;
        var refusal = isFull && !TryGet(lump.Body.Id, out _) ? BodyRefusal.RegionFull : Restore(wakes ? lump.Awake() : lump);
        if (refusal == BodyRefusal.None)
            Log(lump);
        return refusal;
    }

    /// <summary>Adds a body that is loaded or thawed, up to <see cref="RestoredMax"/>. The log or the checkpoint has it already.</summary>
    public BodyRefusal Restore(in Lump lump)
    {
        if (TryGet(lump.Body.Id, out _))
            return BodyRefusal.IdTaken;
        if (Count >= RestoredMax)
            return BodyRefusal.RegionFull;

        if (lump.Structure is not null)
        {
            if (!lump.Body.IsFinite || region.DistanceMetres(lump.Body.Place) > BodyWorld.MarginMetres)
                return BodyRefusal.OutsideRegion;

            _frozen.Add(lump);
            StructureCount++;
            StructuresChanged++;
            return BodyRefusal.None;
        }

        _world ??= new BodyWorld(region, CountMax);
        if (FreeCount == CountMax && !_isEnlarged)
            Enlarge();

        var refusal = _world.Add(lump.Body);
        if (refusal == BodyRefusal.None)
            _contents.Add(lump.Body.Id, (lump.Item, lump.Units));
        return refusal;
    }

    /// <summary>Has a structure be as it is said. It stands where it stood.</summary>
    public void Change(in Lump structure)
    {
        var id = structure.Body.Id;
        _frozen[_frozen.FindIndex(lump => lump.Body.Id == id)] = structure;
        Log(structure);
    }

    /// <summary>Takes a lump out. False if it is not here.</summary>
    public bool Remove(BodyId id)
    {
        if (!Detach(id))
            return false;

        unsaved.Lumps[id] = log.LumpGone(id);
        return true;
    }

    /// <summary>Whether a lump is neither moved nor taken: it may be in another region already, or is a structure.</summary>
    public bool IsFrozen(BodyId id) => _frozen.Count > 0 && TryGetFrozen(id, out _);

    /// <summary>From now on the lump may be in another region: it is kept as it is.</summary>
    public void Freeze(BodyId id)
    {
        if (IsFrozen(id) || !TryGet(id, out var lump))
            return;

        Detach(id);
        _frozen.Add(lump with { Body = lump.Body with { IsAsleep = true } });
    }

    /// <summary>The lump did not leave.</summary>
    public void Thaw(BodyId id)
    {
        if (TryGetFrozen(id, out var lump) && Detach(id))
            Restore(lump.Awake());
    }

    /// <summary>Logs each body that is awake, and once more after it has fallen asleep.</summary>
    public void LogMotion()
    {
        for (var row = 0; row < Count; row++)
        {
            var lump = this[row];
            if (!lump.Body.IsAsleep)
                _moving.Add(lump.Body.Id);
            if (!lump.Body.IsAsleep || _moving.Remove(lump.Body.Id))
                Log(lump);
        }
    }

    /// <summary>The ground changed there: what lies near wakes.</summary>
    public void WakeNear(WorldPosition place, double radiusMetres) => _world?.WakeNear(place, radiusMetres);

    /// <summary>Adds the chunk of each body that is awake.</summary>
    public void AddAwakeChunks(HashSet<ChunkId> chunks)
    {
        for (var row = 0; row < FreeCount && _world!.AwakeCount > 0; row++)
        {
            if (_world[row] is { IsAsleep: false } body)
                chunks.Add(ChunkId.At(body.Place));
        }
    }

    /// <summary>Whether a body that is awake is in or next to one of the chunks.</summary>
    public bool IsAwakeNear(ChunkSet chunks)
    {
        for (var row = 0; row < FreeCount && chunks.Count > 0 && _world!.AwakeCount > 0; row++)
        {
            if (_world[row] is { IsAsleep: false } body && chunks.IsNear(body.Place))
                return true;
        }

        return false;
    }

    /// <summary>Advances by a tick.</summary>
    public void Step(VoxelField field, SolidStructures structures, ReadOnlySpan<KinematicCapsule> players)
    {
        if (FreeCount > 0)
            _world!.Step(field, players, structures);
    }

    private void Log(in Lump lump) => unsaved.Lumps[lump.Body.Id] = log.Lump(lump);

    private bool Detach(BodyId id)
    {
        _moving.Remove(id);
        if (_contents.Remove(id))
            return _world!.Remove(id);

        if (_frozen.FindIndex(lump => lump.Body.Id == id) is not (>= 0 and var index))
            return false;

        if (_frozen[index].Structure is not null)
        {
            StructureCount--;
            StructuresChanged++;
        }

        _frozen.RemoveAt(index);
        return true;
    }

    private void Enlarge()
    {
        var larger = new BodyWorld(region, RestoredMax);
        for (var row = 0; row < FreeCount; row++)
        {
            if (larger.Add(_world![row]) != BodyRefusal.None)
                return;
        }

        (_world, _isEnlarged) = (larger, true);
    }

    private bool TryGetFrozen(BodyId id, out Lump lump)
    {
        foreach (var frozen in _frozen)
        {
            if (frozen.Body.Id != id)
                continue;

            lump = frozen;
            return true;
        }

        lump = default;
        return false;
    }

    private Lump Filled(in BodyRecord body)
    {
        var (item, units) = _contents[body.Id];
        return new Lump(body, item, units);
    }
}
