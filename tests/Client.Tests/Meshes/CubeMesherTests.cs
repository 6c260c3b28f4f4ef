using System.Numerics;
using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Meshing;

namespace PlanetarySurvival.Client.Tests.Meshes;

public class CubeMesherTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void A_skirt_hangs_from_every_open_edge_and_from_none_inside_the_cube(int level)
    {
        var planet = new Planet(20261123, 8000);
        var (vertices, indices) = (new MeshVertex[ChunkMesher.VerticesMax], new int[ChunkMesher.IndicesMax]);
        foreach (var cube in Landscapes.All(planet).Take(5).Select(place => Cube.Of(ChunkId.At(place)).Ancestor(level)))
        {
            Assert.True(new ChunkMesher().TryMesh(planet, cube.X, cube.Y, cube.Z, level, vertices, indices, out var bare));
            var mesh = new CubeMesher(planet).Build(cube)!;

            var edges = indices[..bare.Indices].Chunk(3)
                .SelectMany(corners => corners.Select((corner, i) => (From: At(corner), To: At(corners[(i + 1) % 3])))).ToHashSet();
            var hems = mesh.Indices[bare.Indices..].ToArray().Chunk(6).Select(quad => (From: At(quad[1]), To: At(quad[0]))).ToHashSet();
            Assert.Superset(edges.Where(edge => !edges.Contains((edge.To, edge.From))).ToHashSet(), hems);
            Assert.All(hems, hem => Assert.Contains([hem.From.X, hem.From.Y, hem.From.Z], metres => metres is <= 0 or > 24));
        }

        Vector3 At(int index) => vertices[index].Metres;
    }
}
