using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.World;

namespace PlanetarySurvival.GameServer.Terrain;

/// <summary><c>/v1/planet</c>: what the planet looks like, for maps. What players dug and built is not in it.</summary>
internal static class PlanetEndpoints
{
    private static readonly SemaphoreSlim OneAtATime = new(1);

    public static void MapPlanet(this WebApplication app)
    {
        var planet = app.MapGroup("/v1/planet").WithTags("Planet");
        planet.MapGet("", Describe)
            .WithSummary("Get the planet's seed, radius, sea level and materials");
        planet.MapGet("/tiles/{face:int}/{level:int}/{x:int}/{y:int}", DrawAsync)
            .WithSummary("Get a tile of the planet's surface")
            .WithDescription("The tiles of level 0 are the faces 0 to 5 of a cube map. Each tile splits into four at the next level, down to level " +
                $"{PlanetTile.LevelMax}. The response holds x, y and z of {PlanetTile.Vertices} by {PlanetTile.Vertices} vertices in metres from the " +
                "planet's centre, as little-endian floats, followed by one material byte per vertex.")
            .Produces<byte[]>(contentType: "application/octet-stream").ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static PlanetReport Describe(Planet planet, Simulation.Simulation simulation) => new(
        planet.Seed, planet.RadiusMetres, planet.WaterMetres, $"{planet.Voxels.Tape.Key:x16}",
        simulation.Context.Content.Items.Where(item => item.Id.IsMaterial)
            .ToDictionary(item => item.Id.Number, item => $"#{item.Colour:x6}"));

    private static async Task<IResult> DrawAsync(int face, int level, int x, int y, Planet planet, HttpContext context)
    {
        var tile = new PlanetTile(face, level, x, y);
        if (!tile.IsValid)
            return Results.Problem($"Tile {face}/{level}/{x}/{y} does not exist.", statusCode: StatusCodes.Status404NotFound);

        await OneAtATime.WaitAsync(context.RequestAborted);
        try
        {
            context.Response.Headers.CacheControl = "private, max-age=86400";
            return Results.Bytes(await DrawAsideAsync(tile, planet));
        }
        finally
        {
            OneAtATime.Release();
        }
    }

    /// <summary>On a thread that gives way to the ticks.</summary>
    private static Task<byte[]> DrawAsideAsync(PlanetTile tile, Planet planet) => Task.Factory.StartNew(
        () =>
        {
            LowPriority.Begin();
            return tile.Draw(planet);
        },
        CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}

/// <summary>The parameters of the planet.</summary>
/// <param name="Seed">The seed of the terrain generator.</param>
/// <param name="RadiusMetres">Distance from the centre to the mean surface.</param>
/// <param name="WaterMetres">Distance from the centre to sea level; 0 without a sea.</param>
/// <param name="Key">Equal for worlds with the same unedited terrain.</param>
/// <param name="Colours">Of each material, by its number.</param>
internal sealed record PlanetReport(ulong Seed, int RadiusMetres, double WaterMetres, string Key, Dictionary<ushort, string> Colours);
