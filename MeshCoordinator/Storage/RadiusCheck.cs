using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>Compares the planner's radius with the one that game servers recorded in <c>world_settings</c>. It passes while they have recorded none.</summary>
internal sealed class RadiusCheck(NpgsqlDataSource database, IOptions<PlanetOptions> planet) : IWorldCheck
{
    public async Task<IReadOnlyList<string>> FindConflictsAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var exists = connection.Command(WorldSettingsSql.TableExists);
        if (await exists.ExecuteScalarAsync(cancellation) is null)
            return [];

        await using var radius = connection.Command(WorldSettingsSql.Radius);
        return await radius.ExecuteScalarAsync(cancellation) is int stored && stored != planet.Value.RadiusMetres
            ? [FormattableString.Invariant($"Planet:RadiusMetres is {planet.Value.RadiusMetres}, but the world was created with {stored}.")]
            : [];
    }
}
