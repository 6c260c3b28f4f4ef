using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Turns a <see cref="WholeMesh"/> into the stage of a directed test: clocks are exact, nothing is lost by chance, delays are set in ticks,
/// and the test may change the world, so only the <see cref="Observer"/> checks it.
/// </summary>
internal class Script(bool hasDisks, TerrainOptions terrain)
{
    public const long TickLength = Timeline.Second / ProtocolLimits.TickRate;

    /// <summary>Eight regions meet at the pole of the usual one.</summary>
    public Planet Planet { get; init; } = new(7, 8000);

    public TerrainOptions Terrain => terrain;

    /// <summary>The microseconds for which a server's tick computes when it comes to a region or player.</summary>
    public Func<GameServerProcess, TickPlace, long>? CostOf { get; set; }

    public SimulationOptions Options { get; init; } = new();

    public PlanningOptions Planning { get; init; } = new() { SettleFor = TimeSpan.FromMilliseconds(300) };

    /// <summary>What new clients offer.</summary>
    public ProtocolExtensions Extensions { get; set; }

    /// <summary>Whether the servers keep journals.</summary>
    public bool HasDisks => hasDisks;

    /// <summary>Whether ticks get the true time instead of the world's, so that a test can let hours pass by setting it.</summary>
    public bool UsesTrueTime { get; set; } = true;

    public bool DisksAnswer { get; set; } = true;

    /// <summary>With 2, servers leave out every other tick.</summary>
    public int TicksPerStep { get; set; } = 1;

    public int LinkTicksMax { get; set; } = 1;

    /// <summary>Between a client and a server, each way.</summary>
    public int ClientTicks { get; set; } = 1;

    /// <summary>Until a release reaches the coordinators.</summary>
    public int ReleaseTicks { get; set; }

    /// <summary>The longest delay of a reply that holds a map.</summary>
    public int MapTicksMax { get; set; }

    /// <summary>Bytes that the simulations' steps allocated.</summary>
    public long BytesAllocated { get; set; }

    public List<SimulationEvent> Happenings { get; } = [];

    /// <summary>Whether a frame from one server to another gets there.</summary>
    public Func<GameServerProcess, string, byte[], bool> Carries { get; set; } = (_, _, _) => true;

    /// <summary>Asked after a tick. If true, the server's leases expire before the messages leave; a heartbeat renews them.</summary>
    public Func<GameServerProcess, bool> Stalls { get; set; } = _ => false;

    /// <summary>Called with each record that goes to a journal.</summary>
    public Action<byte[]>? Journaled { get; set; }

    /// <summary>Whom players let use what they have built.</summary>
    public Dictionary<PlayerId, HashSet<PlayerId>> Friends { get; } = [];

    /// <summary>What the database says of chat and removals.</summary>
    public Directives Directives { get; set; } = new();

    public Directives Read(LoadDirectives load) => Directives with
    {
        Friends = load.Owners.SelectMany(owner => Friends.GetValueOrDefault(owner) ?? [], (owner, friend) => (owner, friend))
            .ToLookup(pair => pair.owner, pair => pair.friend),
    };
}
