using PlanetarySurvival.World.Automation;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>The part of an entity that only structures have. Times are in ticks of a <see cref="Base"/> since 1970.</summary>
/// <param name="Owner">Who built it.</param>
/// <param name="State">The structure's contents, and a machine's recipe and progress.</param>
/// <param name="BuiltAt">When a machine was built. Older machines are served first.</param>
/// <param name="StateAt">When a machine had that state. Its work since then follows from it.</param>
internal sealed record Structure(PlayerId Owner, MachineState State = default, long BuiltAt = 0, long StateAt = 0)
{
    /// <summary>No corner of a structure is further from its centre.</summary>
    public const double MetresMax = 2 * BodyShape.BoxHalfMetresMax;

    public Inventory Contents => State.Contents;
}
