using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.World.Content;

/// <summary>The definition of a machine: a structure that works automatically. All machines except batteries work in cycles.</summary>
/// <param name="Work">The machine's function.</param>
/// <param name="Ticks">The length of a cycle in tenths of a second.</param>
/// <param name="Power">The watts that it consumes while running; for a generator, the watts that it produces.</param>
/// <param name="Holds">
/// The number of cycles' worth of input and of output that it buffers. For a conveyor, the units moved per cycle; for a battery, its capacity in tenths of a
/// joule (one watt for one tick).
/// </param>
/// <param name="Fuel">The item of which it burns one unit per cycle; null if it needs no fuel.</param>
/// <param name="Recipes">The recipes that it can run, once per cycle. None has the same item as input and output.</param>
public sealed record MachineKind(MachineWork Work, uint Ticks, uint Power, uint Holds, Item? Fuel, IReadOnlyList<Recipe> Recipes)
{
    /// <summary>The fuel, of any type. For one from item 256 on, <see cref="Fuel"/> is 255.</summary>
    public ItemId? FuelId => BagFuel ?? (Fuel is { } fuel ? (ItemId?)fuel : null);

    internal ItemId? BagFuel { get; init; }
}
