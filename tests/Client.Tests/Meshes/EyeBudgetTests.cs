using System.Numerics;
using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Meshes;

[Trait("Tier", "2")]
public sealed class EyeBudgetTests
{
    private static readonly TerrainRange Preset =
        new(TerrainMeshes.StandaloneDetailMetres, TerrainMeshes.StandaloneViewMetres, IsStandalone: true);

    [Fact]
    public void The_preset_fits_an_eye_in_all_landscapes()
    {
        var rig = new TerrainRig(TestGameServer.Planet, Preset);
        foreach (var place in Landscapes.All(TestGameServer.Planet).Take(Soak.Or(6, 300)))
        {
            rig.CompleteAt(place);
            AssertFits(rig, place);
        }
    }

    [Fact]
    public void Where_the_terrain_exceeds_the_budget_the_view_ends_sooner_and_the_near_ground_stays()
    {
        var planet = TestGameServer.Planet;
        var rig = new TerrainRig(planet, new TerrainRange(50, 1000, IsStandalone: true));
        var start = Landscapes.Mountain(planet, 2000);
        for (var step = 0; step < 4; step++)
        {
            var place = planet.Surface(WorldPosition.From(start, 15 * step * Vector3.UnitX));
            rig.CompleteAt(place);

            AssertFits(rig, place);
            Assert.NotNull(rig.BudgetEndMetres);
            Assert.True(rig.ShowsGroundAt(place));
            Assert.InRange(EyeLoad.Of(rig.Meshes, place).DrawCalls, 40, EyeBudget.MeshesMax);
        }
    }

    [Fact]
    public void Above_ground_hidden_caves_give_way_to_the_view()
    {
        var rig = new TerrainRig(TestGameServer.Planet, Preset);

        rig.CompleteAt(WorldPosition.FromMetres(-2033.11, 4112.577, 6556.283));

        Assert.InRange(rig.BudgetEndMetres!.Value, 180, 1000);
    }

    [Fact]
    public async Task At_the_spawn_point_the_preset_reaches_its_full_distance()
    {
        using var stage = new Stage();
        using var meshes = TerrainMeshes.ForStandaloneHeadset(stage.Client);
        await stage.PlayAsync();
        TerrainMeshesTests.Complete(stage, meshes);

        for (var i = 0; i < 20; i++)
        {
            var far = WorldPosition.From(stage.Client.Position, 950 * new Vector3(MathF.Cos(i), 0, MathF.Sin(i)));
            Assert.Contains(meshes.Current, mesh => TerrainRig.HasVertexNear(mesh, TestGameServer.Planet.Surface(far), metres: 2));
        }
    }

    private static void AssertFits(TerrainRig rig, WorldPosition place)
    {
        var load = EyeLoad.Of(rig.Meshes, place);
        Assert.True(load is { DrawCalls: > 0 and <= 60, Triangles: <= 200_000 }, $"{load} at {place}");
    }
}
