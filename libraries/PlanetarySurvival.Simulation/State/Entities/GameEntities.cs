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
    private readonly Dictionary<EntityId, int> _waitingByRecipient = [];
    private readonly Dictionary<(EntityId From, WorldPosition To), int> _travelling = [];

    // The first sleeper of each cell. The others are linked to it.
    private readonly Dictionary<(long X, long Y, long Z), GameEntity?> _cells = [];

    public DormantRecords Dormant { get; } = new();

    /// <summary>Entities and messages together, without the <see cref="Dormant"/> records.</summary>
    public int Count => _entities.Count + _messages.Count;

    /// <summary>
    /// What counts against <see cref="RegionEntities.CountMax"/> when regions merge. Dormant records have a higher limit.
    /// </summary>
    public int Weight => Math.Max(Count, Dormant.All.Count * RegionEntities.CountMax / DormantRecords.TimersMax);

    public int EntityCount => _entities.Count;

    public int AwakeCount { get; private set; }

    /// <summary>How many of the messages are <see cref="OwedItems"/>.</summary>
    public int OwedCount { get; private set; }

    /// <summary>How many of the messages are <see cref="Letter.IsWaiting"/>.</summary>
    public int WaitingCount { get; private set; }

    public bool HasBusyMessages => _messages.Count > WaitingCount;

    /// <summary>Valid until an entity comes, goes, wakes or falls asleep.</summary>
    public ReadOnlySpan<GameEntity> Awake => CollectionsMarshal.AsSpan(_entities)[..AwakeCount];

    /// <summary>Valid until a message comes or goes.</summary>
    public ReadOnlySpan<GameEntity> Messages => CollectionsMarshal.AsSpan(_messages);

    /// <summary>The awake entities, then the sleeping ones, then the messages, then the dormant records.</summary>
    public GameEntity this[int row] =>
        row < _entities.Count ? _entities[row] : row < Count ? _messages[row - _entities.Count] : Dormant.All[row - Count];

    public GameEntity? Find(BodyId id) => _byId.Count == 0 ? null : _byId.GetValueOrDefault(id);

    public int MessagesFrom(EntityId sender) => _messagesBySender.GetValueOrDefault(sender);

    /// <summary>Counts the messages that are on their way out of this region: a sender's, and all that go to one other region.</summary>
    public (int FromSender, int ToTarget, int FromSenderToTarget) CountOutgoing(RegionId own, EntityId sender, RegionId target)
    {
        var counts = (FromSender: 0, ToTarget: 0, FromSenderToTarget: 0);
        foreach (var ((from, to), count) in _travelling)
        {
            var isToTarget = target.Contains(to);
            counts.ToTarget += isToTarget ? count : 0;
            counts.FromSender += from == sender && !own.Contains(to) ? count : 0;
            counts.FromSenderToTarget += from == sender && isToTarget ? count : 0;
        }

        return counts;
    }

    public int WaitingFor(EntityId recipient) => _waitingByRecipient.GetValueOrDefault(recipient);

    public void Replace(GameEntity entity, in EntityRecord record)
    {
        if (!record.HasBody)
        {
            CountMessage(entity.Record, -1);
            CountMessage(record, 1);
        }

        entity.Record = record;
    }

    public void Add(in EntityRecord record, bool isAwake)
    {
        var list = ListOf(record);
        var entity = new GameEntity(record) { Row = list.Count };
        _byId.Add(record.Body.Id, entity);
        list.Add(entity);
        if (!record.HasBody)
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

        var list = ListOf(entity.Record);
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

    private List<GameEntity> ListOf(in EntityRecord record) => record.HasBody ? _entities : record.IsDormant ? Dormant.All : _messages;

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
        if (message.IsDormant)
        {
            Dormant.Count(message, change);
            return;
        }

        OwedCount += message.Kind == RecordKind.OwedItems ? change : 0;
        var letter = Letter.Of(message);
        WaitingCount += letter.IsWaiting ? change : 0;
        Add(letter.IsWaiting ? _waitingByRecipient : _messagesBySender, letter.IsWaiting ? letter.To.Id : letter.From.Id);
        if (letter is { Travels: true, IsWaiting: false })
            Add(_travelling, (letter.From.Id, letter.To.Place));

        void Add<TKey>(Dictionary<TKey, int> counts, TKey key) where TKey : notnull
        {
            if ((counts[key] = counts.GetValueOrDefault(key) + change) == 0)
                counts.Remove(key);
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

    /// <summary>Its type, once a tick has looked it up.</summary>
    public EntityType? Type { get; set; }

    /// <summary>Whether it may be in another region already, and must not change.</summary>
    public bool IsFrozen { get; set; }

    /// <summary>Whether the log lacks a walker's position or gait.</summary>
    public bool HasMoved { get; set; }

    /// <summary>A walker's route, once a handler has given it a goal here.</summary>
    public Route? Route { get; set; }

    /// <summary>For how long no player has been near.</summary>
    public uint LonelyTicks { get; set; }

    /// <summary>The earliest tick of a message's next attempt.</summary>
    public uint RetryTick { get; set; }

    /// <summary>The tick of a message's first attempt here, or since it was readdressed.</summary>
    public uint? SinceTick { get; set; }

    /// <summary>The earliest tick at which a message's recipient is searched for again.</summary>
    public uint SearchTick { get; set; }

    public int Row { get; set; }

    public WorldPosition SleepsAt { get; set; }

    public GameEntity? Previous { get; set; }

    public GameEntity? Next { get; set; }
}
