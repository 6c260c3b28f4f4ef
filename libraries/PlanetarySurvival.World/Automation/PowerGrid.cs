namespace PlanetarySurvival.World.Automation;

/// <summary>Machines that share their power, by their rows in the base, and how their batteries fare until something changes.</summary>
internal sealed class PowerGrid(int[] generators, int[] users, int[] batteries)
{
    public int[] Generators { get; } = generators;

    public int[] Users { get; } = users;

    public int[] Batteries { get; } = batteries;

    /// <summary>Energy that the batteries gain in each tick, or lose.</summary>
    public long Balance { get; set; }

    /// <summary>The tick up to which they have gained or lost it.</summary>
    public long SettledTick { get; set; }

    /// <summary>The tick after which they are full, or hold too little for another one.</summary>
    public long DueTick { get; set; }

    /// <summary>Who works has to be decided anew.</summary>
    public bool IsStale { get; set; } = true;
}
