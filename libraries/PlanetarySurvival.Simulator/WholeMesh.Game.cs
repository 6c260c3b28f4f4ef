using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulator;

/// <summary>The game that a mesh runs, its activation and its builds.</summary>
internal sealed partial class WholeMesh
{
    public const ulong FirstBot = 101;

    private const ulong FirstEntity = 2_000_000;
    private const ulong FirstStructure = 3_000_000;

    private bool _isUpgraded;

    /// <summary>Null if the mesh runs no game.</summary>
    public MeshSimulator? Game { get; }

    public GameContent Content => Game?.Game.Content ?? GameContent.Standard;

    /// <summary>Whether the world runs the game. Each server hears of it by itself.</summary>
    public bool IsActivated { get; private set; }

    public Mailbox Mailbox { get; }

    /// <summary>The time that the game's test has skipped so far. Ticks add it to the world's time.</summary>
    public TimeSpan Skipped { get; private set; }

    public Deliveries Deliveries => field ??= new(this);

    /// <summary>Null unless the bots speak.</summary>
    public Conversations? Conversations => field ??= Game is { HasSpeakers: true } ? new(this, Game) : null;

    /// <summary>The build that a server starts with now.</summary>
    public GameDefinition? NextBuild() => Game?.Previous is { } previous && !_isUpgraded && Time.Chance(0.6) ? previous : Game?.Game;

    /// <summary>Whether the faults are under way.</summary>
    public bool IsInStorm { get; private set; }

    /// <summary>Real faults rarely last until a message expires, so a strict game loses every eighth one during them.</summary>
    public bool ExpiresEarly(BodyId message) => IsInStorm && Game is { Game.IsStrict: true } && message.Value % 8 == 0;

    // Most worlds have been active from the start. The others are activated when the faults begin.
    private void BeginGame()
    {
        if (Game is null)
            return;

        if (!IsActivated && _without == Rule.None)
            Time.After(Beginning, () => IsActivated = true);
        foreach (var (time, after) in Game.Skips)
            Time.After(Beginning + (long)after.TotalMicroseconds, () => Skip(time));
        foreach (var (index, (x, z, play, items)) in Game.Bots.Index())
            Join(FirstBot + (ulong)index, Role.Bot, ThinWorld.Beside(x, z, Game.Game), items, play);

        foreach (var (index, (type, x, z)) in Game.Entities.Index())
        {
            var place = Vertical.Above(ThinWorld.Beside(x, z, Game.Game), type.Motion == EntityMotion.Walking ? 0 : type.Shape.HalfY);
            OldWorld.Save(this, EntityRecord.Spawned(new BodyId(FirstEntity + (ulong)index), type, place));
        }

        foreach (var (index, (kind, x, z, owner, items)) in Game.Structures.Index())
        {
            var body = BuildRules.Standing(kind, new BodyId(FirstStructure + (ulong)index), ThinWorld.Beside(x, z, Game.Game), yaw: 0);
            var structure = new Structure(new PlayerId((ulong)((long)FirstBot + owner)), new MachineState(0, 0, default) { Items = items });
            var built = EntityRecord.Built(kind, body, structure);
            Matter.Give(built);
            OldWorld.Save(this, built);
        }
    }

    private void Skip(TimeSpan time)
    {
        Time.Tell($"{time} is skipped");
        Skipped += time;
    }

    private void FinishUpgrade()
    {
        _isUpgraded = true;
        foreach (var server in Servers.Values.Where(server => server.IsAlive && server.Simulation.Context.BuiltGame != Game?.Game).ToArray())
        {
            server.Terminate();
            Restart(server, Quiet, isReported: true);
        }
    }
}
