using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Client;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Meshing;

namespace PlanetarySurvival.Play;

/// <summary>A terrain mesh on its way to the page, the only binary message.</summary>
/// <remarks><code>
/// size  field
///    4  id
///    4  scale along x and y, and negated along z
///    4  vertex count
///   12  position, three floats
/// 12 n  MeshVertex; its byte after the material is 1 where the surface was dug or filled
///  4 m  indices
/// </code></remarks>
internal sealed record MeshMessage(int Id, TerrainMesh Mesh, Vector3 Position, Planet Planet)
{
    private const float EditedMetresMin = 0.2f;

    public byte[] ToBytes()
    {
        var vertices = Mesh.Vertices.ToArray();
        for (var i = 0; i < vertices.Length && Mesh.Level == 0; i++)
        {
            if (Math.Abs(Planet.Density(Mesh.Origin, vertices[i].Metres)) > EditedMetresMin)
                vertices[i] = vertices[i] with { Reserved = 1 };
        }

        return
        [
            .. MemoryMarshal.AsBytes<int>([Id, Mesh.Scale, vertices.Length]),
            .. MemoryMarshal.AsBytes<float>([Position.X, Position.Y, -Position.Z]),
            .. MemoryMarshal.AsBytes<MeshVertex>(vertices),
            .. MemoryMarshal.AsBytes(Mesh.Indices.Span),
        ];
    }
}
