using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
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

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>What a committed handler has added to the world and taken out of it. The simulator sums these up, and compares the sums with the state.</summary>
internal record struct GameEffects
{
    public int Sent;
    public int Delivered;
    public int Undelivered;
    public int Spawned;
    public int Despawned;
    public Stock Given;
    public Stock Taken;
}
