namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>A region's messages that have not taken effect yet.</summary>
internal sealed class PendingMessages : RecordList<PendingMessage>
{
    public const int CountMax = 1024;

    /// <summary>The limit for what cannot be put off, such as refunds. Without this reserve, a full region could never empty.</summary>
    private const int ReserveMax = 3 * CountMax;

    private readonly Dictionary<EntityId, int> _bySender = [];
    private readonly Dictionary<(EntityId From, WorldPosition To), int> _travelling = [];

    public int Room => CountMax - Count;

    public int RoomWithReserve => ReserveMax - Count;

    /// <summary>Messages from elsewhere leave a quarter of the room to the region's own handlers.</summary>
    public int RoomForArrivals => Room - CountMax / 4;

    /// <summary>Whether messages that wait should do so in the database.</summary>
    public bool IsCrowded => Count > CountMax / 4;

    public int From(EntityId sender) => _bySender.GetValueOrDefault(sender);

    /// <summary>The teleport of an entity that is still waiting, if any.</summary>
    public PendingMessage? TeleportOf(EntityId entity)
    {
        foreach (var pending in From(entity) > 0 ? All : [])
        {
            if (pending.Message.Purpose == MessagePurpose.Move && pending.Message.From.Id == entity)
                return pending;
        }

        return null;
    }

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

    protected override void Index(PendingMessage record, int change)
    {
        _bySender.Tally(record.Message.From.Id, change);
        if (record.Message is { Travels: true, IsUnderWay: true })
            _travelling.Tally((record.Message.From.Id, record.Message.Destination), change);
    }
}

/// <summary>A message in a region, and what only the region's present owner knows of it.</summary>
internal sealed class PendingMessage(in Message message) : BodilessRecord(message.Id, message.Place)
{
    public readonly Message Message = message;

    public override Message? Content => Message;

    /// <summary>Whether the message may be in another region already, and must not change.</summary>
    public bool IsFrozen { get; set; }

    /// <summary>The earliest tick of its next attempt.</summary>
    public uint RetryTick { get; set; }

    /// <summary>The tick of its first attempt in this region, or since it is returning.</summary>
    public uint? SinceTick { get; set; }

    /// <summary>When its recipient first refused it.</summary>
    public uint? RefusedTick { get; set; }

    /// <summary>How often its recipient was searched for in vain, with all regions in range open.</summary>
    public int Searches { get; set; }

    /// <summary>The earliest tick of the next search.</summary>
    public uint SearchTick { get; set; }

    /// <summary>Whether a message for a player has had its one offer to the region of its address.</summary>
    public bool WasOffered { get; set; }

    /// <summary>Whether its last attempt was in vain, for another reason than a recipient that is busy.</summary>
    public bool IsStuck { get; set; }

    /// <summary>Another state of the same message. A search begins anew.</summary>
    public PendingMessage With(in Message changed) =>
        new(changed) { RetryTick = RetryTick, SinceTick = SinceTick, RefusedTick = RefusedTick, IsStuck = IsStuck };
}
