using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Terrain;
using static PlanetarySurvival.World.Terrain.Formula;

namespace PlanetarySurvival.World.Tests.Terrain;

public class PlanetBuilderTests
{
    private static readonly PlanetBuilder Places = new(8000);

    private static readonly Dictionary<string, Action<PlanetBuilder>> Mistakes = new()
    {
        ["its Height may reach"] = planet => planet.Height = Altitude + 1,
        ["must stay within 4000 m"] = planet => planet.Height = Noise(1, 5000, 9000),
        ["may reach -4500 m"] = planet => planet.Height = -4500,
        ["its Height divides by a formula that may be 0"] = planet => planet.Height += 1 / Noise(1, 50),
        ["its field 'wet' may overflow"] = planet => planet.Fields["wet"] = X * 1e30 * Y,
        ["Height uses Formula.Depth"] = planet => planet.Height += Depth,
        ["more than 2000 operations"] = planet => planet.Height = Enumerable.Range(0, 1_000_000).Aggregate(X, (sum, i) => sum + 1),
        ["noises, and the limit is 64"] = planet => planet.Caves = Enumerable.Range(0, 65).Select(i => Noise(i, 9)).Aggregate(Min),
        ["neither a material"] = planet => planet.Material = Noise(1, 50),
        ["(0 to 15)"] = planet => planet.Material = (Material)16,
        ["Gravity of NaN"] = planet => planet.Gravity = double.NaN,
        ["SeaLevel of 5000 m"] = planet => planet.SeaLevel = 5000,
        ["the field 'heat '"] = planet => planet.Fields["heat "] = 1,
        ["invalid Noise"] = planet => planet.Height = Noise(1, 50, double.NaN),
    };

    public static TheoryData<string> Causes => [.. Mistakes.Keys];

    [Theory]
    [MemberData(nameof(Causes))]
    public void A_mistake_is_refused_with_its_cause(string cause) =>
        Assert.Contains(cause, Assert.Throws<InvalidOperationException>(() => Declare(Mistakes[cause])).Message);

    [Fact]
    public void Spawn_points_leave_the_standard_planet_what_it_is()
    {
        var planet = Declare(planet => planet.SpawnPoints.Add(planet.At(3000, 0)));

        Assert.True(planet.IsStandard);
        Assert.InRange(planet.SpawnPlace(new PlayerId(1)).DistanceMetres(planet.Surface(Places.At(3000, 0))), 0, 60);
        Assert.False(Declare(planet => planet.Gravity = 9.8).IsStandard);
    }

    [Fact]
    public void The_standard_soil_and_ores_follow_another_ground()
    {
        var planet = Declare(planet => planet.Height = 700);
        var y = (int)(planet.Surface(default).MetresFromCentre / ChunkId.VoxelMetres);

        Assert.Equal(8700, planet.Surface(default).MetresFromCentre, 0.02);
        Assert.Equal(Material.Ice, planet.MaterialOfVoxel(0, y, 0));
        Assert.Contains(Material.Iron, Enumerable.Range(0, 900).Select(x => planet.MaterialOfVoxel(x % 300, y - 30 - x / 30, 0)));
    }

    [Fact]
    public void Shapes_add_rock_and_caves()
    {
        var planet = Declare(planet =>
        {
            planet.Height = 0;
            planet.Caves = null;
            planet.AddRock(Shape.Box(planet.At(500, 0, 900), 20, 4, 10));
            planet.AddCave(Shape.Capsule(planet.At(0, 0, -10), planet.At(0, 50, -10), 3));
            planet.Height -= Shape.Column(planet.At(-200, 0), 30).Smoothstep(0, -5) * 8;
        });

        Assert.Equal(
            [902, 0, 0, -8], new[] { (509, 4), (500, 7), (0, 20), (-190, 0) }.Select(at => AltitudeAt(planet, at.Item1, at.Item2)));
        Assert.True(planet.Density(Places.At(0, 25, -10), default) < -1 && planet.Density(Places.At(0, 56, -10), default) > 1);
        Assert.Equal(8000, planet.Surface(WorldPosition.FromMetres(200, -8000, 0)).MetresFromCentre, 0.1);
    }

    [Fact]
    public void A_height_map_lies_with_its_top_towards_z_and_blends_into_the_ground()
    {
        var planet = Declare(planet =>
        {
            planet.Height = 7;
            planet.Caves = null;
            planet.AddHeightMap(new HeightMap(2, 2, [65535, 65535, 0, 32768]), planet.At(0, 0), 1000, blackMetres: -100, whiteMetres: 300);
        });

        (int X, int Z)[] places = [(0, 0), (-250, 250), (-250, -250), (250, -250), (501, 0), (0, -7000)];
        Assert.Equal([150, 212, 37, 112, 7, 7], places.Select(at => AltitudeAt(planet, at.X, at.Z)), (a, b) => Math.Abs(a - b) <= 1);
        Assert.Equal(8007, planet.Surface(WorldPosition.FromMetres(0, -1, 0)).MetresFromCentre, 0.1);
    }

    [Fact]
    public void Players_jump_higher_in_weak_gravity_and_walk_where_the_sea_would_be()
    {
        var planet = Declare(planet =>
        {
            planet.Height = -50;
            planet.SeaLevel = null;
            planet.Gravity = 2.5;
        });
        var walker = new Walker(planet, planet.Surface(default), above: 0.1f);
        var highest = 0.0;
        for (var tick = 0; tick < 400; tick++)
        {
            walker.Step(new PlayerInput(0, 0, 0, 0, tick == 90 ? PlayerButtons.Jump : PlayerButtons.None));
            highest = Math.Max(highest, WorldPosition.From(walker.Region.Origin, walker.Body.Position).MetresFromCentre - 7950);
        }

        Assert.False(planet.HasSea);
        Assert.Equal(5, highest, 0.2);
    }

    [Fact]
    public void Damaged_bytes_give_a_planet_that_works_or_a_refusal()
    {
        var planet = new PlanetBuilder(8000) { Fields = { ["heat"] = Altitude } };
        planet.AddHeightMap(new HeightMap(2, 3, [1, 2, 3, 4, 5, 6]), planet.At(0, 0), 100, 0, 9);
        var bytes = DesignFormat.Write(PlanetDesign.Of(planet));
        Gen.Select(Gen.Int[0, bytes.Length - 1], Gen.Byte, Gen.Bool).Sample(
            (index, value, isCut) =>
            {
                byte[] damaged = [.. bytes[..index], value, .. isCut ? [] : bytes[(index + 1)..]];
                Planet? read = null;
                var refusal = Record.Exception(() => read = Planet.Read(1, damaged));
                Assert.True(refusal is null or InvalidOperationException, $"{refusal}");
                read?.Generate(ChunkId.At(read.Surface(default)), new sbyte[ChunkId.Voxels], new byte[ChunkId.Voxels]);
            },
            iter: 500);
    }

    private static int AltitudeAt(Planet planet, int x, int z) => (int)Math.Round(planet.Surface(Places.At(x, z)).MetresFromCentre - 8000);

    private static Planet Declare(Action<PlanetBuilder> declare)
    {
        var planet = new PlanetBuilder(8000);
        declare(planet);
        return new Planet(seed: 3, planet);
    }
}
