using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// A region's static and walking entities, and its pending messages. Entities away from players sleep in a grid, where no tick touches them.
/// <see cref="RegionEntities"/> adds, changes and removes them, and logs that.
/// </summary>
internal sealed class GameEntities
{
    /// <summary>The grid's cells have edges of 128 m.</summary>
    private const int CellShift = 17;

    private readonly Dictionary<BodyId, GameEntity> _byId = [];

    // Those that are awake come first.
    private readonly List<GameEntity> _entities = [];
    private readonly List<GameEntity> _messages = [];
    private readonly Dictionary<EntityId, int> _messagesBySender = [];

    // The first sleeper of each cell. The others are linked to it.
    private readonly Dictionary<(long X, long Y, long Z), GameEntity?> _cells = [];

    /// <summary>Entities and messages together.</summary>
    public int Count => _byId.Count;

    public int EntityCount => _entities.Count;

    public int AwakeCount { get; private set; }

    /// <summary>How many of the messages are <see cref="OwedItems"/>.</summary>
    public int OwedCount { get; private set; }

    /// <summary>Valid until an entity comes, goes, wakes or falls asleep.</summary>
    public ReadOnlySpan<GameEntity> Awake => CollectionsMarshal.AsSpan(_entities)[..AwakeCount];

    /// <summary>Valid until a message comes or goes.</summary>
    public ReadOnlySpan<GameEntity> Messages => CollectionsMarshal.AsSpan(_messages);

    /// <summary>The awake entities, then the sleeping ones, then the messages.</summary>
    public GameEntity this[int row] => row < _entities.Count ? _entities[row] : _messages[row - _entities.Count];

    public GameEntity? Find(BodyId id) => _byId.Count == 0 ? null : _byId.GetValueOrDefault(id);

    public int MessagesFrom(EntityId sender) => _messagesBySender.GetValueOrDefault(sender);

    public void Add(in EntityRecord record, bool isAwake)
    {
        var list = record.IsMessage ? _messages : _entities;
        var entity = new GameEntity(record) { Row = list.Count };
        _byId.Add(record.Body.Id, entity);
        list.Add(entity);
        if (record.IsMessage)
            CountMessage(record, 1);
        else if (isAwake)
            Swap(_entities, entity.Row, AwakeCount++);
        else
            Link(entity);
    }

    public bool Remove(BodyId id)
    {
        if (!_byId.Remove(id, out var entity))
            return false;

        var list = entity.Record.IsMessage ? _messages : _entities;
        if (list == _entities && entity.Row < AwakeCount)
            Swap(list, entity.Row, --AwakeCount);
        else if (list == _entities)
            Unlink(entity);
        else
            CountMessage(entity.Record, -1);
        Swap(list, entity.Row, list.Count - 1);
        list.RemoveAt(list.Count - 1);
        return true;
    }

    /// <summary>Wakes the entities within a distance of a place.</summary>
    public void WakeNear(WorldPosition place, int metres)
    {
        var reach = (long)metres * WorldPosition.UnitsPerMetre;
        var (low, high) = (CellOf(place.Offset(-reach, -reach, -reach)), CellOf(place.Offset(reach, reach, reach)));
        for (var x = low.X; x <= high.X && _cells.Count > 0; x++)
        {
            for (var y = low.Y; y <= high.Y; y++)
            {
                for (var z = low.Z; z <= high.Z; z++)
                    WakeNear(_cells.GetValueOrDefault((x, y, z)), place, metres);
            }
        }
    }

    /// <summary>Puts an awake entity to sleep. The last awake one takes its row.</summary>
    public void Sleep(GameEntity entity)
    {
        Swap(_entities, entity.Row, --AwakeCount);
        Link(entity);
    }

    private static (long X, long Y, long Z) CellOf(WorldPosition place) => (place.X >> CellShift, place.Y >> CellShift, place.Z >> CellShift);

    private static void Swap(List<GameEntity> list, int one, int other)
    {
        (list[one], list[other]) = (list[other], list[one]);
        list[one].Row = one;
        list[other].Row = other;
    }

    private void WakeNear(GameEntity? sleeper, WorldPosition place, int metres)
    {
        while (sleeper is { } entity)
        {
            sleeper = entity.Next;
            if (entity.SleepsAt.DistanceMetres(place) > metres)
                continue;

            Unlink(entity);
            Swap(_entities, entity.Row, AwakeCount++);
        }
    }

    private void CountMessage(in EntityRecord message, int change)
    {
        OwedCount += message.IsOwed ? change : 0;
        var sender = Envelope.Of(message.Components).From;
        if ((_messagesBySender[sender] = MessagesFrom(sender) + change) == 0)
            _messagesBySender.Remove(sender);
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

    /// <summary>Its type, once a tick has looked it up.</summary>
    public EntityType? Type { get; set; }

    /// <summary>Whether it may be in another region already, and must not change.</summary>
    public bool IsFrozen { get; set; }

    /// <summary>Whether the log lacks a walker's position or gait.</summary>
    public bool HasMoved { get; set; }

    /// <summary>For how long no player has been near.</summary>
    public uint LonelyTicks { get; set; }

    /// <summary>The earliest tick of a message's next attempt.</summary>
    public uint RetryTick { get; set; }

    public int Row { get; set; }

    public WorldPosition SleepsAt { get; set; }

    public GameEntity? Previous { get; set; }

    public GameEntity? Next { get; set; }
}
