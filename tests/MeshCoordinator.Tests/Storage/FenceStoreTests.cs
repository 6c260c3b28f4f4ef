using Npgsql;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Storage;

/// <summary>Fences of regions that share space, on a real PostgreSQL.</summary>
public sealed class FenceStoreTests
{
    [Fact]
    public async Task A_fence_is_raised_above_all_that_shares_its_space_and_closes_it()
    {
        await using var source = NpgsqlDataSource.Create(await SharedPostgres.CreateDatabaseAsync());
        await new MigrationRun(source, "MeshCoordinator", Migration.ReadAll(typeof(FenceStore).Assembly)).ApplyAsync(default);
        var store = new FenceStore(source);
        var mesh = new MeshGroup(Guid.NewGuid(), Generation: 0);
        var whole = Given.OwnedRegion().Regions[Given.Region];
        var part = whole with { Id = Given.Region.Child(3), Epoch = 2 };
        var late = whole with { Epoch = 2, Owner = Given.Holder(1) };

        var first = (await store.RaiseAsync(mesh, [whole], default))![whole.Id];
        var second = (await store.RaiseAsync(mesh, [part], default))![part.Id];
        var refused = (await store.RaiseAsync(mesh, [late], default))![whole.Id];
        var united = (await store.RaiseAsync(mesh, [whole with { Epoch = 3 }], default))![whole.Id];

        var (owner, nobody) = (whole.Owner.Incarnation, default(IncarnationId));
        Assert.Equal(new FenceRow(new FormerOwner(1, owner), null), first);
        Assert.Equal(new FenceRow(new FormerOwner(2, owner), new FormerOwner(1, owner)), second);
        Assert.Equal(new FormerOwner(2, owner), refused.Holder);
        Assert.Equal(new FenceRow(new FormerOwner(3, owner), new FormerOwner(2, owner)), united);
        await using var closed = source.CreateCommand($"SELECT incarnation FROM region_fences WHERE region = {(long)part.Id.Packed}");
        Assert.Equal(nobody.Value, await closed.ExecuteScalarAsync());
    }
}
