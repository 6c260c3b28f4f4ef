using System.Diagnostics.CodeAnalysis;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Core;

/// <summary>What every stage reads: the server's identity, the time, the map and the links. It holds no region and no player.</summary>
internal sealed class TickContext(string server, Guid incarnation, Planet planet, SimulationOptions options)
{
    private readonly SpaceEpochs _knownEpochs = new();
    private MeshBuilds? _builds;
    private TickInput _input;

    public string Server { get; } = server;

    public Guid Incarnation { get; } = incarnation;

    public Planet Planet { get; } = planet;

    public TickTimes TickTimes { get; } = new();

    public SimulationOptions Options { get; } = options;

    /// <summary>The game that this server was built with; null if there is none.</summary>
    public GameDefinition? BuiltGame { get; init; }

    /// <summary>The same, once the world runs it.</summary>
    public GameDefinition? Game { get; private set; }

    public MeshBuilds Builds => _input.Builds ?? (_builds ??= MeshBuilds.Of(BuiltGame));

    public GameContent Content => Game?.Content ?? GameContent.Standard;

    /// <summary>Whether this server's game has pieces or plants, which are seen from further away than terrain edits.</summary>
    public bool HasScenery => BuiltGame?.Content.HasScenery == true;

    /// <summary>See <see cref="PlantedKinds"/>.</summary>
    public ulong Planted { get; set; }

    /// <summary>The <see cref="Expiry"/> of what a handler puts down now.</summary>
    public uint LootExpiry => Expiry.After(Game?.LootLifetime, RunningTime);

    /// <summary>The <see cref="Expiry"/> of what a player drops now.</summary>
    public uint LitterExpiry => Expiry.After(Game?.LitterLifetime, RunningTime);

    public OutputBuffer Output { get; } = new();

    public FrameRouter Frames { get; } = new();

    public MeshView Map { get; private set; } = MeshView.Empty;

    /// <summary>The present tick; the first is 1.</summary>
    public uint Tick { get; private set; }

    /// <summary>Clock microseconds at the beginning of the tick.</summary>
    public long Now { get; private set; }

    /// <summary>The world's time at the beginning of the tick (rule F5).</summary>
    public DateTimeOffset Date { get; private set; }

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

    public TickTrail Trail { get; } = new();

    /// <summary>
    /// The share of a tick's period that the server needs although it has shed all that it can; 0 while it could shed more.
    /// </summary>
    public double Overload => _input.Overload;

    /// <summary>Ticks between two snapshots to a client; more than 1 on a busy server.</summary>
    public int SnapshotInterval => Math.Max(_input.SnapshotInterval, 1);

    /// <summary>The incarnations to which a link is up, by their servers' names.</summary>
    public Dictionary<string, Guid> Peers { get; } = new(StringComparer.Ordinal);

    /// <summary>How far an orderly stop has come.</summary>
    public StopPhase StopPhase { get; private set; }

    public void BeginTick(in TickInput input, StopPhase stopPhase)
    {
        _input = input;
        Tick++;
        Now = input.Now;
        TickTimes.Add(Tick, Now);
        Date = input.Date;
        StopPhase = stopPhase;
    }

    /// <summary>Between two ticks, only the lease clock advances.</summary>
    public void AdvanceClock(long nowMicroseconds) => Now = nowMicroseconds;

    public void Follow(MeshView map) => Map = map;

    /// <summary>The world runs this server's game from now on.</summary>
    public void Activate(GameDefinition game) => Game = game;

    /// <summary>Whether a server is this one, or the link to the process that the map names is up.</summary>
    public bool IsLinked(string owner) =>
        owner == Server || (Peers.TryGetValue(owner, out var linked) && Map.Server(owner)?.Incarnation == linked);

    /// <summary>Whether a region is open, and its owner is linked.</summary>
    public bool Reaches([NotNullWhen(true)] RegionView? region) => region is { Open: true, Owner: { } owner } && IsLinked(owner);

    /// <summary>Whether a peer's frame has named a later epoch of a region's space. Its owner then stops (rule L10).</summary>
    public bool HasHeardOfLater(RegionId region, ulong epoch) => _knownEpochs.Of(region) > epoch;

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
}
