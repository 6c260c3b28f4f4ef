using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.World.Meshing;

namespace PlanetarySurvival.Client.Tests.Meshes;

public sealed class MeshSceneTests
{
    [Theory]
    [InlineData("1>4 1>4 1>4", 8, 100, "--++++++++|-++++")]
    [InlineData("1>4 1>4", 7, 100, "-++++|-++++")]
    [InlineData("6>1 6>1 1>0", 8, 100, "------+|-------+")]
    [InlineData("1>4 1>4", 16, 79, "-++++|-++++")]
    public void A_change_waits_for_a_frame_with_room_for_all_of_it(string changes, int meshesMax, int verticesMax, string frames) =>
        Assert.Equal(frames, Show(changes, meshesMax, verticesMax));

    [Theory]
    [InlineData("1>3", 1, 100, "+|+|-+")]
    [InlineData("3>1", 1, 100, "-+|-|-")]
    [InlineData("0>1 3>3", 2, 100, "+|++|--+|-")]
    [InlineData("1>2 0>1", 16, 1, "+|-+|+")]
    public void A_change_beyond_the_limits_overlaps_and_leaves_no_hole(string changes, int meshesMax, int verticesMax, string frames) =>
        Assert.Equal(frames, Show(changes, meshesMax, verticesMax));

    [Fact]
    public void A_mesh_that_is_replaced_within_its_frame_raises_no_event()
    {
        var events = new List<TerrainMesh>();
        var scene = new MeshScene(events.Add, events.Add);
        var coarse = new TerrainMesh(default, 1, [], []);
        var fine = new TerrainMesh(default, 0, [], []);
        scene.Enqueue([new MeshChange([], new([coarse])), new MeshChange(new([coarse]), new([fine]))]);

        scene.ShowFrame(16, 100);

        Assert.Equal([fine], events);
    }

    // "1>4" replaces one mesh with four, of ten vertices each. The result has a sign for each event, and a bar between frames.
    private static string Show(string changes, int meshesMax, int verticesMax)
    {
        var events = "";
        var scene = new MeshScene(added: _ => events += "+", removed: _ => events += "-");
        scene.Enqueue([.. changes.Split(' ').Select(change => new MeshChange(Meshes(change[0] - '0'), Meshes(change[2] - '0')))]);
        while (scene.ChangesWaiting > 0)
        {
            scene.ShowFrame(meshesMax, verticesMax);
            events += "|";
        }

        return events[..^1];

        static Queue<TerrainMesh> Meshes(int count) =>
            new(Enumerable.Range(0, count).Select(_ => new TerrainMesh(default, 0, new MeshVertex[10], [])));
    }
}
