using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Meshing;

namespace PlanetarySurvival.Client.Tests.Meshes;

public sealed class MeshTreeTests
{
    private static readonly Planet Planet = TestGameServer.Planet;
    private static readonly WorldPosition Spawn = Landscapes.Spawn(Planet);

    [Fact]
    [Trait("Tier", "2")]
    public void After_a_teleport_the_ground_under_the_player_comes_first_and_no_frame_exceeds_the_limits()
    {
        var rig = new TerrainRig(Planet, new TerrainRange(25, 2500));
        rig.CompleteAt(Spawn);
        foreach (var place in new[] { Landscapes.Mountain(Planet, 2000), Spawn })
        {
            rig.MoveTo(place);
            var before = 0;
            while (!rig.IsComplete)
            {
                rig.Frame();
                before += rig.ShowsGroundAt(place) ? 0 : rig.Added.Count;

                Assert.InRange(Math.Max(rig.Added.Count, rig.Removed.Count), 0, 16);
                Assert.Contains(rig.Meshes, mesh => TerrainRig.HasVertexNear(mesh, place, metres: 2));
                Assert.All(rig.Added, mesh => Assert.Single(rig.Meshes, other => Overlap(mesh, other)));
            }

            // About four meshes for each of seven levels, and twice that beside the border of a cube.
            Assert.InRange(before, 1, 60);
            Assert.True(rig.ShowsGroundAt(place));
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(16)]
    public void Constant_digging_does_not_stop_the_first_view(int meshesMax)
    {
        var range = new TerrainRange(25, 100);
        var calm = new TerrainRig(Planet, range);
        calm.CompleteAt(Spawn);
        var rig = new TerrainRig(Planet, range);
        rig.MoveTo(Spawn);
        var rebuilt = 0;

        for (var frame = 0; frame < 1000 && (rig.Meshes.Count < calm.Meshes.Count || rebuilt < 10); frame++)
        {
            rig.Edit(ChunkId.At(calm.Meshes.First().Origin));
            rig.Frame(meshesMax);
            rebuilt += rig.Removed.Count;
            Assert.InRange(rig.Added.Count, 0, meshesMax);
        }

        Assert.Equal(calm.Meshes.Count, rig.Meshes.Count);
        Assert.InRange(rebuilt, 10, 1000);
    }

    [Fact]
    public void The_meshes_of_the_previous_planet_leave_within_the_limit_and_do_not_delay_the_new_ground()
    {
        var foreign = Enumerable.Range(0, 100).Select(_ => new TerrainMesh(default, 0, new MeshVertex[1], [])).ToList();
        var rig = new TerrainRig(Planet, new TerrainRange(25, 25), foreign);
        rig.MoveTo(Spawn);
        var removed = new List<TerrainMesh>();
        var removedBeforeGround = 0;
        while (!rig.IsComplete)
        {
            rig.Frame(meshesMax: 2);
            removed.AddRange(rig.Removed);
            removedBeforeGround += rig.ShowsGroundAt(Spawn) ? 0 : rig.Removed.Count;
            Assert.InRange(rig.Removed.Count, 0, 2);
        }

        Assert.Equal(foreign, removed);
        Assert.InRange(removedBeforeGround, 0, 20);
    }

    private static bool Overlap(TerrainMesh a, TerrainMesh b)
    {
        var level = Math.Max(a.Level, b.Level);
        return Cube.Of(ChunkId.At(a.Origin)).Ancestor(level) == Cube.Of(ChunkId.At(b.Origin)).Ancestor(level);
    }
}
