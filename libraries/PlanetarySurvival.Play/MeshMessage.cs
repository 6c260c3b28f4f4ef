using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Space;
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
internal sealed class MeshMessage(int id, TerrainMesh mesh, GameClient client)
{
    private const float EditedMetresMin = 0.2f;

    // The client is read here, on its own thread. Comparing vertices with the unedited planet is slow, so it is done later and only near edits.
    private readonly Vector3 _position = mesh.Origin.RelativeTo(client.Origin);
    private readonly Planet _planet = client.Planet!;
    private readonly bool _isEdited = mesh.Level == 0 &&
        Enumerable.Range(0, 8).Any(i => client.Field!.DeltaOf(ChunkId.At(mesh.Origin).Neighbour(-(i & 1), -(i >> 1 & 1), -(i >> 2))) is { Voxels: > 0 });

    public byte[] ToBytes()
    {
        var vertices = mesh.Vertices.ToArray();
        for (var i = 0; i < vertices.Length && _isEdited; i++)
        {
            if (Math.Abs(_planet.Density(mesh.Origin, vertices[i].Metres)) > EditedMetresMin)
                vertices[i] = vertices[i] with { Reserved = 1 };
        }

        return
        [
            .. MemoryMarshal.AsBytes<int>([id, mesh.Scale, vertices.Length]),
            .. MemoryMarshal.AsBytes<float>([_position.X, _position.Y, -_position.Z]),
            .. MemoryMarshal.AsBytes<MeshVertex>(vertices),
            .. MemoryMarshal.AsBytes(mesh.Indices.Span),
        ];
    }
}
