using PlanetarySurvival.Benchmarks.Aged;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Tests.Pieces;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Benchmarks.Building;

/// <summary>
/// The players' pause when the busier of two real servers is killed. Each quarter around the spawn point has a town of 100,000 pieces, so
/// that the server has one, whichever regions it owns.
/// </summary>
internal static class TownFailover
{
    private const int Bots = AgedFigures.Bots;
    private const int Kills = 11;

    public static async Task<Figure[]> MeasureAsync()
    {
        var pieces = from x in new[] { -90, 90 } from z in new[] { -90, 90 } from piece in Town.Bases(AgedWorld.Planet, 20, x, z) select piece;
        var (without, with) = (await PauseAsync([]), await PauseAsync(Town.Rows(pieces)));
        return
        [
            new("a failover's pause without pieces, median, ms", without.Pause),
            new("among the towns, over that", with.Pause / without.Pause, Max: 1.2),
            Figure.Loss("inputs lost", without.InputsLost + with.InputsLost),
        ];
    }

    /// <summary>Starts two servers on a world that has these rows.</summary>
    public static async Task<RunningMesh> StartAsync(ChunkEdits[] rows)
    {
        var mesh = await RunningMesh.StartAsync(ServerPair.Names.Length);
        await using var database = await mesh.OpenDatabaseAsync();
        object[] columns =
        [
            Array.ConvertAll(rows, row => (long)row.Chunk.Region().Packed),
            Array.ConvertAll(rows, row => (long)row.Chunk.Packed), Array.ConvertAll(rows, row => row.Delta!),
        ];
        await database.ChangeRowsAsync(
            "INSERT INTO region_chunks (region, chunk, stamp, delta) SELECT unnest($1), unnest($2), 1, unnest($3)", columns, default);
        await new ServerPair(mesh).ReopenAsync();
        return mesh;
    }

    private static async Task<(double Pause, long InputsLost)> PauseAsync(ChunkEdits[] rows)
    {
        await using var mesh = await StartAsync(rows);
        var servers = new ServerPair(mesh);
        using var crowd = mesh.Begin(Bots, "good", more: ["--behaviours", "dig=1,wander=1"]);
        var kills = new List<(DateTimeOffset At, TimeSpan Regions)>();
        while (kills.Count < Kills)
        {
            await AgedFigures.UntilCalmAsync(mesh, seconds: kills.Count == 0 ? 20 : 5);
            kills.Add(await servers.KillBusierAsync(Bots));
        }

        crowd.End();
        var report = await crowd.ReportAsync();
        var pauses = kills.ConvertAll(kill => AgedFigures.LongestPause(report, kill.At, kill.Regions).TotalMilliseconds);
        Console.WriteLine($"With {rows.Length} chunks of pieces, the longest pause of each failover: {string.Join(", ", pauses.Select(one => (int)one))} ms.");
        return (pauses.Order().ElementAt(Kills / 2), report.Inputs.Lost + report.Inputs.SafeBroken);
    }
}
