using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Meshing;

/// <summary>
/// A mesh vertex: 12 bytes that can be uploaded to a GPU unchanged (a short4 and a normalised sbyte4). Positions are integer <see cref="WorldPosition"/> units
/// relative to the chunk's minimum voxel, so a vertex shared by two chunks has exactly the same world position in both.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     6  X, Y, Z              1/1024 m (at level n: 2^n/1024 m) from the chunk's origin, -799 to 25599
///      6     1  Material             the terrain material at the vertex
///      7     1  0
///      8     3  NormalX, Y, Z        the outward normal, in 1/127
///     11     1  0
/// </code></remarks>
[StructLayout(LayoutKind.Sequential, Pack = 1, Size = Size)]
public readonly record struct MeshVertex(short X, short Y, short Z, Material Material, byte Reserved, sbyte NormalX, sbyte NormalY, sbyte NormalZ)
{
    /// <summary>The size of a vertex in bytes.</summary>
    public const int Size = 12;

    /// <summary>The position in metres from the chunk's minimum voxel; for a level n mesh, in units of 2^n metres.</summary>
    public Vector3 Metres => new Vector3(X, Y, Z) * (1f / WorldPosition.UnitsPerMetre);

    /// <summary>The outward surface normal. Its length is within 0.01 of 1.</summary>
    public Vector3 Normal => new Vector3(NormalX, NormalY, NormalZ) * (1f / 127);
}
