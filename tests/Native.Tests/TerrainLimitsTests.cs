using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native.Tests;

public sealed class TerrainLimitsTests
{
    [Theory]
    [InlineData(2, 0, 2)]
    [InlineData(uint.MaxValue, 1, 1)]
    public void Limits_that_are_set_before_the_login_hold_for_each_update(uint meshes, uint vertices, int most)
    {
        using var scene = new Scene(options: Option.None);
        scene.Client.SetTerrainLimits(new TerrainLimits { MeshesPerFrame = meshes, VerticesPerFrame = vertices });
        scene.LogIn();
        scene.Client.Connect();
        var added = 0;
        var total = 0;
        scene.OnEvent = next => added += next.Kind == EventKind.MeshAdded ? 1 : 0;

        scene.RunUntil(() =>
        {
            Assert.InRange(added, 0, most);
            total += added;
            added = 0;
            return scene.Client.Player.Flags.HasFlag(Flag.TerrainComplete);
        });

        Assert.InRange(total, 2 * most, 100);
    }

    [Fact]
    public void The_standalone_preset_needs_fewer_triangles_for_the_same_distances()
    {
        Assert.InRange(IndicesOf(Option.Standalone), 1, IndicesOf(Option.None) - 1);

        static long IndicesOf(Option option)
        {
            using var scene = new Scene(options: option, viewMetres: 400);
            scene.Play();
            scene.RunUntil(() => scene.Client.Player.Flags.HasFlag(Flag.TerrainComplete));
            return scene.Events.Select(one => one.Event).Where(next => next.Kind is EventKind.MeshAdded or EventKind.MeshRemoved)
                .GroupBy(next => next.Number).Sum(events => events.Last().Mesh.IndexCount);
        }
    }
}
