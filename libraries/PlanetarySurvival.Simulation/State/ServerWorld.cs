using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.State;

/// <summary>What all stages of a tick share: who this server is, what it knows of the mesh, and the regions and players it has.</summary>
internal sealed class ServerWorld(string server, Guid incarnation, VoxelField field, SimulationOptions options, OutputBuffer output)
{
    /// <summary>Half a second: the way to the other server, its first snapshot and back, and a heartbeat.</summary>
    private const uint HandedOverTicks = 45;

    private readonly SpaceEpochs _knownEpochs = new();
    private readonly Dictionary<RegionId, OwnedRegion> _regionsById = [];
    private OwnedRegions? _regions;
    private OwnedRegions? _dueRegions;
    private Destinations? _destinations;
    private MeshBuilds? _builds;
    private TickInput _input;

    public string Server { get; } = server;

    public Guid Incarnation { get; } = incarnation;

    public Planet Planet { get; } = field.Planet;

    /// <summary>The ground. Only the tick touches it.</summary>
    public VoxelField Field { get; } = field;

    /// <summary>What has been built on it, here and beyond the borders.</summary>
    public SolidStructures Structures { get; } = new();

    /// <summary>This server's structures whose machine network reaches into another region. The neighbours get copies of them at any distance.</summary>
    public HashSet<BodyId> LinkedStructures { get; } = [];

    /// <summary>Rises when those change.</summary>
    public uint LinkedStructuresChanged { get; set; }

    /// <summary>Which chunks of it have edits.</summary>
    public GroundLedger Ground { get; } = new(field);

    public TickTimes TickTimes { get; } = new();

    public SimulationOptions Options { get; } = options;

    /// <summary>The game that this server was built with; null if there is none.</summary>
    public GameDefinition? BuiltGame { get; init; }

    /// <summary>The same, once the world runs it.</summary>
    public GameDefinition? Game { get; set; }

    public MeshBuilds Builds => _input.Builds ?? (_builds ??= MeshBuilds.Of(BuiltGame));

    public GameContent Content => Game?.Content ?? GameContent.Standard;

    /// <summary>The <see cref="Expiry"/> of what a handler puts down now.</summary>
    public uint LootExpiry => Expiry.After(Game?.LootLifetime, RunningTime);

    /// <summary>The <see cref="Expiry"/> of what a player drops now.</summary>
    public uint LitterExpiry => Expiry.After(Game?.LitterLifetime, RunningTime);

    public OutputBuffer Output { get; } = output;

    public FrameRouter Frames { get; } = new();

    /// <summary>Tells the simulator of each transfer that ends because its entity has come back, without the target's answer.</summary>
    public Action<OutgoingTransfer>? ArrivalInferred { get; set; }

    /// <summary>Tells the simulator of each input whose action went to another region, which never said what came of it.</summary>
    public Action<PlayerId, uint>? OutcomeUnknown { get; set; }

    /// <summary>Lets the simulator choose messages of the game that expire instead of arriving.</summary>
    public Func<BodyId, bool>? ExpiresEarly { get; set; }

    /// <summary>Lets the simulator check why a message becomes undelivered.</summary>
    public Action<PendingMessage>? Undelivered { get; set; }

    public Destinations Destinations => _destinations ??= new(this);

    public MeshView Map { get; set; } = MeshView.Empty;

    /// <summary>The present tick; the first is 1.</summary>
    public uint Tick { get; set; }

    /// <summary>Clock microseconds at the beginning of the tick.</summary>
    public long Now { get; set; }

    /// <summary>The world's time at the beginning of the tick (rule F5).</summary>
    public DateTimeOffset Date { get; set; }

    /// <summary>The part of <see cref="Date"/> in which the mesh did not run.</summary>
    public TimeSpan Downtime => _input.Downtime;

    /// <summary>The time by which entities, item drops and messages expire.</summary>
    public DateTimeOffset RunningTime => Date - Downtime;

    /// <summary>The same in milliseconds since 1970, as messages store it.</summary>
    public long RunningMilliseconds => RunningTime.ToUnixTimeMilliseconds();

    /// <summary>How far <see cref="Date"/> is behind the mesh's time, as after a gap that no operator has confirmed.</summary>
    public TimeSpan Lag => _input.Lag;

    /// <summary>The mesh's time, for records that people read.</summary>
    public DateTimeOffset TimeOfDay => Date + Lag;

    /// <summary>The time of day at the beginning of the tick, in ticks of a <see cref="Base"/> since 1970: machines work by it, on whichever server.</summary>
    public long Time { get; set; }

    /// <summary>Regions that the map gives to this process, whether or not a lease stands.</summary>
    public OwnedRegions Regions => _regions ??= new(Trail);

    /// <summary>Those that run in this tick. Most ticks leave out the idle ones, which have no players.</summary>
    public OwnedRegions DueRegions => _dueRegions ??= new(Trail);

    public TickTrail Trail { get; } = new();

    /// <summary>Players for whom neither inputs nor handlers run, because they are isolated or suspected (rule F3).</summary>
    public HashSet<PlayerId> HeldPlayers { get; } = [];

    /// <summary>The handlers that an operator has switched off.</summary>
    public HashSet<string> HandlersOff { get; } = new(StringComparer.Ordinal);

    /// <summary>Players that this server has authority over.</summary>
    public Dictionary<PlayerId, Player> Players { get; } = [];

    /// <summary>The number of <see cref="Players"/> without those that play on elsewhere.</summary>
    public int Population
    {
        get
        {
            var count = 0;
            foreach (var player in Players.Values)
                count += player.HasLeft ? 0 : 1;
            return count;
        }
    }

    /// <summary>
    /// The share of a tick's period that the server needs although it has shed all that it can; 0 while it could shed more.
    /// </summary>
    public double Overload => _input.Overload;

    /// <summary>Ticks between two snapshots to a client; more than 1 on a busy server.</summary>
    public int SnapshotInterval => Math.Max(_input.SnapshotInterval, 1);

    /// <summary>When a player last came to one of the regions.</summary>
    public uint ArrivalTick { get; private set; }

    /// <summary>Raised when a player's place in the views passes to its ghost.</summary>
    public event Action<Player>? Left;

    /// <summary>The incarnations to which a link is up, by their servers' names.</summary>
    public Dictionary<string, Guid> Peers { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether the database answers this server.</summary>
    public DatabaseContact Database { get; set; }

    /// <summary>This server has lost the database and others have not, so its regions are better off elsewhere (rule D1).</summary>
    public bool IsAloneWithoutDatabase => Database == DatabaseContact.Lost && Map.Advice.OthersReachDatabase;

    /// <summary>
    /// Players with a client that went to another server, and until when this one still names them: the other's report may come a heartbeat later.
    /// </summary>
    public List<(PlayerId Player, uint UntilTick)> HandedOver { get; } = [];

    /// <summary>Whether the journal takes writes now.</summary>
    public bool HasJournal { get; set; }

    /// <summary>How far an orderly stop has come.</summary>
    public StopPhase StopPhase { get; set; }

    /// <summary>When a player that loses its client now leaves the world.</summary>
    public uint LingerUntilTick => Tick + (uint)(Options.LingerSeconds * ProtocolLimits.TickRate);

    /// <summary>Region loads that were refused because of stored data that cannot be read.</summary>
    public int GroundRefused { get; set; }

    public ulong Transfers { get; set; }

    public ulong Disconnects { get; set; }

    /// <summary>Ticks in which a player who went on had no input.</summary>
    public ulong TicksWithoutInput { get; set; }

    /// <summary>What players' clients were refused.</summary>
    public RefusalCounts Refusals;

    public void BeginTick(in TickInput input, StopPhase stopPhase)
    {
        _input = input;
        Tick++;
        Now = input.Now;
        TickTimes.Add(Tick, Now);
        Date = input.Date;
        StopPhase = stopPhase;
        Time = Date.ToUnixTimeMilliseconds() * Base.TicksPerSecond / 1000;
    }

    /// <summary>Something that a player's client said was not taken.</summary>
    public void Refuse(Player player, Refusal reason)
    {
        Refusals[(int)reason]++;
        player.Conduct.Note(reason);
    }

    /// <summary>The ground changed there, or what was built on it: what lies near finds out anew what it lies on.</summary>
    public void WakeNear(WorldPosition place, double radiusMetres)
    {
        foreach (var region in Regions)
            region.Entities.WakeNear(place, radiusMetres);
    }

    /// <summary>Whether this server has a player, other than a copy of one that plays on elsewhere.</summary>
    public bool Hosts(PlayerId id) => Players.TryGetValue(id, out var player) && !player.HasLeft;

    /// <summary>Whether a player is shown as this server has it. Until then, one who arrives is still shown as a ghost.</summary>
    public bool Shows(PlayerId id) => Players.GetValueOrDefault(id) is { IsVisible: true, HasLeft: false, Region.IsAuthoritative: true };

    public OwnedRegion? Region(RegionId id) => _regionsById.GetValueOrDefault(id);

    public void AddRegion(OwnedRegion region)
    {
        _regionsById.Add(region.Id, region);
        Regions.Add(region);
        DueRegions.Add(region);
    }

    public void RemoveRegion(OwnedRegion region)
    {
        _regionsById.Remove(region.Id);
        Regions.Remove(region);
        DueRegions.Remove(region);
    }

    /// <summary>Whether a server is this one, or the link to the process that the map names is up.</summary>
    public bool IsLinked(string owner) =>
        owner == Server || (Peers.TryGetValue(owner, out var linked) && Map.Server(owner)?.Incarnation == linked);

    /// <summary>The region of ours that is this one or has it inside, or null.</summary>
    public OwnedRegion? RegionAround(RegionId id) => Map.RegionAround(id) is { } view ? Region(view.Region) : null;

    /// <summary>Remembers that an epoch of a region exists, and says whether it is not lower than any known one of that space (invariant I4).</summary>
    public bool IsCurrent(RegionId region, ulong epoch)
    {
        var known = Math.Max(_knownEpochs.Of(region), Map.Epochs.Of(region));
        if (epoch < known)
            return false;

        if (epoch > known)
            _knownEpochs.Note(region, epoch);
        return true;
    }

    /// <summary>
    /// Adds and logs a player who logs in or arrives. It stays invisible until that entry is durable (rule T4): a failover could bring back its previous
    /// epoch, which a client that has seen this one would ignore.
    /// </summary>
    public void Admit(Player player)
    {
        Restore(player);
        player.ArrivalNumber = player.LogState();
        player.Region.Durability.RequestSave();
    }

    /// <summary>Removes a player who has logged out or has arrived at another server, and logs that.</summary>
    public void Depart(Player player, string? to = null)
    {
        player.Region.Log.PlayerGone(player.Id);
        if (to is null)
            Remove(player);
        else
            HandOver(player, to);
    }

    /// <summary>Adds a player that the region's log already holds.</summary>
    public void Restore(Player player)
    {
        player.SinceTick = ArrivalTick = Tick;
        Players.Add(player.Id, player);
        player.Region.Players.Add(player);
    }

    /// <summary>Gives a player up to another server, or to another region of this one.</summary>
    public void HandOver(Player player, string? to)
    {
        if (!player.HasLeft)
            NoteLeft(player, to);
        if (player.Client is { } client)
        {
            // What it has of the ground is that server's to change now; when it comes back, it says so anew.
            client.ToldGround &= to == Server;
            client.Chat.MovedTo = to == Server ? null : to ?? "";
        }

        Remove(player);
    }

    /// <summary>
    /// A player plays on at another server, which will name it as soon as its client was seen there. The client is told where that is, in case it does not
    /// stand by there yet.
    /// </summary>
    public void NoteLeft(Player player, string? to)
    {
        if (player.IsVisible && to != Server)
            Left?.Invoke(player);
        if (player.Client is not { } client)
            return;

        Offer(player, client, to);
        if (client.Seen.Tick > 0)
            HandedOver.Add((player.Id, Tick + HandedOverTicks));
    }

    /// <summary>Has a client offered to stand by at another server that is alive.</summary>
    public void Offer(Player player, Client client, string? name)
    {
        if (name == Server || Map.Server(name) is not { Alive: true } server)
            return;

        client.Offers[server.Name] = (server.Incarnation, Tick);
        Output.Requests.Add(new OfferStandby(
            client.Connection, player.Id, client.Session, player.Name, server.Name, server.GameHost, server.GamePort));
    }

    /// <summary>Gives a player up: it is elsewhere now, or left. Its client, if any, stands by.</summary>
    public void Remove(Player player)
    {
        Players.Remove(player.Id);
        player.Region.Players.Remove(player);
        if (player.Client is not { } client)
            return;

        player.Client = null;
        client.Player = null;
        client.Welcomed = false;
    }
}
