using System.Diagnostics;
using System.Reflection;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Benchmarks.Server;

/// <summary>
/// A region in which players have dug 100,000 holes, written into a real PostgreSQL with fsync on and read again, by the statements and in the transactions
/// of a game server. A row has all edits of a chunk.
/// </summary>
internal static class StorageFigures
{
    private const int Edits = 100_000;
    private const int RowsPerSave = 1000;
    private const int Rounds = 5;
    private static readonly RegionId Region = new(0, 0, 3, 0);

    public static async Task<int> RunAsync()
    {
        await using var server = await PostgresServer.StartAsync(isWatched: false);
        await using var database = NpgsqlDataSource.Create(server.ConnectionString);
        foreach (var program in (string[])["MeshCoordinator", "Gateway", "GameServer"])
            await new MigrationRun(database, program, Migration.ReadAll(Assembly.Load(program))).ApplyAsync(default);

        var planet = new Planet(20261123, 8000);
        var ground = Dug(planet);
        var rows = ground.Chunks.Select(chunk => new ChunkEdits(chunk, ground.StampOf(chunk), ground.Encode(chunk).ToArray())).ToArray();
        var table = new PlayerTable(database, "a", Guid.NewGuid());
        Console.WriteLine(FormattableString.Invariant($"{Edits} edits are {rows.Length} rows of {rows.Average(row => row.Delta!.Length):0} bytes;"));

        var saves = new List<double>();
        for (var round = 0; round < Rounds; round++)
            saves.Add(Edits / await SecondsAsync(() => SaveAsync(table, rows, round)));
        Print("edits saved per second", saves);

        var loads = new List<double>();
        for (var round = 0; round < Rounds; round++)
            loads.Add(1000 * await SecondsAsync(() => LoadAsync(table, planet, rows.Length)));
        Print("ms to load all edits into a server", loads);

        var joins = new List<double>();
        for (var i = 1; i <= 300; i++)
            joins.Add(1000 * await SecondsAsync(() => JoinAsync(table, new PlayerId((ulong)(i + 1) / 2), (ulong)i)));
        Print("ms to claim a player's row", joins);
        return 0;
    }

    private static async Task<double> SecondsAsync(Func<Task> action)
    {
        var start = Stopwatch.GetTimestamp();
        await action();
        return Stopwatch.GetElapsedTime(start).TotalSeconds;
    }

    private static void Print(string what, List<double> values)
    {
        values.Sort();
        Console.WriteLine(FormattableString.Invariant($"{what}: median {values[values.Count / 2]:0} of {values.Count} runs, {values[0]:0} to {values[^1]:0}"));
    }

    /// <summary>Holes of 1 m in the uppermost ten metres of the ground, in a square of 600 m.</summary>
    private static GroundLedger Dug(Planet planet)
    {
        var field = new VoxelField(planet, chunksMax: 20_000);
        var (ground, random, stamp) = (new GroundLedger(field), new Random(1), 0UL);
        Span<ChunkId> changed = stackalloc ChunkId[TerrainBrush.ChunksMax];
        for (var i = 0; i < Edits; i++)
        {
            var place = planet.Surface(WorldPosition.FromMetres(100 + random.NextDouble() * 600, 7990, 100 + random.NextDouble() * 600));
            var gained = new MaterialAmounts();
            if (!TerrainBrush.TrySphere(place.Offset(0, -random.Next(10 * WorldPosition.UnitsPerMetre), 0), WorldPosition.UnitsPerMetre, out var brush))
                throw new InvalidOperationException($"Cannot dig at {place}.");
            var outcome = TerrainEdits.Dig(field, brush, byte.MaxValue, ref gained, changed, Region);
            foreach (var chunk in changed[..outcome.Chunks])
                ground.Changed(chunk, ++stamp);
        }

        return ground;
    }

    private static async Task SaveAsync(PlayerTable table, ChunkEdits[] rows, int round)
    {
        var number = (ulong)round * 1000;
        foreach (var part in rows.Chunk(RowsPerSave))
            await table.SaveAsync(new SaveRegion(Region, 1, ++number, []) { Chunks = part }, default);
    }

    private static async Task LoadAsync(PlayerTable table, Planet planet, int rows)
    {
        var load = await table.LoadAsync(new LoadRegion(Region, 1), default);
        var ground = new GroundLedger(new VoxelField(planet, chunksMax: 20_000));
        var arrival = new GroundArrival(ground, Region, load.Chunks);
        var bytesLeft = int.MaxValue;
        if (!arrival.Step(ref bytesLeft) || ground.Chunks.Count != rows || arrival.Malformed is not null)
            throw new InvalidOperationException($"Only {ground.Chunks.Count} of {rows} chunks were loaded.");
    }

    private static async Task JoinAsync(PlayerTable table, PlayerId player, ulong session)
    {
        var regions = new Dictionary<RegionId, ulong> { [Region] = 1 };
        var load = await table.ClaimAsync(new LoadPlayer(1, player, session, Region.Child(0).Child(0), regions), default);
        if (load.Outcome != LoadOutcome.Claimed)
            throw new InvalidOperationException($"A player's row cannot be claimed: {load.Outcome}.");
    }
}
