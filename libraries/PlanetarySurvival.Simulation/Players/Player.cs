using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>A player that this server has authority over.</summary>
internal sealed partial class Player(PlayerId id, string name, ulong session, ulong epoch, OwnedRegion region) : PartHolder
{
    /// <summary>Logged states whose answer is awaited; more wait for the next log.</summary>
    private const int LoggedMax = 16;

    private readonly (ulong Number, uint Applied)[] _logged = new (ulong, uint)[LoggedMax];
    private int _loggedFirst;
    private int _loggedCount;

    public PlayerId Id { get; } = id;

    public string Name { get; } = name;

    /// <summary>Of the authority over this player; grows by one with each transfer and each claim of its row.</summary>
    public ulong Epoch { get; } = epoch;

    /// <summary>The region that simulates it.</summary>
    public OwnedRegion Region { get; } = region;

    /// <summary>When the player came into the region.</summary>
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

    /// <summary>A client without the game cannot show or predict plants. Pieces protect property, so they stop every player.</summary>
    public bool IgnoresPlants => Client is { KnowsGame: false };

    public Attendance Attendance { get; } = new();

    public ushort Yaw { get; set; }

    /// <summary>How the player holds itself.</summary>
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

    /// <summary>The region's log number at which it became this server's; nothing of it leaves before that is durable (rule T4).</summary>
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

    /// <summary>The player's place in the world.</summary>
    public WorldPosition Place => WorldPosition.From(Region.Origin, Body.Position);

    /// <summary>
    /// A player from a transfer, a replica or a journal. It has no client yet, and may reuse the queue of its former copy.
    /// </summary>
    public static Player From(in PlayerRecord record, OwnedRegion region, bool isFromElsewhere = false, InputQueue? inputs = null)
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
            TeleportCount = record.TeleportCount,
            Time = TimeBudget.Full(region.Context.Now),
            Changed = true,
        };
        player.Inputs.Reset(record.AppliedInput, record.Pose);
        player.AwaitClient(record, isFromElsewhere);
        return player;
    }

    /// <summary>How others see it.</summary>
    public EntityFrame Frame(bool isGhost) =>
        new(GridPlace.Of(Place), EntityFrame.Yaw(Yaw), isGhost, Pose) { TeleportCount = TeleportCount };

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

    /// <summary>The log's number of its last exchange with the world: it does not leave the region before that is durable (rule T1).</summary>
    public ulong ExchangedNumber { get; private set; }

    /// <summary>Logs the state after items went from the world to the player or back.</summary>
    public void LogExchange() => ExchangedNumber = LogState();

    /// <summary>Everything in the log up to a number is durable.</summary>
    public void NoteSafe(ulong number)
    {
        if (!IsVisible && number >= ArrivalNumber)
            Show();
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
