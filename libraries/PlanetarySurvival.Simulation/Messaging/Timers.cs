namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>A region's timers. A tick looks only at the first one that is due, and at the first one that is to be tried again.</summary>
internal sealed class Timers : RecordList<GameTimer>
{
    public const int CountMax = 4096;

    /// <summary>The limit for timers that exist already: those that repeat, and those that come with an entity.</summary>
    public const int ReserveMax = 4 * CountMax;

    /// <summary>The most that go with one entity, so that its transfer fits a frame.</summary>
    public const int AttachedMax = 1024;

    private readonly SortedSet<(long DueAt, ulong Id)> _scheduled = [];
    private readonly SortedSet<(uint RetryTick, ulong Id)> _waiting = [];
    private readonly Dictionary<EntityId, int> _bySender = [];
    private readonly Dictionary<BodyId, SortedSet<ulong>> _byRecipient = [];

    /// <summary>The world's time from which the region has work for a timer.</summary>
    public long NextDueAt => _waiting.Count > 0 ? 0 : _scheduled.Count > 0 ? _scheduled.Min.DueAt : long.MaxValue;

    /// <summary>How many are due, were tried, and could not take effect.</summary>
    public int WaitingCount => _waiting.Count;

    public int From(EntityId sender) => _bySender.GetValueOrDefault(sender);

    /// <summary>The first timer that has not been tried yet, if it is due.</summary>
    public GameTimer? DueBy(long now) => _scheduled.Count > 0 && _scheduled.Min.DueAt <= now ? Find(new(_scheduled.Min.Id)) : null;

    /// <summary>The first timer whose pause is over.</summary>
    public GameTimer? RetriedBy(uint tick) => _waiting.Count > 0 && _waiting.Min.RetryTick <= tick ? Find(new(_waiting.Min.Id)) : null;

    /// <summary>The timers that go where an entity goes. They do not change while it has an open transfer.</summary>
    public GameTimer[] AttachedTo(BodyId entity) =>
        _byRecipient.TryGetValue(entity, out var ids) ? [.. ids.Take(AttachedMax).Select(id => Find(new(id))!)] : [];

    public void Postpone(GameTimer timer, uint now, uint pause)
    {
        _scheduled.Remove((timer.DueAt, timer.Id.Value));
        _waiting.Remove((timer.RetryTick, timer.Id.Value));
        timer.SinceTick ??= now;
        timer.RetryTick = now + pause;
        _waiting.Add((timer.RetryTick, timer.Id.Value));
    }

    protected override void Index(GameTimer record, int change)
    {
        var id = record.Id.Value;
        _bySender.Tally(record.Message.From.Id, change);
        if (change > 0)
            _scheduled.Add((record.DueAt, id));
        else if (!_scheduled.Remove((record.DueAt, id)))
            _waiting.Remove((record.RetryTick, id));
        if (record.Carrier is not { } carrier)
            return;

        var attached = _byRecipient.GetOrAdd(carrier);
        if (change > 0)
            attached.Add(id);
        else if (attached.Remove(id) && attached.Count == 0)
            _byRecipient.Remove(carrier);
    }
}

/// <summary>A message that is due at a time. It stays a timer until it has taken effect, or has to leave for its recipient.</summary>
/// <param name="message">Of the kind <see cref="MessagePurpose.FromTimer"/>. It gets its expiry when it leaves.</param>
/// <param name="dueAt">The world's time, in milliseconds since 1970.</param>
internal sealed class GameTimer(in Message message, long dueAt) : BodilessRecord(message.Id, message.Place)
{
    public readonly Message Message = message;

    public override Message? Content => Message;

    public long DueAt { get; } = dueAt;

    /// <summary>Whether the timer was set while its recipient was leaving the region, too late to go along.</summary>
    public bool IsDetached { get; init; }

    /// <summary>The entity that it goes with, as long as both are in one region.</summary>
    public BodyId? Carrier => Message.To is { Id.IsPlayer: false, NamedType: 0 } && !IsDetached ? new BodyId(Message.To.Id.Value) : null;

    /// <summary>The tick of its first attempt; null until one has been in vain.</summary>
    public uint? SinceTick { get; set; }

    public uint RetryTick { get; set; }

    /// <inheritdoc cref="PendingMessage.IsStuck"/>
    public bool IsStuck { get; set; }

    /// <summary>The smallest region that its row was last written for; none if that is not known.</summary>
    public RegionId SavedCell { get; set; }

    /// <summary>The same timer under an id, for a recipient that is now at a place.</summary>
    public GameTimer At(WorldPosition place, BodyId id) =>
        new(Message with { Id = id, Place = place, To = Message.To with { Place = place } }, DueAt);
}
