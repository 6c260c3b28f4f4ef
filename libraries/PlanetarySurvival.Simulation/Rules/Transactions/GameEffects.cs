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
