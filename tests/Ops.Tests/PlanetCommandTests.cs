using PlanetarySurvival.Game;
using PlanetarySurvival.World.Terrain;
using StbImageSharp;

namespace PlanetarySurvival.Ops.Tests;

public sealed class PlanetCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("planet é ").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_pictures_show_the_ground_its_material_and_a_half_flooded_cave()
    {
        var run = await DrawAsync();

        Assert.Equal((ExitCode.Success, ""), (run.Code, run.Errors));
        Assert.Contains("ground from 12 to 12 m", run.Output);
        Assert.Equal("AD976F", Pixel("map.png", 10, 10));
        Assert.Equal(["D7E6F5", "AD976F", "0F0C14", "286496"], new[] { 100, 150, 197, 205 }.Select(row => Pixel("cut.png", 400, row)));
    }

    [Theory]
    [InlineData("--field", "cold", "no field 'cold'. It has: heat")]
    [InlineData("--radius", "5", "radius must be 1000 to")]
    [InlineData("--width", "0", "--width must be")]
    public async Task A_mistake_is_named(string option, string value, string cause) =>
        Assert.Contains(cause, (await DrawAsync(option, value)).Errors);

    private Task<OpsRun> DrawAsync(params string[] more) =>
        OpsRun.OfProgramAsync(["game", "planet", typeof(Beach).Assembly.Location, "--class", nameof(Beach), "--to", _folder, .. more]);

    private string Pixel(string file, int column, int row)
    {
        var image = ImageResult.FromMemory(File.ReadAllBytes(Path.Combine(_folder, file)));
        return Convert.ToHexString(image.Data.AsSpan(3 * (row * image.Width + column), 3));
    }

    private sealed class Beach : IGame
    {
        public void Define(GameBuilder game) => game.Planet(planet =>
        {
            planet.Height = 12;
            planet.SeaLevel = -30;
            planet.Caves = Shape.Sphere(planet.At(0, 0, -28), 10);
            planet.Material = Contracts.Players.Material.Sand;
            planet.Fields["heat"] = Formula.Y;
        });
    }
}
