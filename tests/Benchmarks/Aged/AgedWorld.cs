using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Benchmarks.Aged;

/// <summary>
/// Generates the rows that a survival world has after some days. Everything grows in proportion to them: a year has 100,000 accounts,
/// 20,000 deaths and 2,000 abandoned bases. Their distance from the safe zone is distributed exponentially, with a mean of 1 km.
/// </summary>
internal sealed class AgedWorld(double days)
{
    /// <summary>The first accounts, which have had a grant every day. The others played for ten days.</summary>
    public const int Regulars = 1000;

    private const long MicrosecondsPerDay = TimeSpan.MicrosecondsPerDay;

    private readonly Random _random = new(70);
    private readonly List<EntityRecord> _entities = [];
    private readonly Dictionary<RegionId, int> _drops = [];
    private readonly DateTimeOffset _now = DateTimeOffset.UtcNow;

    public static GameDefinition Game { get; } = GameDefinition.Of<Survival>();

    public static Planet Planet { get; } = new(20261123, 8000);

    /// <summary>In the cube of 64 m with the most entities, among those where crawlers appear.</summary>
    public WorldPosition BusiestPlace => _entities.Select(entity => entity.Body.Place)
        .Where(place => place.DistanceMetres(Beside(0, 0)) > Crawlers.SafeMetres + 50)
        .GroupBy(place => (Cell(place.X), Cell(place.Y), Cell(place.Z))).MaxBy(cell => cell.Count())!.First();

    /// <summary>The owners of the bases that players in the safe zone can wake. Servers poll their friend lists.</summary>
    public IEnumerable<PlayerId> Neighbours => _entities
        .Where(entity => entity.Structure is not null && entity.Centre.DistanceMetres(Beside(0, 0)) < Crawlers.SafeMetres + 60)
        .Select(entity => entity.Owner).Distinct();

    private int Accounts => PerYear(100_000);

    private BodyId NextId => new((ulong)_entities.Count + 1);

    /// <summary>Local meshes hash the passwords of bots cheaply, so that the hash does not hide the rest of a login.</summary>
    public static string NameOf(int player) => $"bot-aged-{player}";

    /// <summary>The accounts that exist already become regulars too. Only they can log in.</summary>
    public async Task WriteAsync(NpgsqlDataSource database)
    {
        var field = new VoxelField(Planet);
        for (var i = 0; i < PerYear(2000); i++)
            AddBase(field);

        // The game had no lifetimes in the first tenth of its time. Nothing has removed what expired since.
        var deaths = PerYear(20_000);
        for (var i = 0; i < deaths; i++)
            AddDeath(i < deaths / 10 ? null : _now.AddDays((deaths / 10 - i) * days / deaths));

        await WriteEntitiesAsync(database);
        await WritePlayersAsync(database);

        // A real database does this over the year. Here it would fall into the measurement.
        foreach (var sql in (string[])["VACUUM ANALYZE", "CHECKPOINT"])
        {
            await using var command = database.CreateCommand(sql);
            command.CommandTimeout = 600;
            await command.ExecuteNonQueryAsync();
        }
    }

    private static long Cell(long units) => (long)Math.Floor(units / (64.0 * WorldPosition.UnitsPerMetre));

    private static WorldPosition Beside(double x, double z) => Planet.Surface(WorldPosition.FromMetres(x, Planet.RadiusMetres, z));

    private int PerYear(int count) => (int)Math.Round(count * days / 365);

    private (double X, double Z, PlayerId Player) NextSite()
    {
        var (metres, angle) = (Crawlers.SafeMetres - 1000 * Math.Log(1 - _random.NextDouble()), _random.NextDouble() * Math.Tau);
        return (metres * Math.Cos(angle), metres * Math.Sin(angle), new PlayerId((ulong)_random.Next(Regulars, Accounts) + 1));
    }

    private void AddBase(VoxelField field)
    {
        var (x, z, owner) = NextSite();
        foreach (var (i, name) in ((string[])["habitat", "storage", "storage", "power pole", "generator", "smelter"]).Index())
        {
            var kind = Game.Content.Structures.Single(kind => kind.Name == name);
            var body = BuildRules.Standing(kind, NextId, Beside(x + i % 3 * 5, z + i / 3 * 5), yaw: 0);
            var recipe = (ushort)(kind.Machine?.Recipes.FirstOrDefault()?.Number ?? 0);
            var time = _now.AddDays(-days).ToUnixTimeSeconds() * Base.TicksPerSecond;
            var state = kind.Machine is null ? new Structure(owner) : new(owner, new MachineState(recipe, 0, default), time, time);
            if (BuildRules.Check(field, body) == ActionRefusal.None)
                _entities.Add(EntityRecord.Built(kind, body, state));
        }
    }

    private void AddDeath(DateTimeOffset? time)
    {
        var (x, z, victim) = NextSite();
        var expiry = time is null ? Expiry.Never : Expiry.After(Game.LootLifetime, time.Value);
        foreach (var (i, item) in ((string[])["soil", "stone", "brick", "bandage", "chitin"]).Index())
        {
            var drop = EntityRecord.AtRest(NextId, Game.Content.ItemNamed(item).Id, 8, Beside(x + i * 0.6, z), Game.Content);
            var region = RegionId.At(drop.Body.Place, 0);
            if (_drops.GetValueOrDefault(region) >= DropShares.LootMax(expiry))
                continue;

            _drops[region] = _drops.GetValueOrDefault(region) + 1;
            var body = drop.Body with { Y = drop.Body.Y + drop.Body.Shape.HalfY, IsAsleep = true };
            _entities.Add((drop with { Body = body, DroppedBy = victim }).ExpiringAt(expiry));
        }
    }

    private async Task WriteEntitiesAsync(NpgsqlDataSource database)
    {
        await using var connection = await database.OpenConnectionAsync();
        await using var rows =
            await connection.BeginBinaryImportAsync("COPY region_lumps (region, lump, state, dropped_by) FROM STDIN (FORMAT BINARY)");
        foreach (var row in _entities.Select(GameRig.Row))
        {
            object? owner = row.DroppedBy.IsNone ? null : (long)row.DroppedBy.Value;
            await rows.WriteRowAsync(default, (long)row.Cell.Packed, (long)row.Id, row.State, owner);
        }

        await rows.CompleteAsync();
    }

    private async Task WritePlayersAsync(NpgsqlDataSource database)
    {
        var (home, today) = (Beside(20, 20), MailSql.NumberAt(_now.UtcDateTime));
        await using var command = database.CreateCommand(
            $"""
            INSERT INTO accounts (player, name, name_key, password)
            SELECT n, 'aged-' || n, 'aged-' || n, (SELECT min(password) FROM accounts) FROM generate_series(1, {Accounts}) AS n;

            INSERT INTO players (player, epoch, session, x, y, z, region, inventory, mail_number, updated_at)
            SELECT player, 1, 0, {home.X}, {home.Y}, {home.Z}, {(long)RegionId.At(home, 0).Packed}, @nothing, {today}, now() FROM accounts;

            INSERT INTO player_mail (player, number, mail_key, items, sent_at)
            SELECT player, {today} - day * {MicrosecondsPerDay}, 'daily-' || day, @grant, now() - day * INTERVAL '1 day'
            FROM accounts, generate_series(1, CASE WHEN player BETWEEN {Regulars + 1} AND {Accounts} THEN 10 ELSE {(int)days} END) AS day
            """);
        command.CommandTimeout = 600;
        command.Parameters.AddWithValue("nothing", new byte[Inventory.ItemCount * sizeof(uint)]);
        command.Parameters.AddWithValue("grant", Grant());
        await command.ExecuteNonQueryAsync();
    }

    private static byte[] Grant()
    {
        var (items, bytes) = (new Stock { [Game.Content.ItemNamed("bandage").Id] = 1 }, new byte[1024]);
        var writer = new WireWriter(bytes);
        items.Write(ref writer);
        return bytes[..writer.Length];
    }
}
