using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Ops.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Structures;

/// <summary>Finds the stored bodies that meet all of its conditions.</summary>
internal sealed record BodySearch
{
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
        var changedBefore = Unchanged is { } age ? await CutoffAsync(age) : default;
        var bodies = new List<StoredBody>();
        var scan = CheckpointsSql.Bodies with { Columns = $"state, coalesce(dropped_by, 0){(Unchanged is null ? "" : ", saved_at")}" };
        await scan.ReadAsync(database, Add, cancellation);
        if (Abandoned is not { } absence)
            return bodies;

        HashSet<long> spared = [0];
        var since = await CutoffAsync(absence);
        foreach (var owners in bodies.Select(body => body.Owner).Distinct().Chunk(1000))
            spared.UnionWith(await database.ReadRowsAsync(PlayersSql.ActiveAmong, [owners, since], row => row.GetInt64(0), cancellation));
        return bodies.FindAll(body => !spared.Contains(body.Owner));

        async Task<DateTime> CutoffAsync(TimeSpan time) =>
            (await Retention.CutoffAsync(database, time, cancellation))?.UtcDateTime ?? DateTime.UnixEpoch;

        void Add(NpgsqlDataReader row)
        {
            if (StoredBody.Read(row.GetInt64(1), (byte[])row[2], row.GetInt64(3)) is { } body && Matches(body) &&
                (Unchanged is null || row.GetDateTime(4) < changedBefore))
                bodies.Add(KeepsState ? body with { State = (byte[])row[2] } : body);
        }
    }

    private bool Matches(StoredBody body) =>
        (Kind is null ? body.Kind != BodyKind.Entities || Id is not null : body.Kind == Kind) &&
        (Id is null || body.Id == Id) && (Type is null || body.Type == Type) && (Owner is null || body.Owner == Owner) &&
        (Near is not var (centre, radius) || body.Place.DistanceMetres(centre) <= radius) &&
        Region?.Contains(WorldPosition.FromMetres(body.Place.X, body.Place.Y, body.Place.Z)) != false;
}
