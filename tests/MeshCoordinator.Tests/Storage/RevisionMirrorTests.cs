using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Storage;

/// <summary>The committed maps in the database, on a real PostgreSQL.</summary>
public sealed class RevisionMirrorTests
{
    [Fact]
    public async Task Of_a_large_map_only_the_newest_revisions_are_kept()
    {
        await using var source = NpgsqlDataSource.Create(await SharedPostgres.CreateDatabaseAsync());
        await using (var create = source.CreateCommand("CREATE TABLE mesh_revisions (revision INT8 PRIMARY KEY, term INT8 NOT NULL, map JSONB NOT NULL)"))
            await create.ExecuteNonQueryAsync();

        // It is told what to write here, and asks no log.
        using var mirror = new RevisionMirror(log: null!, source, NullLogger<RevisionMirror>.Instance);
        var state = Given.Servers(1);
        for (var i = 0; i < 3; i++)
            await MirrorAsync();
        Assert.Equal(3, await CountAsync());

        const int Kept = 4;
        state = state.Apply(Enumerable.Range(0, RevisionMirror.RegionsMax / Kept).Select(i =>
            new MeshCommand.Activate(new RegionId(0, i / 200, 0, i % 200), Given.Incarnation(0))));
        for (var i = 0; i < Kept; i++)
            await MirrorAsync();
        Assert.Equal(Kept, await CountAsync());

        Task MirrorAsync() => mirror.MirrorAsync(state = state.Apply(new MeshCommand.PauseBalancing(!state.BalancingPaused)), 1, CancellationToken.None);

        async Task<int> CountAsync()
        {
            await using var count = source.CreateCommand("SELECT count(*) FROM mesh_revisions");
            return (int)(long)(await count.ExecuteScalarAsync())!;
        }
    }
}
