using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Meshing;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>How much terrain a player sees.</summary>
/// <param name="DetailMetres">The distance with full resolution.</param>
/// <param name="ViewMetres">The distance with any terrain.</param>
/// <param name="IsStandalone">Whether distant terrain is coarser and has no caves, and keeps to an <see cref="EyeBudget"/>.</param>
internal sealed record TerrainRange(int DetailMetres, int ViewMetres, bool IsStandalone = false)
{
    /// <summary>The level of the largest cubes.</summary>
    public int RootLevel { get; } = Math.Clamp((int)Math.Ceiling(Math.Log2((double)ViewMetres / DetailMetres)), 0, ChunkMesher.LevelMax);

    /// <summary>The largest cubes around a position. Some are out of view.</summary>
    public IEnumerable<Cube> RootsAround(WorldPosition centre) =>
        Cube.Of(ChunkId.At(centre)).Ancestor(RootLevel).Around(ViewMetres / (ChunkId.EdgeMetres << RootLevel) + 1);

    /// <summary>Up to this distance, a cube above level 0 is too coarse.</summary>
    public int SplitMetres(int level) => DetailMetres << (IsStandalone && level > 1 ? level - 2 : level - 1);
}
