using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The game that this server was built with, and how far the world has been activated. Thread-safe.</summary>
/// <param name="definition">Null if there is no game.</param>
internal sealed class HostedGame(GameDefinition? definition)
{
    private volatile Activation _activation;
    private Activation _applied;

    public GameDefinition? Definition => definition;

    /// <summary>Set before <see cref="Activation"/>.</summary>
    public RecordedComponents Components { get; set; }

    /// <summary>Set once the world's record has been checked against this server.</summary>
    public Activation Activation
    {
        get => _activation;
        set => _activation = value;
    }

    /// <summary>Tells the simulation of an activation. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        var activation = _activation;
        if (activation <= _applied)
            return;

        _applied = activation;
        simulation.Activate(runsGame: activation == Activation.Game, Components);
    }
}

/// <summary>What a world may hold. It only ever rises.</summary>
internal enum Activation
{
    /// <summary>Only what the released servers can read.</summary>
    None,

    /// <summary>Mail too.</summary>
    Mailbox,

    /// <summary>Mail and a game.</summary>
    Game,
}

/// <summary>How a server treats its game.</summary>
internal sealed class GameOptions
{
    public const string Section = "Game";

    /// <summary>Whether a world that this server creates runs the game from the start. Any other world needs <c>ops game activate</c>.</summary>
    public bool ActivateInNewWorld { get; init; }
}
