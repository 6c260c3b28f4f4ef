using System.Globalization;
using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Benchmarks.Server;

/// <summary>
/// Failover time and memory of two real game servers, first in a new world and then with 204,800 edited chunks around the spawn point. Each round kills one
/// server while bots dig and walk, so that the other owns everything.
/// </summary>
internal static class PagingFigures
{
    private const int Bots = 12;
    private const int Rounds = 6;
    private const int ChunksPerRegionEdge = RegionId.EdgeMetresMax / ChunkId.EdgeMetres;
    private const int Layers = 8;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    public static async Task<int> RunAsync()
    {
        var (fresh, dug) = (await MeasureAsync(isDug: false), await MeasureAsync(isDug: true));
        Console.WriteLine($"\n{"",-12}{"in memory",12}{"paged out",12}{"MB",8}   failover in ms, median / worst");
        Print("new world", fresh.Rounds);
        Print("dug world", dug.Rounds);
        Console.WriteLine($"acknowledged inputs lost: {fresh.Lost + dug.Lost}");
        return fresh.Lost + dug.Lost == 0 && dug.Rounds.TrueForAll(round => round.InMemory + round.PagedOut >= 200_000) ? 0 : 1;
    }

    private static void Print(string world, List<Round> rounds) => Console.WriteLine(string.Create(
        CultureInfo.InvariantCulture,
        $"{world,-12}{rounds.Max(round => round.InMemory),12}{rounds.Max(round => round.PagedOut),12}{rounds.Max(round => round.Megabytes),8:0}   " +
        $"{rounds.Select(round => round.Milliseconds).Order().ElementAt(Rounds / 2):0} / {rounds.Max(round => round.Milliseconds):0}"));

    private static async Task<(List<Round> Rounds, long Lost)> MeasureAsync(bool isDug)
    {
        await using var mesh = await RunningMesh.StartAsync(ServerPair.Names.Length);
        if (isDug)
        {
            await using var database = await mesh.OpenDatabaseAsync();
            await DigAsync(database);
            await new ServerPair(mesh).ReopenAsync();
        }

        using var crowd = mesh.Begin(Bots, "good", more: ["--behaviours", "dig=1,wander=1"]);
        var rounds = new List<Round>();
        for (var i = 0; i < Rounds; i++)
        {
            await mesh.UntilPlayingAsync(Bots, Patience);
            await Task.Delay(TimeSpan.FromSeconds(10));
            rounds.Add(await KillAsync(mesh));
        }

        crowd.End();
        var inputs = (await crowd.ReportAsync()).Inputs;
        return (rounds, inputs.Lost + inputs.SafeBroken);
    }

    private static async Task<Round> KillAsync(RunningMesh mesh)
    {
        var (metrics, megabytes) = (Array.Empty<string>(), 0.0);
        var time = await new ServerPair(mesh).KillBusierAsync(Bots, async survivor =>
        {
            using var telemetry = mesh.App.CreateHttpClient(survivor, "telemetry");
            metrics = (await telemetry.GetStringAsync("/metrics")).Split('\n');
            megabytes = mesh.Megabytes(survivor);
        });
        return new Round(time.Regions.TotalMilliseconds, Gauge("terrain_edited_chunks"), Gauge("terrain_paged_out_chunks"), megabytes);

        int Gauge(string name) =>
            int.Parse(metrics.First(line => line.StartsWith(name, StringComparison.Ordinal)).Split(' ')[1], CultureInfo.InvariantCulture);
    }

    /// <summary>One hole of 3 m radius in each of the uppermost eight chunks, over the 4 km square of the regions at the north pole.</summary>
    private static async Task DigAsync(NpgsqlDataSource database)
    {
        var planet = new Planet(20261123, 8000);
        var hole = Hole(planet);
        await using var connection = await database.OpenConnectionAsync();
        await using var rows = await connection.BeginBinaryImportAsync("COPY region_chunks (region, chunk, stamp, delta) FROM STDIN (FORMAT BINARY)");
        var edge = Enumerable.Range(-ChunksPerRegionEdge, 2 * ChunksPerRegionEdge).ToArray();
        foreach (var (x, z) in from x in edge from z in edge select (x, z))
        {
            var (east, south) = (x * ChunkId.EdgeMetres, z * ChunkId.EdgeMetres);
            var surface = planet.Surface(WorldPosition.FromMetres(east, Math.Sqrt(8000.0 * 8000 - east * east - south * south), south));
            for (var layer = 0; layer < Layers; layer++)
            {
                var chunk = new ChunkId(x, ChunkId.At(surface).Y - layer, z);
                await rows.WriteRowAsync(default, (long)chunk.Region().Packed, (long)chunk.Packed, 1L, hole);
            }
        }

        await rows.CompleteAsync();
    }

    private static byte[] Hole(Planet planet)
    {
        const int half = ChunkId.EdgeMetres * WorldPosition.UnitsPerMetre / 2;
        var (field, chunk, gained) = (new VoxelField(planet), new ChunkId(0, 200, 0), new MaterialAmounts());
        if (TerrainBrush.TrySphere(chunk.Origin.Offset(half, half, half), 3 * WorldPosition.UnitsPerMetre, out var brush))
            TerrainEdits.Dig(field, brush, byte.MaxValue, ref gained);

        var bytes = new byte[ChunkDelta.DeltaBytesMax];
        return field.EncodeDelta(chunk, bytes) is > 0 and var length ? bytes[..length] : throw new InvalidOperationException($"Cannot dig in chunk {chunk}.");
    }

    private sealed record Round(double Milliseconds, int InMemory, int PagedOut, double Megabytes);
}
