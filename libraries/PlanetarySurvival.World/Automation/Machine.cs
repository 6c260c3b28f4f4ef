using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.World.Automation;

/// <summary>A machine or storage in a base, with its connections.</summary>
/// <param name="Kind">The structure type.</param>
/// <param name="State">The saved state.</param>
/// <param name="Grid">The index of its power grid; null if no power pole is in range.</param>
/// <param name="From">For a conveyor, the row of its source machine or storage; otherwise unused.</param>
/// <param name="To">For a conveyor, the row of its destination machine or storage; otherwise unused.</param>
/// <param name="Ground">For a miner, the items that it extracts per cycle.</param>
public sealed record Machine(StructureKind Kind, MachineState State = default, int? Grid = null, int From = 0, int To = 0, Inventory Ground = default);
