using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Store a player's report with the lines that it has heard, unless it is stored already; answered with an outcome.</summary>
public sealed record StoreReport(PlayerId Reporter, PlayerReport Report, IReadOnlyList<HeardLine> Lines) : SimulationRequest;

/// <summary>A chat line, and when a server sent it to a listener. Stream and number are its id, or 0 if it has none.</summary>
public readonly record struct HeardLine(long UnixMilliseconds, uint Stream, uint Number, PlayerId Speaker, string Text);
