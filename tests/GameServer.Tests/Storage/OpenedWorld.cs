using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Tests.Mesh;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>
/// Opens a stored world with a real server's storage and simulation, and lists what is in it: in the eight regions at the north pole, and
/// in the eight at the planet's centre, where named entities are.
/// </summary>
internal static class OpenedWorld
{
    private const ulong Epoch = 2;
    private static readonly DateTimeOffset s_time = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly RegionId[] s_regions =
    [
        .. from top in new[] { 4, 0 } from x in new[] { -1, 0 } from y in new[] { top - 1, top } from z in new[] { -1, 0 }
           select new RegionId(0, x, y, z),
    ];

    /// <summary>Lines for each edited chunk, entity, player and mail. The time of day stands still, so machines do not work.</summary>
    public static async Task<string[]> DescribeAsync(string database, string journalFolder, IGame game, bool activatesGame = false)
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(
            ticks: false, coordinators: [coordinator.Address], database: database,
            settings: ["--Planet:Seed=7", $"--Journal:Folder={journalFolder}"], game: new GameDefinition(game));
        var (simulation, store, gate) = (server.Get<Simulation.Simulation>(), server.Get<PlayerStore>(), server.Get<MigrationGate>());
        await Wait.UntilAsync(() => gate.IsOpen || gate.Conflicts.Count > 0, "the server has checked the world");
        Assert.Empty(gate.Conflicts);
        if (activatesGame)
            await ActivateAsync(server);

        simulation.MapChanged(new MeshView(
            1, [server.View],
            s_regions.Select(region => new RegionView(region, Epoch, server.Name, server.Incarnation, null, default, false, Open: true, Moving: false))));

        var now = 0L;
        var time = s_time;
        await Wait.UntilAsync(Tick, "all regions are loaded");
        Assert.Equal(0, (long)simulation.Status.LoadsRefused);
        var table = new PlayerTable(server.Get<Npgsql.NpgsqlDataSource>(), server.Name, server.Incarnation);
        var pagedOut = await PageInAsync(simulation, table);
        var lines = Describe(simulation, server.Get<Planet>()).Concat(pagedOut).ToList();

        for (var id = 1ul; id <= 3; id++)
        {
            var request = new LoadPlayer(1, new PlayerId(id), long.MaxValue, s_regions[0], s_regions.ToDictionary(region => region, _ => Epoch));
            var row = await table.ClaimAsync(request, default);
            lines.Add($"row of player {id}: {row.Outcome} at {row.Place?.X} {row.Place?.Y} {row.Place?.Z}, {Describe(row.Inventory, row.Progress)}");
            lines.AddRange(DescribeGame($"row of player {id}", PlayerGameState.Of(row.Extension)));
        }

        foreach (var name in game is SurvivalWithClans ? ["Red Foxes", "red  foxes", "Bären"] : Array.Empty<string>())
        {
            var address = EntityAddress.Named(SurvivalWithClans.ClanType, name);
            lines.Add($"clan '{name}': {DescribeGame(Entities().Single(entity => entity.Body.Id.Value == address.Id.Value))}");
        }

        if (Entities().Any(entity => RecordOf(entity) is PendingMessage))
        {
            lines.AddRange(await DescribeMailAsync(server));
            server.Get<HostedGame>().DrainInto(simulation);
            lines.AddRange(Run("after 30 ticks"));
        }

        if (Entities().Any(entity => RecordOf(entity) is GameTimer))
        {
            time += TimeSpan.FromHours(3);
            lines.AddRange(Run("three hours later"));
        }

        return [.. lines, .. await DescribeReportsAndTimeAsync(server.Get<Npgsql.NpgsqlDataSource>())];

        IEnumerable<string> Run(string when)
        {
            foreach (var region in s_regions)
                simulation.LeaseAnswered(new LeaseGrant(region, Epoch, LeaseAnswer.Granted, now, 1_000_000));
            for (var i = 0; i < 30; i++)
                Tick();
            return Entities().Where(entity => entity.IsOutsidePhysics).Select(entity => $"{when}: {DescribeGame(entity)}")
                .Order(StringComparer.Ordinal);
        }

        IEnumerable<EntityRecord> Entities() =>
            simulation.Regions.SelectMany(region => Enumerable.Range(0, region.Entities.Count).Select(row => region.Entities[row]));

        // Until a lease is granted, nothing moves.
        bool Tick()
        {
            store.DrainInto(simulation);
            simulation.Step(new(now += 11_111, time));
            foreach (var load in simulation.Output.Requests.OfType<LoadRegion>())
                store.Request(load);
            simulation.Output.Clear();
            return simulation.Regions.Count(region => region.Lifecycle.IsLoaded) == s_regions.Length;
        }
    }

    private static async Task ActivateAsync(TestServer server)
    {
        await using var activate = server.Get<Npgsql.NpgsqlDataSource>().CreateCommand(WorldSettingsSql.Activate);
        activate.Parameters.AddWithValue(nameof(Survival));
        await activate.ExecuteNonQueryAsync();
        await Wait.UntilAsync(() => server.Get<HostedGame>().IsActive, "the server has noticed the activation");
        server.Get<HostedGame>().DrainInto(server.Get<Simulation.Simulation>());
    }

    private static async Task<IEnumerable<string>> PageInAsync(Simulation.Simulation world, PlayerTable table)
    {
        var chunks = new List<ChunkId>();
        foreach (var group in world.Regions.SelectMany(region => region.Paging.PagedOut.Groups))
        {
            foreach (var chunk in group)
                chunks.Add(chunk);
        }

        foreach (var ofRegion in chunks.GroupBy(chunk => chunk.Region(0)))
        {
            foreach (var row in await table.LoadAsync(new LoadChunks(ofRegion.Key, [.. ofRegion]), default))
                Assert.True(world.Terrain.TryTake(row.Chunk, row.Stamp, isChange: false, row.Delta));
        }

        return chunks.Select(chunk => $"was paged out: chunk {chunk.X} {chunk.Y} {chunk.Z}").Order(StringComparer.Ordinal);
    }

    /// <summary>The same for a running world, without the rows of players.</summary>
    public static IEnumerable<string> Describe(Simulation.Simulation world, Planet planet) =>
        world.Regions.SelectMany(region => Describe(world, planet, region)).Order(StringComparer.Ordinal);

    private static IEnumerable<string> Describe(Simulation.Simulation world, Planet planet, OwnedRegion region)
    {
        foreach (var chunk in world.Terrain.Of(region.Id))
            yield return $"chunk {chunk.X} {chunk.Y} {chunk.Z}: voxels {HashVoxels(world, planet, chunk)}";

        foreach (var lump in Enumerable.Range(0, region.Entities.Count).Select(row => region.Entities[row]))
        {
            if (lump.Motion != EntityMotion.None)
            {
                yield return $"{DescribeGame(lump)} at {lump.Body.Place.X} {lump.Body.Place.Y} {lump.Body.Place.Z}";
                continue;
            }

            yield return lump.Structure is { } built
                ? $"structure {lump.Body.Id.Value}: kind {lump.Item.Number} of {built.Owner.Value}, recipe {built.State.Recipe}, {Describe(built.Contents)}"
                : $"drop {lump.Body.Id.Value}: {lump.Units} of item {lump.Item.Number}";
        }

        foreach (var line in region.Players.SelectMany(player => DescribeGame($"player {player.Id.Value}", player.Game)))
            yield return line;
        foreach (var player in region.Players)
            yield return $"player {player.Id.Value}: {Describe(player.Inventory, player.Progress)}";
    }

    private static async Task<IEnumerable<string>> DescribeMailAsync(TestServer server)
    {
        var tables = new DirectiveTables(server.Get<Npgsql.NpgsqlDataSource>());
        var read = await tables.ReadAsync(new LoadDirectives([new(1), new(2), new(3)], [], []), default);
        return read.Mail.Select(mail => $"mail {mail.Number} to {mail.Player.Value}: {Describe(mail.Items!.Value)}");
    }

    private static async Task<IEnumerable<string>> DescribeReportsAndTimeAsync(Npgsql.NpgsqlDataSource database)
    {
        var lines = new List<string>();
        foreach (var report in await database.ReadRowsAsync(ReportsSql.ByReporter, [2L], StoredReport.Read, default))
        {
            lines.Add($"report {report.Id} of player {report.Reported} at {report.At:u}: {report.Reason}");
            var chat = await database.ReadRowsAsync(ReportsSql.Lines, [report.Id], StoredChatLine.Read, default);
            lines.AddRange(chat.Select(line => $"report {report.Id}: player {line.Speaker} at {line.At:u}: {line.Text}"));
        }

        // The table is the coordinators', and older worlds lack it.
        return lines is [] ? [] : lines.Concat(await database.ReadRowsAsync(
            WorldClockSql.Read, [], row => $"world time {row.GetDateTime(0):u}, settled {row.GetDateTime(1):u}", default));
    }

    private static BodilessRecord? RecordOf(in EntityRecord entity) => entity.HasBody ? null : BodilessFormat.Read(entity);

    private static string DescribeGame(in EntityRecord entity)
    {
        var components = entity.Components;
        if (RecordOf(entity) is PendingMessage { Message: { Purpose: MessagePurpose.Near, Units: 0, Payload: var payload } near })
        {
            // As releases up to 1.3 stored it.
            byte[] bytes = [.. components.Bytes[..BodilessFormat.HeaderSize], .. payload.Bytes];
            return $"Message {near.Id.Value}: type {near.Number}, {Convert.ToHexStringLower(bytes)}";
        }

        var kind = RecordOf(entity) switch { GameTimer => "Timer", VisitedCells => "Visits", _ => $"{entity.Motion}" };
        return $"{kind} {entity.Body.Id.Value}: type {entity.Type}, {Convert.ToHexStringLower(components.Bytes)}";
    }

    private static string[] DescribeGame(string whose, PlayerGameState game) => game.Encoded.IsEmpty ? [] :
    [
        $"{whose}: last mail {game.MailNumber}, {Describe(new Stock(default, game.Bag))}, {Convert.ToHexStringLower(game.Components)}",
    ];

    private static string Describe(Stock items)
    {
        var text = "items";
        foreach (var (item, units) in items)
            text += $" {item.Number}:{units}";
        return text;
    }

    private static string Describe(Inventory inventory, Progress progress) =>
        $"{Describe(inventory)}, experience {progress.Experience}, technologies {progress.Technologies:x}";

    private static string Describe(Inventory inventory) =>
        $"items [{string.Join(' ', Enumerable.Range(0, Inventory.ItemCount).Where(i => inventory[i] > 0).Select(i => $"{i}:{inventory[i]}"))}]";

    // The edits on top of what the seed generates.
    private static string HashVoxels(Simulation.Simulation world, Planet planet, ChunkId chunk)
    {
        var delta = world.Terrain.Field.DeltaOf(chunk)!;
        var voxels = new byte[2 * ChunkId.Voxels];
        for (var i = 0; i < ChunkId.Voxels; i++)
        {
            var (x, y, z) = (chunk.X * 32 + (i & 31), chunk.Y * 32 + (i >> 5 & 31), chunk.Z * 32 + (i >> 10));
            (voxels[2 * i], voxels[2 * i + 1]) = delta.TryGet(i, out var density, out var material)
                ? ((byte)density, material)
                : ((byte)planet.DensityOfVoxel(x, y, z), (byte)planet.MaterialOfVoxel(x, y, z));
        }

        return Convert.ToHexStringLower(SHA256.HashData(voxels), 0, 8);
    }
}
