using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Why a handler runs: for a system nothing is set.</summary>
internal readonly record struct Trigger
{
    /// <summary>Of an action.</summary>
    public Entity Target { get; init; }

    /// <summary>Of an action.</summary>
    public Hand Hand { get; init; }

    /// <summary>Whether it is one of the game's actions.</summary>
    public bool IsAction { get; init; }

    /// <summary>Whether the player reaches the target only where it saw it, which counts for nothing but a grab.</summary>
    public bool MustGrab { get; init; }

    /// <summary>The message that arrives or has expired.</summary>
    public Letter? Letter { get; init; }

    /// <summary>Whether the message has created the named entity that it is for.</summary>
    public bool CreatesSelf { get; init; }

    public PlayerEvent? Event { get; init; }

    public float LandingSpeed { get; init; }

    public Arrival Arrival { get; init; }

    public BuiltInAction BuiltIn { get; init; }

    public EntityRemoval Removal { get; init; }

    public Cell Cell { get; init; }

    public bool IsMessage => Letter is not null;

    public EntityId Sender => Letter?.From.Id ?? default;
}
