using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Gathering;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World;

/// <summary>The simulation of one player for one tick. The server and the client's prediction run this same code with bit-identical results.</summary>
public static class PlayerStep
{
    /// <summary>Applies one input: movement, then gathering. It does not apply the input's action. Any input and body values are safe to pass.</summary>
    /// <param name="body">The player's body, relative to <paramref name="origin"/>.</param>
    /// <param name="inventory">Receives the gathered items.</param>
    /// <param name="progress">Receives the experience for gathering.</param>
    /// <param name="input">The player's input for this tick.</param>
    /// <param name="field">The terrain.</param>
    /// <param name="origin">The origin of the region that the player belongs to.</param>
    /// <param name="structures">The structures to collide with; null for none.</param>
    public static void Apply(
        ref PlayerBody body, ref Inventory inventory, ref Progress progress, in PlayerInput input, VoxelField field, WorldPosition origin,
        SolidStructures? structures = null) => Apply(ref body, ref inventory, ref progress, input, field, origin, structures, GameContent.Standard, default);

    /// <summary>The same step in a world with other content. The player's bag counts towards the carry limit.</summary>
    internal static void Apply(
        ref PlayerBody body, ref Inventory inventory, ref Progress progress, in PlayerInput input, VoxelField field, WorldPosition origin,
        SolidStructures? structures, GameContent content, Bag bag, MovementFactors factors = default, bool ignoresPlants = false)
    {
        BodyMovement.Move(ref body, input, field, structures, origin, factors, ignoresPlants);
        GatherLoose.Apply(ref body, ref inventory, ref progress, input, field, origin, content, bag);
    }
}
