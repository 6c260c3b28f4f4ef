using System.Numerics;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Meshing;

namespace PlanetarySurvival.Client.Tests.Meshes;

public sealed class TerrainMeshesTests
{
    [Fact]
    public async Task The_ground_is_covered_up_to_the_view_distance_and_coarser_far_away()
    {
        using var stage = new Stage();
        using var meshes = new TerrainMeshes(stage.Client, detailMetres: 25, viewMetres: 200);
        meshes.Update();
        Assert.False(meshes.IsComplete);

        await stage.PlayAsync();
        Complete(stage, meshes);

        for (var i = 0; i < 200; i++)
        {
            var ground = stage.Client.Planet!.Surface(WorldPosition.From(stage.Client.Position, 0.9f * i * new Vector3(MathF.Cos(i), 0, MathF.Sin(i))));
            Assert.Contains(meshes.Current, mesh => TerrainRig.HasVertexNear(mesh, ground));
        }

        Assert.Equal([0, 1, 2, 3], meshes.Current.Select(mesh => mesh.Level).Distinct().Order());
        AssertEditsShow(stage, meshes);
    }

    [Fact]
    public async Task An_edit_replaces_only_the_meshes_that_it_touches_and_shows_in_meshes_created_later()
    {
        using var stage = new Stage();
        using var meshes = new TerrainMeshes(stage.Client, detailMetres: 25, viewMetres: 25);
        var server = await stage.PlayAsync();
        Complete(stage, meshes);
        var (removed, changed) = (new List<TerrainMesh>(), new HashSet<ChunkId>());
        meshes.Removed += removed.Add;
        stage.Client.GroundChanged += chunk => changed.Add(chunk);

        server.Dig(stage.Client.Position, 2);
        stage.RunUntil(() => changed.Count > 0, stepping: false);
        stage.Run(10, stepping: false);
        Complete(stage, meshes);

        Assert.NotEmpty(removed);
        Assert.All(removed, mesh => Assert.Contains(ChunkId.At(mesh.Origin), changed));
        AssertEditsShow(stage, meshes);

        using var later = new TerrainMeshes(stage.Client, detailMetres: 25, viewMetres: 25);
        Complete(stage, later);
        AssertEditsShow(stage, later);
    }

    [Fact]
    public async Task Meshes_follow_a_running_player_without_gaps_or_overlaps_and_far_ones_are_removed()
    {
        using var stage = new Stage();
        using var meshes = new TerrainMeshes(stage.Client, detailMetres: 25, viewMetres: 50);
        var scene = new HashSet<TerrainMesh>();
        meshes.Added += mesh => Assert.True(scene.Add(mesh));
        meshes.Removed += mesh => Assert.True(scene.Remove(mesh));
        await stage.PlayAsync();
        Complete(stage, meshes);
        var (start, first) = (stage.Client.Position, scene.Where(mesh => Contains(mesh, stage.Client.Position)).ToList());

        for (var second = 0; second < 25; second++)
        {
            for (var tick = 0; tick < 90; tick++)
            {
                stage.Pass(1 / 90.0);
                stage.Client.Step(new PlayerInput(0, 127, 0, 0, PlayerButtons.Run | PlayerButtons.Jump));
            }

            var ahead = stage.Client.Planet!.Surface(WorldPosition.From(stage.Client.Position, 20 * Vector3.UnitZ));
            Complete(stage, meshes, eachFrame: () =>
            {
                Assert.Contains(scene, mesh => TerrainRig.HasVertexNear(mesh, ahead));
                Assert.All(scene, mesh => Assert.Single(scene, other => other.Level >= mesh.Level && Contains(other, mesh.Origin)));
            });
        }

        Assert.InRange(stage.Client.Position.DistanceMetres(start), 150, 200);
        Assert.Equal(scene, meshes.Current.ToHashSet());
        Assert.NotEmpty(first);
        Assert.DoesNotContain(scene, mesh => Contains(mesh, start));
        AssertEditsShow(stage, meshes);
    }

    [Theory]
    [Trait("Tier", "2")]
    [InlineData(1, 50_000)]
    [InlineData(16, 3000)]
    public async Task No_update_exceeds_the_hosts_limits_and_complete_means_that_all_has_arrived(int meshesMax, int verticesMax)
    {
        using var stage = new Stage();
        using var meshes = new TerrainMeshes(stage.Client, 25, 100) { MeshesPerUpdate = meshesMax, VerticesPerUpdate = verticesMax };
        var added = new List<TerrainMesh>();
        meshes.Added += added.Add;
        var server = await stage.PlayAsync();
        Complete(stage, meshes, AssertLimits);
        var isEdited = false;
        stage.Client.GroundChanged += _ => isEdited = true;

        server.Dig(ChunkId.At(stage.Client.Position).Origin with { Y = stage.Client.Position.Y }, 2);
        stage.RunUntil(() => isEdited, stepping: false);
        stage.Run(10, stepping: false);
        Complete(stage, meshes, AssertLimits);

        using var unlimited = new TerrainMeshes(stage.Client, 25, 100) { MeshesPerUpdate = int.MaxValue, VerticesPerUpdate = int.MaxValue };
        Complete(stage, unlimited);
        Assert.Equal(Sizes(unlimited), Sizes(meshes));
        Assert.Throws<ArgumentOutOfRangeException>(() => meshes.MeshesPerUpdate = 0);
        Assert.Throws<ArgumentOutOfRangeException>(() => meshes.VerticesPerUpdate = 0);

        void AssertLimits()
        {
            Assert.InRange(added.Count, 0, meshesMax);
            Assert.True(added.Count == 1 || added.Sum(mesh => mesh.Vertices.Length) <= verticesMax);
            added.Clear();
        }

        static IEnumerable<int> Sizes(TerrainMeshes terrain) => terrain.Current.Select(mesh => mesh.Vertices.Length).Order();
    }

    [Theory]
    [InlineData(24, 100, "25 to 200 m")]
    [InlineData(201, 1000, "25 to 200 m")]
    [InlineData(60, 59, "60 to 10,000 m")]
    [InlineData(60, 10_001, "60 to 10,000 m")]
    public void A_distance_out_of_range_is_refused_with_the_range(int detailMetres, int viewMetres, string range)
    {
        using var stage = new Stage();
        var problem = Assert.Throws<ArgumentOutOfRangeException>(() => new TerrainMeshes(stage.Client, detailMetres, viewMetres));
        Assert.Contains(range, problem.Message, StringComparison.Ordinal);
    }

    // The client's clock stands still meanwhile, so the time that meshing takes changes nothing.
    internal static void Complete(Stage stage, TerrainMeshes meshes, Action? eachFrame = null) => Assert.True(
        SpinWait.SpinUntil(
            () =>
            {
                meshes.Update();
                eachFrame?.Invoke();
                return meshes.IsComplete;
            },
            TimeSpan.FromMinutes(2)),
        $"The meshes around {stage.Client.Position} were not completed.");

    private static void AssertEditsShow(Stage stage, TerrainMeshes meshes)
    {
        var (vertices, indices) = (new MeshVertex[ChunkMesher.VerticesMax], new int[ChunkMesher.IndicesMax]);
        var near = meshes.Current.Where(mesh => TerrainRig.HasVertexNear(mesh, stage.Client.Position, metres: 5)).ToList();
        Assert.NotEmpty(near);
        foreach (var mesh in near)
        {
            Assert.Equal(0, mesh.Level);
            Assert.True(new ChunkMesher().TryMesh(stage.Client.Field!, ChunkId.At(mesh.Origin), vertices, indices, out var size));
            Assert.Equal(vertices[..size.Vertices], mesh.Vertices.ToArray());
            Assert.Equal(indices[..size.Indices], mesh.Indices.ToArray());
        }
    }

    private static bool Contains(TerrainMesh mesh, WorldPosition place) =>
        place.RelativeTo(mesh.Origin) / mesh.Scale is { X: >= 0 and < 25, Y: >= 0 and < 25, Z: >= 0 and < 25 };
}
