namespace PlanetarySurvival.World.Content;

/// <summary>The function of a machine.</summary>
public enum MachineWork
{
    /// <summary>A miner: extracts the material under it.</summary>
    Mine,

    /// <summary>A crafting machine: runs a recipe.</summary>
    Make,

    /// <summary>A generator: burns fuel to produce power.</summary>
    Burn,

    /// <summary>A conveyor: moves items from one machine or storage to another.</summary>
    Carry,

    /// <summary>A battery: stores energy.</summary>
    Charge,
}
