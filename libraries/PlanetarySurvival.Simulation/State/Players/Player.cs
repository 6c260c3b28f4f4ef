using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A player that this server has authority over.</summary>
internal sealed class Player(PlayerId id, string name, ulong session, ulong epoch, OwnedRegion region)
{
    /// <summary>A player is drawn into a region from at most this far: the reach of arm and tool, and the size of what is built there.</summary>
    public const float DrawnMetresMax = 16;

    /// <summary>Logged states whose answer is awaited; more wait for the next log.</summary>
    private const int LoggedMax = 16;

    private readonly (ulong Number, uint Applied)[] _logged = new (ulong, uint)[LoggedMax];
    private int _loggedFirst;
    private int _loggedCount;

    public PlayerId Id { get; } = id;

    public string Name { get; } = name;

    /// <summary>The newest login; an older one does not get the avatar.</summary>
    public ulong Session { get; set; } = session;

    /// <summary>Of the authority over this player; grows by one with each transfer and each claim of its row.</summary>
    public ulong Epoch { get; } = epoch;

    /// <summary>The region that simulates it.</summary>
    public OwnedRegion Region { get; } = region;

    /// <summary>When it came into the region.</summary>
    public uint SinceTick { get; set; }

    public PlayerBody Body;

    public Inventory Inventory;

    public Progress Progress;

    public PlayerGameState Game { get; init; } = new();

    /// <summary>The inventory and the bag together.</summary>
    public Stock Items
    {
        get => new(Inventory, Game.Bag);
        set => (Inventory, Game.Bag) = (value.Inventory, value.Bag);
    }

    /// <summary>Whether its client shows the game.</summary>
    public bool SeesGame => Client is { KnowsGame: true };

    /// <summary>Whether the game has heard of its present login, here or on an earlier server.</summary>
    public bool IsLoginAnnounced { get; set; }

    /// <summary>Whether systems and messages reach it, and other handlers find it.</summary>
    public bool IsInGame => IsVisible && !HasLeft && Game.Destination is null && Attendance.PausedTick is null &&
        (Client is not null || Attendance.ExposedUntilTick is not null);

    public Attendance Attendance { get; } = new();

    /// <summary>One for each of the game's addresses, from the player's first subscription on.</summary>
    public Subscription[] Subscriptions { get; set; } = [];

    public ushort Yaw { get; set; }

    /// <summary>How it holds itself.</summary>
    public Stance Stance { get; init; } = new(QuantisedPose.Standing);

    /// <summary>Head, hands and fingers, relative to the body; always such as a person could hold them.</summary>
    public QuantisedPose Pose => Stance.Pose;

    public InputQueue Inputs { get => field ??= new(); init; }

    /// <summary>Time that it may still use.</summary>
    public TimeBudget Time;

    /// <summary>What its client was refused.</summary>
    public Conduct Conduct;

    /// <summary>Sequence of the last input that survives the loss of any one process.</summary>
    public uint SafeInput { get; private set; }

    /// <summary>The client that steers it, if any.</summary>
    public Client? Client { get; set; }

    /// <summary>The region's log number at which it became this server's; nothing of it leaves before that is safe (rule T4).</summary>
    public ulong ArrivalNumber { get; set; }

    /// <summary>Whether something changed since the last state in the log.</summary>
    public bool Changed { get; set; }

    /// <summary>Whether something changed since the last save.</summary>
    public bool Unsaved { get; set; } = true;

    /// <summary>
    /// When it may act again. A server that takes the player over does not know it, so one pair of actions may come too soon.
    /// </summary>
    public ActionPace Pace;

    public byte TeleportCount { get; set; }

    /// <summary>The region in which it wants to change something within its reach. It is transferred there.</summary>
    public RegionId DrawnTo { get; set; }

    /// <summary>How far it may be outside its region because it was drawn there; 0 once it is within the hysteresis again.</summary>
    public float LeewayMetres { get; set; }

    /// <summary>The input with which that leeway ends.</summary>
    public uint LeewayUntilInput { get; private set; }

    /// <summary>Where it is to be teleported. A server that takes the player over reads the order again.</summary>
    public Teleport? Teleport { get; set; }

    /// <summary>The earliest tick of that teleport; null until the destination is open and reachable.</summary>
    public uint? TeleportAtTick { get; set; }

    /// <summary>For how long its teleport has been under way on this server.</summary>
    public uint TeleportTicks { get; set; }

    /// <summary>The teleport that brought it here, until it has been put on the ground.</summary>
    public Teleport? Landing { get; set; }

    /// <summary>It does not move until the place of its login has been checked.</summary>
    public Entrance Entrance { get; set; }

    /// <summary>The trade that it offered last, and until when that stands. A server that takes the player over does not know it.</summary>
    public (PlayerAction Trade, uint UntilTick) Offer { get; set; }

    /// <summary>The open transfer, if any.</summary>
    public OutgoingTransfer? Transfer { get; set; }

    /// <summary>Not before this tick is the next transfer tried.</summary>
    public uint TransferAfterTick { get; set; }

    /// <summary>It has run into the wall beyond a boundary since it was last inside its region, and that is counted.</summary>
    public bool WasStoppedAtBoundary { get; set; }

    /// <summary>Its client was lost, and that is counted.</summary>
    public bool LossCounted { get; set; }

    /// <summary>When it leaves the world, if no client comes back.</summary>
    public uint LingerUntilTick { get; set; }

    /// <summary>An operator removed it: no client gets it back before it has left, so that the next login passes the ban check.</summary>
    public bool IsKicked { get; set; }

    /// <summary>It came from another process and its client has not been seen here yet.</summary>
    public bool ArrivalUnconfirmed { get; set; }

    /// <summary>Frozen: it may be somewhere else already (rules T1, T3).</summary>
    public bool IsFrozen => Transfer is { State: not TransferState.Intended };

    /// <summary>It plays on at the target of its transfer. This copy is kept until the transfer ends, but neither shown nor counted.</summary>
    public bool HasLeft => Transfer is { HasArrived: true };

    /// <summary>Whether its arrival is safe, so that others may hear of it; once true, it stays so.</summary>
    public bool IsVisible { get; private set; }

    /// <summary>Its place in the world.</summary>
    public WorldPosition Place => WorldPosition.From(Region.Origin, Body.Position);

    /// <summary>
    /// A player from a transfer, a replica or a journal. It has no client yet, and may reuse the queue of its former copy.
    /// </summary>
    public static Player From(in PlayerRecord record, OwnedRegion region, ServerWorld world, InputQueue? inputs = null)
    {
        var player = new Player(record.Id, record.Name, record.Session, record.Epoch, region)
        {
            Body = record.Body,
            Inventory = record.Inventory,
            Progress = record.Progress,
            Game = PlayerGameState.Of(record.Extension),
            Yaw = record.Yaw,
            Inputs = inputs ?? new InputQueue(),
            Stance = new Stance(record.Pose),
            LossCounted = record.LossCounted,
            IsLoginAnnounced = record.IsLoginAnnounced,
            TeleportCount = record.TeleportCount,
            Attendance = { PausedTick = world.Tick, ActiveTick = world.Tick },
            LingerUntilTick = world.LingerUntilTick,
            Time = TimeBudget.Full(world.Now),
            Changed = true,
        };
        player.Inputs.Reset(record.AppliedInput, record.Pose);
        return player;
    }

    /// <summary>How others see it.</summary>
    public EntityFrame Frame(bool isGhost) =>
        new(GridPlace.Of(Place), EntityFrame.Yaw(Yaw), isGhost, Pose) { TeleportCount = TeleportCount };

    /// <summary>Whether it is due to leave the world. It stays until its row holds its last state (rule J1).</summary>
    public bool IsLeaving(uint tick) => Client is null && !IsFrozen && tick >= LingerUntilTick &&
        (IsKicked || Attendance is { ExposedUntilTick: null, IsDisconnectPending: false });

    /// <summary>Lets it stay in its region for three seconds, from wherever it stands now, so that the next action there needs no transfer.</summary>
    public void Visit()
    {
        LeewayMetres = Math.Clamp((float)Region.Id.DistanceMetres(Place) + 1, LeewayMetres, DrawnMetresMax);
        LeewayUntilInput = Inputs.Applied + 3 * ProtocolLimits.TickRate;
    }

    /// <summary>Adds units of an item. The caller ensures that the count does not overflow.</summary>
    public void Add(ItemId item, uint units) => Set(item, Items[item] + units);

    /// <summary>Removes units of an item that it carries.</summary>
    public void Remove(ItemId item, uint units) => Set(item, Items[item] - units);

    public PlayerRecord Record() => WithoutExtension() with { Extension = Game.Extension };

    /// <summary>Whether another state may go into the log; if not, too many answers are awaited.</summary>
    public bool CanLog => _loggedCount < LoggedMax;

    /// <summary>Logs the present state and returns the entry's number. Its inputs are acknowledged once that entry is durable.</summary>
    public ulong LogState()
    {
        var number = Region.Log.Player(WithoutExtension(), Game.Encoded, Game.IsLogged);
        Game.IsLogged = true;
        Changed = false;

        // When the ring is full this state replaces the newest one, whose inputs it includes.
        _loggedCount = Math.Min(_loggedCount + 1, LoggedMax);
        _logged[(_loggedFirst + _loggedCount - 1) % LoggedMax] = (number, Inputs.Applied);
        return number;
    }

    /// <summary>The log's number of its last exchange with the world: it does not leave the region before that is safe (rule T1).</summary>
    public ulong ExchangedNumber { get; private set; }

    /// <summary>Logs the state after items went from the world to the player or back.</summary>
    public void LogExchange() => ExchangedNumber = LogState();

    /// <summary>Everything in the log up to a number is safe.</summary>
    public void NoteSafe(ulong number)
    {
        IsVisible |= number >= ArrivalNumber;
        while (_loggedCount > 0 && _logged[_loggedFirst].Number <= number)
        {
            SafeInput = Math.Max(SafeInput, _logged[_loggedFirst].Applied);
            _loggedFirst = (_loggedFirst + 1) % LoggedMax;
            _loggedCount--;
        }
    }

    private PlayerRecord WithoutExtension() =>
        new(Id, Session, Epoch, Region.Id, Body, Yaw, Pose, Inventory, Progress, Inputs.Applied, LossCounted, Name)
        {
            IsLoginAnnounced = IsLoginAnnounced,
            TeleportCount = TeleportCount,
        };

    private void Set(ItemId item, uint units)
    {
        var items = Items;
        items[item] = units;
        Items = items;
    }
}

internal enum Entrance
{
    Checked,
    New,
    Returning,
}
