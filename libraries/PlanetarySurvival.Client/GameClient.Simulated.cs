using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

// For the fault simulator, whose oracles compare the client's state with what the servers did.
public sealed partial class GameClient
{
    internal IClientObserver? Observer { get; init; }

    internal Session Session => _session;

    internal InputRing Inputs => _inputs;

    internal KnownComponents Components => _components;

    /// <summary>Queues an action that is already encoded, as <see cref="Dig"/> and the other action methods do.</summary>
    internal uint Perform(in PlayerAction action, byte[]? tail) => Act(ActionWish.Of(action, tail));
}
