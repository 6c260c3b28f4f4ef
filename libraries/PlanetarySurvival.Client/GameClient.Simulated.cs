using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

// For the fault simulator, whose oracles compare the client's state with what the servers did.
public sealed partial class GameClient
{
    internal IClientObserver? Observer { get; set; }

    internal Session Session => _session;

    internal InputRing Inputs => _inputs;

    internal KnownComponents Components => _components;

    internal Surroundings Surroundings => _surroundings;

    /// <summary>The newest state of each body that the primary's snapshots show, and the listed structures.</summary>
    internal BodyState[] HeardBodies() => [.. _session.Primary!.World.Bodies, .. _surroundings.Listed.All.Select(listed => listed.Body)];

    /// <summary>Queues an action that is already encoded, as <see cref="Dig"/> and the other action methods do.</summary>
    internal uint Perform(in PlayerAction action, byte[]? tail) => Act(ActionWish.Of(action, tail));
}
