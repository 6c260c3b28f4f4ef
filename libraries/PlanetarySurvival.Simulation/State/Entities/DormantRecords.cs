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

    private readonly SortedSet<(long DueAt, ulong Id)> _short = [];
    private readonly SortedSet<(long DueAt, ulong Id)> _long = [];
    private readonly Dictionary<EntityId, int> _timersBySender = [];

    public List<GameEntity> All { get; } = [];

    public int TimerCount => _short.Count + _long.Count;

    /// <summary>When the first timer is due.</summary>
    public long NextDueAt { get; private set; } = long.MaxValue;

    public int TimersFrom(EntityId sender) => _timersBySender.GetValueOrDefault(sender);

    /// <summary>The timer that is due first, if any is. Only short ones go by unsettled time (rule F5).</summary>
    public BodyId? FirstDue(long now, long settled)
    {
        var first = _short.Count > 0 && _short.Min.DueAt <= now ? _short.Min : (DueAt: long.MaxValue, Id: 0UL);
        if (_long.Count > 0 && _long.Min.DueAt <= Math.Min(settled, first.DueAt))
            first = _long.Min;
        return first.Id == 0 ? null : new BodyId(first.Id);
    }

    /// <summary>A record has come (1) or gone (-1).</summary>
    public void Count(in EntityRecord record, int change)
    {
        if (record.Kind != RecordKind.Timer)
            return;

        var letter = Letter.Of(record);
        var timers = letter.IsShort ? _short : _long;
        _ = change > 0 ? timers.Add((letter.ExpiresAt, record.Body.Id.Value)) : timers.Remove((letter.ExpiresAt, record.Body.Id.Value));
        if ((_timersBySender[letter.From.Id] = TimersFrom(letter.From.Id) + change) == 0)
            _timersBySender.Remove(letter.From.Id);
        NextDueAt = Math.Min(_short.Count > 0 ? _short.Min.DueAt : long.MaxValue, _long.Count > 0 ? _long.Min.DueAt : long.MaxValue);
    }
}
