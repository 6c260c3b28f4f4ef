using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Ops.Pieces;

/// <summary>Finds the stored pieces that meet all of its conditions. Without a place or region, it scans the table.</summary>
internal sealed record PieceSearch
{
    public long? Builder { get; init; }

    public int? Kind { get; init; }

    public long? Id { get; init; }

    public (PlayerPlace Centre, double RadiusMetres)? Near { get; init; }

    public RegionId? Region { get; init; }

    /// <summary>
    /// For so long neither its builder nor a friend has played. For a clan's piece that must hold for all builders of that clan's pieces.
    /// </summary>
    public TimeSpan? Abandoned { get; init; }

    public static PlayerPlace PlaceOf(WorldPosition place) => new(
        (double)place.X / WorldPosition.UnitsPerMetre, (double)place.Y / WorldPosition.UnitsPerMetre,
        (double)place.Z / WorldPosition.UnitsPerMetre);

    public async Task<FoundPieces> RunAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        var (builders, clans) = Abandoned is { } absence ? await AbandonedAsync(database, absence, cancellation) : default;
        var found = new FoundPieces([], [], Kind);
        var scan = new ChunkScan(database, Add);

        // The margin has the pieces that an order for the outermost ones must spare.
        await (Near is var (centre, radius)
            ? scan.AroundAsync(WorldPosition.FromMetres(centre.X, centre.Y, centre.Z), radius + 2 * ChunkId.EdgeMetres, cancellation)
            : Region is { } region ? scan.AroundAsync(region.Centre, region.EdgeMetres / 2 + ChunkId.EdgeMetres, cancellation)
            : scan.EverywhereAsync(cancellation));
        return found;

        void Add(Piece piece)
        {
            var builder = (long)piece.Builder.Value;
            if ((Kind is null || piece.Kind == Kind) && (Builder is null || builder == Builder) && builders?.Contains(builder) != false)
                (Matches(piece) && clans?.Contains(piece.Clan.Value) != false ? found.Selected : found.Spared).Add(piece);
        }
    }

    // A clan's members are known only to the game, and its bases may be anywhere.
    private static async Task<(HashSet<long>? Builders, HashSet<ulong>? Clans)> AbandonedAsync(
        NpgsqlDataSource database, TimeSpan absence, CancellationToken cancellation)
    {
        var owners = new HashSet<(long Builder, ulong Clan)>();
        await new ChunkScan(database, piece => owners.Add(((long)piece.Builder.Value, piece.Clan.Value))).EverywhereAsync(cancellation);
        var builders = await Ages.AbsentAmongAsync(database, owners.Select(owner => owner.Builder), absence, cancellation);
        var clans = owners.GroupBy(owner => owner.Clan, owner => owner.Builder).Where(clan => clan.All(builders.Contains));
        return (builders, [0, .. clans.Select(clan => clan.Key)]);
    }

    private bool Matches(Piece piece) =>
        (Id is null || (long)piece.Id == Id) && Region?.Contains(piece.Centre) != false &&
        (Near is not var (centre, radius) || PlaceOf(piece.Centre).DistanceMetres(centre) <= radius);
}

/// <summary>The result of a <see cref="PieceSearch"/>.</summary>
/// <param name="Selected">The pieces that meet its conditions.</param>
/// <param name="Spared">Other pieces, among them all that the same builders have in the same and neighbouring chunks.</param>
/// <param name="Kind">The only kind in both lists; null if the search named none.</param>
internal sealed record FoundPieces(List<Piece> Selected, List<Piece> Spared, int? Kind = null);
