using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>The simulator's database and the shipped statements on PostgreSQL get the same seeded operations, and must agree.</summary>
public sealed class DatabaseModelTests
{
    private const int Operations = 400;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task The_simulated_database_answers_as_PostgreSQL_does(int seed)
    {
        await using var source = NpgsqlDataSource.Create(await SharedPostgres.CreateDatabaseAsync());
        foreach (var program in new[] { typeof(FenceStore).Assembly, typeof(PlayerTable).Assembly })
            await new MigrationRun(source, program.GetName().Name!, Migration.ReadAll(program)).ApplyAsync(default);
        await source.ChangeRowsAsync("CREATE TABLE bans (player INT8 PRIMARY KEY, until TIMESTAMPTZ)", [], default);
        var pair = new Pair(source, new Timeline(seed, trace: null));
        await pair.AddPlayersAsync();

        var answers = new List<string>();
        for (var i = 0; i < Operations; i++)
        {
            var (real, simulated) = await pair.StepAsync(restores: i % 100 == 10);
            Assert.True(real == simulated, $"Seed {seed}, operation {i}:\nPostgreSQL: {real}\nsimulator:  {simulated}");
            answers.Add(real);
        }

        string[] expected = ["Committed", "Fenced", "Held", "DatabaseBehind", "Claimed", "Elsewhere", "Replaced", "Granted", "Refused"];
        Assert.All(expected, outcome => Assert.Contains(answers, answer => answer.Contains(outcome, StringComparison.Ordinal)));
    }

    /// <summary>Draws operations near the newest epoch of a space, so that about half of them meet a fence.</summary>
    private sealed class Pair(NpgsqlDataSource source, Timeline time)
    {
        private const int Players = 3;

        private readonly Database _model = new(time, new Observer(time, _ => { }), Rule.None);
        private readonly Guid[] _servers = [time.Id(), time.Id()];
        private readonly List<LogPosition> _positions = [];
        private readonly Dictionary<RegionId, (RegionId Region, Fence Claim)> _newest = [];
        private ulong _floor;
        private ulong _number;

        public async Task AddPlayersAsync()
        {
            for (var id = 1ul; id <= Players; id++)
            {
                var player = new PlayerId(id);
                var (cell, place) = Somewhere(Spaces[0]);
                _model.Add(player, new Database.PlayerRow(1, 0, cell, place, default));
                await source.ChangeRowsAsync(PlayersSql.Insert, [(long)id, 0L, Array.Empty<byte>(), Guid.Empty], default);
                await using var batch = source.CreateBatch();
                batch.BatchCommands.Add(PlayerTable.Update(new(player, 1, 0, cell, place, default, default, Online: false), default));
                await batch.ExecuteNonQueryAsync();
            }
        }

        /// <summary>The later ones are first used after a restore, when only its floor can refuse them.</summary>
        private RegionId[] Spaces => [.. Enumerable.Range(0, 2 + (int)(_floor >> MeshLimits.GenerationShift) / 16).Select(At)];

        public async Task<(string Real, string Simulated)> StepAsync(bool restores)
        {
            if (restores)
                return await RestoreAsync();

            var (region, (epoch, server)) = AnyClaim();
            var table = new PlayerTable(source, "a server", server);
            switch (time.Pick(8))
            {
                case 0:
                    RegionRecord[] raised =
                        [new() { Id = region, Epoch = epoch, Owner = new Holder("a server", new IncarnationId(server)) }];
                    var mesh = new MeshGroup(_servers[time.Pick(2)], (ulong)time.Pick(3));
                    return Both(
                        await new FenceStore(source).RaiseAsync(mesh, raised, default), _model.Raise(mesh, raised), rows => $"{rows?[region]}");
                case 1:
                    var answers = await new FenceTable(source, server).AskAsync([(region, epoch)], default);
                    return Both(answers[0], _model.Prolong(region, epoch, server), answer => $"{answer}");
                case 2:
                    var load = new LoadRegion(region, epoch);
                    return Both(await table.LoadAsync(load, default), _model.Load(load, server), Describe);
                case 3:
                    var login = new LoadPlayer(1, AnyPlayer(), AnySession(), default, new Dictionary<RegionId, ulong> { [region] = epoch })
                    {
                        Bases = SomePositions(),
                    };
                    return Both(await table.ClaimAsync(login, default), _model.Claim(login, server), Describe);
                case 4:
                    var probe = new ProbeDatabase(SomePositions());
                    return Both(await table.ProbeAsync(probe, default), _model.Probe(probe), probed => string.Join(' ', probed.Missing!));
                default:
                    var save = AnySave(region, epoch);
                    return Both(await table.SaveAsync(save, default), _model.Save(save, "a server", server), Describe);
            }
        }

        private static RegionId At(int index) => new(0, index, 4, 0);

        private static (string, string) Both<T>(T real, T simulated, Func<T, string> describe) => (describe(real), describe(simulated));

        private static string Describe(SaveResult saved) =>
            $"{saved.Outcome}, stale [{string.Join(' ', saved.Stale)}], missing [{string.Join(' ', saved.Missing)}]";

        private static string Describe(PlayerLoad load) => $"{load.Outcome} {load.Epoch} {load.Region} {load.Place} {load.Progress}";

        private static string Describe(RegionLoad load) => $"{load.Outcome}, new {load.IsNew}, " + JsonSerializer.Serialize(new
        {
            Entities = load.Entities.OrderBy(row => (row.Id, row.Cell)).Select(row => $"{row.Id} {row.Cell} {row.State![0]}"),
            Notes = load.Notes.OrderBy(row => row.Key).Select(row => $"{row.Key} {row.Value.Epoch} {row.Value.Number} {row.Value.Use}"),
        });

        private async Task<(string, string)> RestoreAsync()
        {
            await using var raise = source.CreateCommand(Fences.Raise(known: 0));
            await raise.ExecuteNonQueryAsync();
            var generation = (await source.ReadRowsAsync(Fences.GenerationSql, [], row => row.GetInt64(0), default))[0];
            _model.FenceAll((ulong)generation);
            _floor = (ulong)generation << MeshLimits.GenerationShift;
            return ("", "");
        }

        // A coordinator gives an epoch of a space to one region and one server, and former owners go on asking.
        private (RegionId Region, Fence Claim) AnyClaim()
        {
            var space = Spaces[time.Pick(Spaces.Length)];
            var isKnown = _newest.TryGetValue(space, out var newest);
            var region = time.Chance(0.7) ? space : space.Child(time.Pick(2));
            var server = _servers[time.Pick(_servers.Length)];
            if (time.Chance(0.2) || (!isKnown && time.Chance(0.5)))
                return (region, new Fence(isKnown && newest.Claim.Epoch > 1 ? newest.Claim.Epoch - 1 : 1, server));
            if (!isKnown || time.Chance(0.15))
                _newest[space] = (region, new Fence(Math.Max(newest.Claim.Epoch, _floor) + 2, server));
            return _newest[space];
        }

        private SaveRegion AnySave(RegionId region, ulong epoch)
        {
            var (cell, place) = Somewhere(region);
            var progress = new Progress((uint)++_number, 0);
            var player =
                new PlayerSave(AnyPlayer(), _number / 20 + (ulong)time.Pick(3), AnySession(), cell, place, default, progress, true);
            var save = new SaveRegion(region, epoch, _number, [player])
            {
                Journal = time.Chance(0.5) ? JournalUse.Needed : JournalUse.None,
                Entities = time.Chance(0.5)
                    ? [new EntitySave((ulong)time.Between(1, 4), time.Chance(0.8) ? [(byte)_number] : null, cell)]
                    : [],
                Needs = SomePositions(),
                Bases = time.Chance(0.4) ? SomePositions() : [],
            };
            _positions.Add(save.Position);
            return save;
        }

        private LogPosition[] SomePositions() => [.. _positions.TakeLast(4).Where(_ => time.Chance(0.15))];

        private PlayerId AnyPlayer() => new((ulong)time.Between(1, Players + 1));

        private ulong AnySession() => _number / 20 + (ulong)time.Pick(3);

        private static (RegionId Cell, WorldPosition Place) Somewhere(RegionId region) =>
            (RegionId.At(region.Centre, RegionId.LevelMax), region.Centre);
    }
}
