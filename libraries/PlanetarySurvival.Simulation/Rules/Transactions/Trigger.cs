using PlanetarySurvival.Simulation.Messaging;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Why a handler runs: for a system nothing is set.</summary>
internal readonly record struct Trigger
{
    /// <summary>Of an action.</summary>
    public Entity Target { get; init; }

    /// <summary>Of an action.</summary>
    public Hand Hand { get; init; }

    /// <summary>Whether the handler runs for one of the game's actions.</summary>
    public bool IsAction { get; init; }

    /// <summary>Whether the player reaches the target only where it saw it, which counts for nothing but a grab.</summary>
    public bool MustGrab { get; init; }

    /// <summary>The message that arrives or is undelivered.</summary>
    public MessageHeader? Message { get; init; }

    public bool IsUndelivered { get; init; }

    /// <summary>The timer that fires, if it is still one of the region's.</summary>
    public BodyId Timer { get; init; }

    /// <summary>Whether the message has created the named entity that it is for.</summary>
    public bool CreatesSelf { get; init; }

    public PlayerEvent? Event { get; init; }

    public float LandingSpeed { get; init; }

    public Arrival Arrival { get; init; }

    public BuiltInAction BuiltIn { get; init; }

    public EntityRemoval Removal { get; init; }

    public Cell Cell { get; init; }

    public bool IsMessage => Message is not null;

    public EntityId Sender => Message?.From.Id ?? default;

    /// <summary>Whether the handlers run only now, whatever comes of them. They cannot wait for room.</summary>
    public bool IsOnce => Event is PlayerEvent.AfterAction or PlayerEvent.Landed or PlayerEvent.Teleported or PlayerEvent.Disconnected;
}
