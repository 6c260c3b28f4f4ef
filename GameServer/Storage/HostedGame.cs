using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The game that this server was built with, and whether the world runs it. Thread-safe.</summary>
/// <param name="definition">Null if there is no game.</param>
internal sealed class HostedGame(GameDefinition? definition)
{
    private volatile bool _isActive;
    private bool _isApplied;
    private ulong _plants;
    private ulong _appliedPlants;

    public GameDefinition? Definition => definition;

    /// <summary>Set before <see cref="IsActive"/>.</summary>
    public RecordedComponents Components { get; set; }

    /// <summary>Set once the world's record has been checked against this server. It is never cleared.</summary>
    public bool IsActive
    {
        get => _isActive;
        set => _isActive = value;
    }

    /// <summary>The game's plants that grow in the world; see <see cref="WorldPlants"/>.</summary>
    public ulong Plants => Volatile.Read(ref _plants);

    /// <summary>The game's plants that wait for <c>ops game plants</c>.</summary>
    public ulong WaitingPlants => (definition?.Content.AllPlants ?? 0) & ~Plants;

    /// <summary>Takes in the world's plants. The first call precedes <see cref="IsActive"/>, so that no tick lacks them.</summary>
    public void AddPlants(ulong kinds) => Interlocked.Or(ref _plants, kinds & WaitingPlants);

    /// <summary>Tells the simulation of an activation and of new plants. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        if (!_isActive)
            return;

        if (Plants is var plants && plants != _appliedPlants)
        {
            _appliedPlants = plants;
            simulation.Plant(plants);
        }

        if (_isApplied)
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
