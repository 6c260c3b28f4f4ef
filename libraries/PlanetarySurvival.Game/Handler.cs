namespace PlanetarySurvival.Game;

/// <summary>A system. It changes one component of its entity in place.</summary>
public delegate void SystemHandler<TComponent>(GameContext c, ref TComponent component);

/// <summary>Handles an action or a message. It changes one component of the player or recipient in place.</summary>
public delegate void Handler<in TEvent, TComponent>(GameContext c, TEvent e, ref TComponent component);

/// <summary>A handler without its types.</summary>
/// <param name="Name">How failures are reported.</param>
/// <param name="Run">Calls the game's code.</param>
internal sealed record Handler(string Name, Action<GameContext> Run)
{
    /// <summary>Its row in <see cref="GameDefinition.Handlers"/>; -1 for a handler of the mesh itself.</summary>
    public int Index { get; init; } = -1;

    /// <summary>The component that an entity needs for it to run; null if it needs none.</summary>
    public Layout? Component { get; init; }

    /// <summary>The action or message that it handles; null for a system.</summary>
    public Layout? Event { get; init; }

    /// <summary>What it runs for, if that is neither a system nor an <see cref="Event"/>.</summary>
    public PlayerEvent? PlayerEvent { get; init; }

    /// <summary>The period of a system.</summary>
    public uint Ticks { get; init; }

    /// <summary>The number of a rule of population.</summary>
    public byte Number { get; init; }

    /// <summary>The component of a named entity by which it decides who may read that.</summary>
    public Layout? Copied { get; init; }

    /// <summary>Whether the player may also reach the action's target where it saw it.</summary>
    public bool IsAsSeen { get; init; }

    /// <summary>Whether it runs for a message that was not delivered.</summary>
    public bool IsForUndelivered { get; init; }
}

/// <summary>What the mesh tells or asks a game about a player, an entity that is removed, or a cell.</summary>
internal enum PlayerEvent
{
    Landed,
    Teleported,
    Disconnected,

    /// <summary>A question. Its handlers only refuse or agree, and change nothing.</summary>
    ReturnsToSpawn,

    /// <summary>A question too.</summary>
    BeforeAction,
    AfterAction,
    LoggedIn,
    Removed,

    /// <summary>It runs on a cell.</summary>
    FirstVisit,

    /// <summary>A question.</summary>
    ReadsCopy,

    /// <summary>A question, whose answer is <see cref="GameContext.Clan"/>.</summary>
    BuildsFor,
}
