using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Structures;

/// <summary>Finds the stored bodies that meet all of its conditions. Without an owner or a place, it scans the table.</summary>
internal sealed record BodySearch
{
    /// <summary>A body that is about to change its region is stored in the nearest cell of the old one.</summary>
    private const double StrayMetres = RegionId.BorderZoneMetres;

    /// <summary>0 for those that have none.</summary>
    public long? Owner { get; init; }

    /// <summary>Null for structures and item drops.</summary>
    public BodyKind? Kind { get; init; }

    /// <summary>The number of an entity type or a structure, depending on <see cref="Kind"/>.</summary>
    public int? Type { get; init; }

    /// <summary>Finds a body of any kind.</summary>
    public long? Id { get; init; }

    /// <summary>Whether the results have their <see cref="StoredBody.State"/>.</summary>
    public bool KeepsState { get; init; }

    public (PlayerPlace Centre, double RadiusMetres)? Near { get; init; }

    public RegionId? Region { get; init; }

    /// <summary>For so long it has not been saved.</summary>
    public TimeSpan? Unchanged { get; init; }

    /// <summary>It has an owner, and for so long neither that player nor one of its friends has played.</summary>
    public TimeSpan? Abandoned { get; init; }

    public async Task<List<StoredBody>> RunAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        var changedBefore = Unchanged is { } age ? await Ages.CutoffAsync(database, age, cancellation) : default;
        var bodies = new List<StoredBody>();
        await ReadAsync(database, Add, cancellation);
        if (Abandoned is not { } absence)
            return bodies;

        var absent = await Ages.AbsentAmongAsync(database, bodies.Select(body => body.Owner), absence, cancellation);
        return bodies.FindAll(body => absent.Contains(body.Owner));

        void Add(NpgsqlDataReader row)
        {
            if (StoredBody.Read(row.GetInt64(1), (byte[])row[2], row.GetInt64(3)) is { } body && Matches(body) &&
                (Unchanged is null || row.GetDateTime(4) < changedBefore))
                bodies.Add(body with { Cell = row.GetInt64(0), State = KeepsState ? (byte[])row[2] : null });
        }
    }

    /// <summary>The cells, of all levels, that can hold the rows of a region or sphere; null if the search has neither.</summary>
    private IEnumerable<RegionId>? Cells()
    {
        if (Near is var (centre, radius))
        {
            var place = WorldPosition.FromMetres(centre.X, centre.Y, centre.Z);
            return CellsAround(place, radius).Where(cell => cell.DistanceMetres(place) <= radius + StrayMetres);
        }

        return Region is { } region ? CellsAround(region.Centre, region.EdgeMetres / 2) : null;
    }

    private static IEnumerable<RegionId> CellsAround(WorldPosition centre, double metres)
    {
        var reach = (long)((metres + StrayMetres) * WorldPosition.UnitsPerMetre);
        return
            from level in Enumerable.Range(0, RegionId.LevelMax + 1)
            let low = RegionId.At(centre.Offset(-reach, -reach, -reach), level)
            let high = RegionId.At(centre.Offset(reach, reach, reach), level)
            from x in Enumerable.Range(low.X, high.X - low.X + 1)
            from y in Enumerable.Range(low.Y, high.Y - low.Y + 1)
            from z in Enumerable.Range(low.Z, high.Z - low.Z + 1)
            select new RegionId(level, x, y, z);
    }

    private async Task ReadAsync(NpgsqlDataSource database, Action<NpgsqlDataReader> read, CancellationToken cancellation)
    {
        if (Owner is { } owner and not 0)
        {
            await QueryAsync(CheckpointsSql.BodiesOfOwner, [owner, CheckpointsSql.BuilderKey(owner)]);
        }
        else if (Cells() is { } cells)
        {
            foreach (var cell in cells)
                await QueryAsync(CheckpointsSql.BodiesInCell, [(long)cell.Packed]);
        }
        else
        {
            await (CheckpointsSql.Bodies with { Columns = CheckpointsSql.FoundColumns }).ReadAsync(database, read, cancellation);
        }

        async Task QueryAsync(string sql, object[] values)
        {
            await using var command = database.Command(sql, values);
            await using var row = await command.ExecuteReaderAsync(cancellation);
            while (await row.ReadAsync(cancellation))
                read(row);
        }
    }

    private bool Matches(StoredBody body) =>
        (Kind is null ? body.Kind != BodyKind.Entities || Id is not null : body.Kind == Kind) &&
        (Id is null || body.Id == Id) && (Type is null || body.Type == Type) && (Owner is null || body.Owner == Owner) &&
        (Near is not var (centre, radius) || body.Place.DistanceMetres(centre) <= radius) &&
        Region?.Contains(WorldPosition.FromMetres(body.Place.X, body.Place.Y, body.Place.Z)) != false;
}
