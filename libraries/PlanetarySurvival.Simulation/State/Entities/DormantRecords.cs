using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// A region's timers and <see cref="VisitedCells"/>. They are logged and saved like all entities, but have limits of their own, and a tick
/// only compares the earliest due time.
/// </summary>
internal sealed class DormantRecords
{
    public const int TimersMax = 4 * RegionEntities.CountMax;

    /// <summary>The most that a region can load; see <see cref="RegionEntities.RestoredMax"/>.</summary>
    public const int RestoredMax = 4 * TimersMax;

    private readonly SortedSet<(long DueAt, ulong Id)> _timers = [];
    private readonly Dictionary<EntityId, int> _timersBySender = [];

    public List<GameEntity> All { get; } = [];

    public int TimerCount => _timers.Count;

    /// <summary>When the first timer is due.</summary>
    public long NextDueAt { get; private set; } = long.MaxValue;

    /// <summary>The timer that is due at <see cref="NextDueAt"/>.</summary>
    public BodyId Next => new(_timers.Min.Id);

    public int TimersFrom(EntityId sender) => _timersBySender.GetValueOrDefault(sender);

    /// <summary>A record has come (1) or gone (-1).</summary>
    public void Count(in EntityRecord record, int change)
    {
        if (record.Kind != RecordKind.Timer)
            return;

        var letter = Letter.Of(record);
        var timer = (letter.ExpiresAt, record.Body.Id.Value);
        _ = change > 0 ? _timers.Add(timer) : _timers.Remove(timer);
        if ((_timersBySender[letter.From.Id] = TimersFrom(letter.From.Id) + change) == 0)
            _timersBySender.Remove(letter.From.Id);
        NextDueAt = _timers.Count > 0 ? _timers.Min.DueAt : long.MaxValue;
    }
}
