using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The game that this server was built with, and whether the world runs it. Thread-safe.</summary>
/// <param name="definition">Null if there is no game.</param>
internal sealed class HostedGame(GameDefinition? definition)
{
    private volatile bool _isActive;
    private bool _isApplied;

    public GameDefinition? Definition => definition;

    /// <summary>Set before <see cref="IsActive"/>.</summary>
    public RecordedComponents Components { get; set; }

    /// <summary>Set once the world's record has been checked against this server. It is never cleared.</summary>
    public bool IsActive
    {
        get => _isActive;
        set => _isActive = value;
    }

    /// <summary>Tells the simulation of an activation. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        if (_isApplied || !_isActive)
            return;

        _isApplied = true;
        simulation.ActivateGame(Components);
    }
}

/// <summary>How a server treats its game.</summary>
internal sealed class GameOptions
{
    public const string Section = "Game";

    /// <summary>Whether a world that this server creates runs the game from the start. Any other world needs <c>ops game activate</c>.</summary>
    public bool ActivateInNewWorld { get; init; }
}
