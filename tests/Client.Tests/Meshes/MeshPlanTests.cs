using System.Numerics;
using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Tests.Meshes;

/// <summary>The plan without terrain: every cube has a mesh.</summary>
public sealed class MeshPlanTests
{
    private static readonly TerrainMesh Mesh = new(default, 0, [], []);
    private static readonly WorldPosition Start = WorldPosition.FromMetres(7, 8000, 11);
    private static readonly TerrainRange Range = new(25, 800);

    private readonly Dictionary<Cube, TerrainMesh?> _shown = [];
    private readonly MeshPlan _plan;

    public MeshPlanTests()
    {
        _plan = new MeshPlan(_shown, Range);
        MoveTo(Start, steps: int.MaxValue);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Interrupted_plans_never_overlap_or_uncover_and_end_like_a_login(int seed)
    {
        var random = new Random(seed);
        var place = Start;
        for (var i = 0; i < 40; i++)
        {
            place = WorldPosition.From(Start, new Vector3(random.Next(-300, 300), random.Next(-50, 50), random.Next(-300, 300)));
            MoveTo(place, steps: random.Next(60));

            Assert.All(_shown.Keys, cube => Assert.Equal(1, TimesShown(cube)));
            Assert.All(Cube.Of(ChunkId.At(Start)).Around(2), chunk => Assert.Equal(1, TimesShown(chunk)));
            Assert.Equal(1, TimesShown(Cube.Of(ChunkId.At(place))));
        }

        MoveTo(place, steps: int.MaxValue);
        var login = new MeshPlanTests();
        login._shown.Clear();
        login.MoveTo(place, steps: int.MaxValue);
        Assert.Equal(login._shown.Keys.ToHashSet(), [.. _shown.Keys]);
    }

    [Fact]
    public void After_a_teleport_each_step_makes_the_ground_under_the_player_two_levels_finer()
    {
        var place = WorldPosition.From(Start, new Vector3(700, 12, 0));
        var chunk = Cube.Of(ChunkId.At(place));
        Assert.Contains(chunk.Ancestor(4), _shown.Keys);

        MoveTo(place, steps: 2);

        Assert.Contains(chunk, _shown.Keys);
    }

    [Fact]
    public void Endless_teleports_accumulate_nothing()
    {
        var complete = _shown.Count;
        var random = new Random(1);
        for (var i = 0; i < 300; i++)
        {
            MoveTo(WorldPosition.From(Start, new Vector3(random.Next(-300, 300), 0, random.Next(-300, 300))), steps: 3);
            Assert.InRange(_shown.Count, 0, 2 * complete);
        }
    }

    [Fact]
    public void A_player_who_outruns_the_details_still_gets_a_horizon()
    {
        var place = Start;
        for (var i = 0; i < 100; i++)
        {
            place = WorldPosition.From(place, 20 * Vector3.UnitX);
            MoveTo(place, steps: 6);
        }

        Assert.True(_plan.HasSteps);
        Assert.Equal(1, TimesShown(Cube.Of(ChunkId.At(WorldPosition.From(place, 500 * Vector3.UnitX)))));
    }

    private int TimesShown(Cube cube) =>
        Enumerable.Range(cube.Level, Range.RootLevel - cube.Level + 1).Count(level => _shown.ContainsKey(cube.Ancestor(level)));

    private void MoveTo(WorldPosition place, int steps)
    {
        _plan.MoveTo(place);
        while (_plan.OutOfView.TryDequeue(out var cube))
            _shown.Remove(cube);
        for (; steps > 0 && _plan.HasSteps; steps--)
        {
            var step = _plan.Next();
            Assert.InRange(step.Old.Length, 0, 8);
            Assert.InRange(step.New.Length, 1, 15);
            Assert.All(step.Old, cube => Assert.True(_shown.Remove(cube)));
            Assert.All(step.New, cube => _shown.Add(cube, Mesh));
        }
    }
}
