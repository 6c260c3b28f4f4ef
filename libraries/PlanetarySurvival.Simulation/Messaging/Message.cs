namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>A message of the game, or an order that a handler has given.</summary>
/// <param name="Id">Unique among all entities and messages.</param>
/// <param name="Purpose">What the message is for.</param>
/// <param name="Number">The game's message. For an order it is the reply's; 0 for none.</param>
/// <param name="To">The recipient, and the place around which it is looked for.</param>
/// <param name="From">The sender.</param>
/// <param name="ExpiresAt">The running time at which it becomes undelivered, in milliseconds since 1970.</param>
internal readonly record struct Message(
    BodyId Id, MessagePurpose Purpose, byte Number, EntityAddress To, EntityAddress From, long ExpiresAt)
{
    public const long NearMilliseconds = 10_000;
    public const long PostedMilliseconds = 30 * 24 * 3_600_000L;

    /// <summary>Where the message is now. That decides which part of a region has it after a split.</summary>
    public WorldPosition Place { get; init; } = From.Place;

    public MessagePhase Phase { get; private init; } = Purpose == MessagePurpose.Near ? MessagePhase.Searching : MessagePhase.Travelling;

    /// <summary>
    /// For a message that is aimed at a player: the player's <see cref="TeleportCounter"/> when it was sent. It ends if that changes.
    /// </summary>
    public byte? TeleportCount { get; init; }

    public ItemId Item { get; init; }

    public uint Units { get; init; }

    /// <summary>The order or the outcome, if its kind has one, and then the game's bytes.</summary>
    public Payload Payload { get; init; }

    public Stock Items => Units == 0 ? default : new Stock { [Item] = Units };

    /// <summary>Whether the game's handlers receive it.</summary>
    public bool IsOfGame => Purpose is MessagePurpose.Near or MessagePurpose.Posted or MessagePurpose.FromTimer or MessagePurpose.Reply;

    public bool IsReturning => Phase == MessagePhase.Returning;

    /// <summary>Whether the message heads for its <see cref="Destination"/>.</summary>
    public bool IsUnderWay => Phase is MessagePhase.Travelling or MessagePhase.Returning;

    public bool IsForTerrain => Purpose is MessagePurpose.Dig or MessagePurpose.Fill;

    public bool IsForStructure => Purpose is MessagePurpose.Damage or MessagePurpose.Mend or MessagePurpose.Remove or MessagePurpose.Build;

    public bool IsForPieces => Purpose is >= MessagePurpose.DamagePieces and <= MessagePurpose.PlaceBlueprint;

    /// <summary>Whether another region may take it over. Otherwise it stays where it was sent until it ends.</summary>
    public bool Travels => Purpose is not (MessagePurpose.Near or MessagePurpose.Move);

    /// <summary>Where the game's bytes begin in <see cref="Payload"/>.</summary>
    public int GameOffset => Math.Min(
        Payload.Length,
        IsForTerrain ? PlaceOrder.Bytes
        : IsForStructure ? StructureOrder.Bytes
        : IsForPieces ? PieceOrder.Bytes
        : Purpose == MessagePurpose.Reply ? 1 : 0);

    /// <summary>Where the message ends if it is undelivered.</summary>
    public WorldPosition Home => Purpose == MessagePurpose.Returned ? To.Place : From.Place;

    /// <summary>Where the message is going.</summary>
    public WorldPosition Destination => IsReturning ? Home : To.Place;

    /// <summary>The running time at which it entered its present leg: to the recipient, or back.</summary>
    public long SentAt => ExpiresAt - (Purpose == MessagePurpose.Near && !IsReturning ? NearMilliseconds : PostedMilliseconds);

    /// <summary>Whether it was aimed at its player before a teleport, given the player's present count.</summary>
    public bool Misses(byte teleportCount) => TeleportCount is { } aimed && aimed != teleportCount;

    /// <summary>The same message in another phase.</summary>
    /// <exception cref="InvalidOperationException">No message goes from its phase to that one.</exception>
    public Message In(MessagePhase phase) =>
        (IsReturning && phase != Phase) || (phase == MessagePhase.Travelling && Purpose == MessagePurpose.Near)
            ? throw new InvalidOperationException($"The message {Id.Value:x16} ({Purpose}) cannot go from {Phase} to {phase}.")
            : this with { Phase = phase };

    /// <summary>The same message, undelivered from a running time on.</summary>
    public Message ReturningFrom(long now) => In(MessagePhase.Returning) with { ExpiresAt = now + PostedMilliseconds };

    /// <summary>What an operator's cancellation makes of it. One that is returning already skips the game's handler for that.</summary>
    public Message CancelledAt(long now) => ReturningFrom(now) with { Number = IsReturning ? (byte)0 : Number };
}

/// <summary>What a handler learns of a <see cref="Message"/> beside its payload.</summary>
internal readonly struct MessageHeader(in Message message)
{
    public MessagePurpose Purpose { get; } = message.Purpose;

    public EntityAddress From { get; } = message.From;

    public ItemId Item { get; } = message.Item;

    public uint Units { get; } = message.Units;

    /// <summary>Of the order that a reply is for.</summary>
    public ActionRefusal Outcome { get; } = message.Purpose == MessagePurpose.Reply ? (ActionRefusal)message.Payload.Bytes[0] : default;
}

/// <summary>The values are stored.</summary>
internal enum MessagePhase : byte
{
    /// <summary>On its way to the region of its address.</summary>
    Travelling = 0,

    /// <summary>The message is at its address, and looks for its recipient.</summary>
    Searching = 1,

    /// <summary>The message's recipient is here, but the handler fails, is switched off or lacks something.</summary>
    Waiting = 2,

    /// <summary>The message is undelivered, and ends at its <see cref="Message.Home"/>. No other phase follows.</summary>
    Returning = 3,
}

/// <summary>The values are stored. The missing ones belong to other records.</summary>
internal enum MessagePurpose : byte
{
    /// <summary>A message of the game to a recipient near the place where it was sent.</summary>
    Near = 0,

    /// <summary>A message of the game to anywhere.</summary>
    Posted = 1,

    /// <summary>The items of an undelivered message, on their way back.</summary>
    Returned = 2,

    /// <summary>The kinds of a <see cref="PlaceOrder"/>.</summary>
    Dig = 3,
    Fill = 4,

    /// <summary>The teleport of its sender.</summary>
    Move = 5,

    /// <summary>The kinds of a <see cref="StructureOrder"/>.</summary>
    Damage = 9,
    Mend = 10,
    Remove = 11,
    Build = 12,

    /// <summary>The message of a <see cref="GameTimer"/>.</summary>
    FromTimer = 13,

    /// <summary>The message of the game that an order has named. The order's outcome is its first byte.</summary>
    Reply = 14,

    /// <summary>The kinds of a <see cref="PieceOrder"/>.</summary>
    DamagePieces = 16,
    MendPieces = 17,
    RemovePieces = 18,
    PlaceBlueprint = 19,
}
