using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Paths;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>
/// A region's static and walking entities. Those away from players sleep in a grid, where no tick touches them.
/// <see cref="RegionEntities"/> adds, changes and removes them, and logs that.
/// </summary>
internal sealed class GameEntities
{
    /// <summary>The grid's cells have edges of 128 m.</summary>
    private const int CellShift = 17;

    private readonly Dictionary<BodyId, GameEntity> _byId = [];

    // Those that are awake come first.
    private readonly List<GameEntity> _entities = [];

    // The first sleeper of each cell. The others are linked to it.
    private readonly Dictionary<(long X, long Y, long Z), GameEntity?> _cells = [];

    public int Count => _entities.Count;

    public int AwakeCount { get; private set; }

    /// <summary>Valid until an entity comes, goes, wakes or falls asleep.</summary>
    public ReadOnlySpan<GameEntity> Awake => CollectionsMarshal.AsSpan(_entities)[..AwakeCount];

    /// <summary>The awake entities, then the sleeping ones.</summary>
    public GameEntity this[int row] => _entities[row];

    public GameEntity? Find(BodyId id) => _byId.Count == 0 ? null : _byId.GetValueOrDefault(id);

    public void Add(in EntityRecord record, bool isAwake)
    {
        var entity = new GameEntity(record) { Row = _entities.Count };
        _byId.Add(record.Body.Id, entity);
        _entities.Add(entity);
        if (isAwake)
            Swap(entity.Row, AwakeCount++);
        else
            Link(entity);
    }

    public bool Remove(BodyId id)
    {
        if (!_byId.Remove(id, out var entity))
            return false;

        if (entity.Row < AwakeCount)
            Swap(entity.Row, --AwakeCount);
        else
            Unlink(entity);
        Swap(entity.Row, _entities.Count - 1);
        _entities.RemoveAt(_entities.Count - 1);
        return true;
    }

    /// <summary>Wakes the entities within a distance of a place.</summary>
    public void WakeNear(WorldPosition place, int metres)
    {
        var reach = (long)metres * WorldPosition.UnitsPerMetre;
        var (low, high) = (CellOf(place.Offset(-reach, -reach, -reach)), CellOf(place.Offset(reach, reach, reach)));

        // A region has at most a few hundred cells with sleepers. Waking only replaces or removes a cell, which an enumeration allows.
        foreach (var ((x, y, z), first) in _cells)
        {
            if (x >= low.X && x <= high.X && y >= low.Y && y <= high.Y && z >= low.Z && z <= high.Z)
                WakeNear(first, place, metres);
        }
    }

    /// <summary>Puts an awake entity to sleep. The last awake one takes its row.</summary>
    public void Sleep(GameEntity entity)
    {
        Swap(entity.Row, --AwakeCount);
        Link(entity);
    }

    private static (long X, long Y, long Z) CellOf(WorldPosition place) => (place.X >> CellShift, place.Y >> CellShift, place.Z >> CellShift);

    private void Swap(int one, int other)
    {
        (_entities[one], _entities[other]) = (_entities[other], _entities[one]);
        _entities[one].Row = one;
        _entities[other].Row = other;
    }

    private void WakeNear(GameEntity? sleeper, WorldPosition place, int metres)
    {
        while (sleeper is { } entity)
        {
            sleeper = entity.Next;
            if (entity.SleepsAt.DistanceMetres(place) > metres)
                continue;

            Unlink(entity);
            Swap(entity.Row, AwakeCount++);
        }
    }

    private void Link(GameEntity entity)
    {
        entity.SleepsAt = entity.Record.Body.Place;
        ref var first = ref CollectionsMarshal.GetValueRefOrAddDefault(_cells, CellOf(entity.SleepsAt), out _);
        entity.Previous = null;
        entity.Next = first;
        first?.Previous = entity;
        first = entity;
    }

    private void Unlink(GameEntity entity)
    {
        entity.Next?.Previous = entity.Previous;
        if (entity.Previous is not null)
            entity.Previous.Next = entity.Next;
        else if (entity.Next is not null)
            _cells[CellOf(entity.SleepsAt)] = entity.Next;
        else
            _cells.Remove(CellOf(entity.SleepsAt));
        entity.Next = null;
        entity.Previous = null;
        entity.LonelyTicks = 0;
    }
}

/// <summary>One of the <see cref="GameEntities"/>: its record, and what only its present owner knows of it.</summary>
internal sealed class GameEntity(EntityRecord record)
{
    public EntityRecord Record = record;

    /// <summary>The entity's type, once a tick has looked it up.</summary>
    public EntityType? Type { get; set; }

    /// <summary>Whether the entity may be in another region already, and must not change.</summary>
    public bool IsFrozen { get; set; }

    /// <summary>Whether the log lacks a walker's position or gait.</summary>
    public bool HasMoved { get; set; }

    /// <summary>A walker's route, once a handler has given it a goal here.</summary>
    public Route? Route { get; set; }

    /// <summary>For how long no player has been near.</summary>
    public uint LonelyTicks { get; set; }

    public int Row { get; set; }

    public WorldPosition SleepsAt { get; set; }

    public GameEntity? Previous { get; set; }

    public GameEntity? Next { get; set; }
}
