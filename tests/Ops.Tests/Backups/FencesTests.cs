using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>Rule L7 with the statements of the programs themselves: who acted before a restore does nothing to the database any more.</summary>
public sealed class FencesTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    private static readonly RegionId Known = new(0, 1, 4, 0);
    private static readonly RegionId Part = Known.Child(3);
    private static readonly RegionId Later = new(0, 5, 4, 0);

    [Theory]
    [InlineData("restore")]
    [InlineData("fence")]
    public async Task After_a_restore_servers_and_coordinators_from_before_write_nothing(string command)
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        var old = new IncarnationId(Guid.NewGuid());
        var mesh = new MeshGroup(Guid.NewGuid(), Generation: 2);
        const ulong Epoch = (2UL << MeshLimits.GenerationShift) + 7;
        await BackedUpWorld.ExecuteAsync(database, $"INSERT INTO mesh_generation (id, generation, mesh) VALUES (1, 2, '{mesh.Id}')");
        await using (var before = NpgsqlDataSource.Create(database))
        {
            Assert.Equal(old, (await new FenceStore(before).RaiseAsync(mesh, [Owned(Known, Epoch, old)], default))![Known].Holder.Incarnation);
            Assert.Equal(SaveOutcome.Committed, await SaveAsync(before, Known, Epoch, old));
        }

        await world.OpsAsync("backup", "--database", database, "--to", place);
        var run = command == "fence" ? await world.OpsAsync("fence", "--database", database) : await world.RestoreAsync(database, place);
        Assert.Equal((0, ""), (run.Code, run.Errors));

        await using var after = NpgsqlDataSource.Create(database);
        var fences = new FenceStore(after);
        foreach (var region in (RegionId[])[Known, Part, Later])
        {
            // Whatever came after the backup was below this, too: the log may have been begun anew since.
            foreach (var epoch in (ulong[])[Epoch, Epoch + 1000, (9UL << MeshLimits.GenerationShift) + 1])
            {
                Assert.Equal(SaveOutcome.Fenced, await SaveAsync(after, region, epoch, old));
                Assert.True((await fences.RaiseAsync(mesh, [Owned(region, epoch, old)], default))![region].Holder.Epoch > epoch);
            }
        }

        Assert.Equal([LeaseAnswer.Refused], await new FenceTable(after, old.Value).AskAsync([(Known, Epoch)], default));
        Assert.Equal(0, await BackedUpWorld.ScalarAsync<long>(database, "SELECT max(journal) FROM region_journals"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("_that_is_not_there")]
    public async Task After_a_restore_on_a_new_server_the_mesh_begins_anew_and_writes(string suffix)
    {
        var (lost, place, empty) = (await world.CreateAsync(), world.NewPlace(), await world.CreateEmptyAsync());
        await world.OpsAsync("backup", "--database", lost, "--to", place);
        var database = $"{empty};Database={new NpgsqlConnectionStringBuilder(empty).Database}{suffix}";
        Assert.Equal("", (await world.RestoreAsync(database, place)).Errors);
        await using var after = NpgsqlDataSource.Create(database);
        var generations = new GenerationStore(after, NullLogger<GenerationStore>.Instance);
        var server = new IncarnationId(Guid.NewGuid());

        var generation = (await generations.ReadAsync(default))!.NextGeneration;
        var mesh = new MeshGroup(Guid.NewGuid(), generation);
        var isBegun = await generations.TryBeginAsync(mesh, default);
        var region = Owned(Later, (generation << MeshLimits.GenerationShift) + 1, server);
        var row = (await new FenceStore(after).RaiseAsync(mesh, [region], default))![Later];

        Assert.True(isBegun);
        Assert.Equal(new FenceRow(new FormerOwner(region.Epoch, server), null), row);
        Assert.Equal(SaveOutcome.Committed, await SaveAsync(after, Later, region.Epoch, server));
    }

    [Fact]
    public async Task Who_wrote_after_a_restore_writes_nothing_after_another_one_of_the_same_backup()
    {
        var (database, place, server) = (await world.CreateAsync(), world.NewPlace(), new IncarnationId(Guid.NewGuid()));
        await world.OpsAsync("backup", "--database", database, "--to", place);
        await world.RestoreAsync(database, place);
        var epoch = (ulong)await BackedUpWorld.ScalarAsync<long>(database, "SELECT max(epoch) + 1 FROM region_fences");
        await using (var between = NpgsqlDataSource.Create(database))
            Assert.Equal(SaveOutcome.Committed, await SaveAsync(between, Known, epoch, server));

        Assert.Equal("", (await world.RestoreAsync(database, place)).Errors);

        await using var after = NpgsqlDataSource.Create(database);
        Assert.Equal(SaveOutcome.Fenced, await SaveAsync(after, Known, epoch, server));
    }

    [Fact]
    public async Task After_a_takeover_only_the_new_mesh_writes()
    {
        await using var database = NpgsqlDataSource.Create(await world.CreateAsync());
        await TakeOverAsync(database);
    }

    internal static async Task TakeOverAsync(NpgsqlDataSource database)
    {
        var (old, server) = (new MeshGroup(Guid.NewGuid(), Generation: 2), new IncarnationId(Guid.NewGuid()));
        var (fences, generations) = (new FenceStore(database), new GenerationStore(database, NullLogger<GenerationStore>.Instance));
        var region = Owned(Known, (old.Generation << MeshLimits.GenerationShift) + 1, server);
        await database.ChangeRowsAsync(FencesSql.LogEverybodyOut, [], default);
        await database.ChangeRowsAsync(PlayersSql.Insert, [77L, 1L, Array.Empty<byte>(), server.Value], default);
        await fences.RaiseAsync(old, [region], default);
        Assert.Equal(SaveOutcome.Committed, await SaveAsync(database, Known, region.Epoch, server));
        var before = await generations.ReadAsync(default);

        var takeover = await new TakeoverStore(database).TakeOverAsync(old.Id, Guid.NewGuid(), "ada", default);

        Assert.NotNull(takeover);
        Assert.Null(await new TakeoverStore(database).TakeOverAsync(old.Id, Guid.NewGuid(), "late", default));
        Assert.Equal((before!.AliveAt!.Value, 1), (takeover.AliveAt, takeover.Players));
        Assert.Contains((Known, "game-server-0"), takeover.Journals);
        Assert.True((await generations.ReadAsync(default))!.Replaces(old));
        Assert.Null(await fences.RaiseAsync(old, [], default));
        Assert.Equal(SaveOutcome.Fenced, await SaveAsync(database, Known, region.Epoch, server));
        Assert.Equal(SaveOutcome.Fenced, await SaveAsync(database, Later, region.Epoch, server));
        Assert.NotNull(await fences.RaiseAsync(takeover.Group, [], default));
    }

    private static RegionRecord Owned(RegionId region, ulong epoch, IncarnationId owner) =>
        new() { Id = region, Epoch = epoch, Owner = new Holder("game-server-0", owner) };

    private static async Task<SaveOutcome> SaveAsync(NpgsqlDataSource database, RegionId region, ulong epoch, IncarnationId server)
    {
        var player = new PlayerSave(new PlayerId(77), 1, 1, region, default, default, default, true);
        var save = new SaveRegion(region, epoch, 1, [player]) { Journal = JournalUse.Needed };
        return (await new PlayerTable(database, "game-server-0", server.Value).SaveAsync(save, default)).Outcome;
    }
}
