using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>
/// Says whether a state of the database is a consistent cut (rule C1). A backup of one that is not goes into a folder of its own, so no
/// command takes it by default, and it never displaces a consistent one.
/// </summary>
internal static class ConsistentCut
{
    /// <summary>The folder below a backup location, and so the prefix of a marked backup's name.</summary>
    public const string Marked = "inconsistent";

    /// <summary>The folder of marked backups. A URL keeps its parameters.</summary>
    public static string MarkedPlaceOf(string place) =>
        place.Contains("://", StringComparison.Ordinal) && place.Split('?', 2) is [var path, var query]
            ? $"{path.TrimEnd('/')}/{Marked}?{query}"
            : $"{place.TrimEnd().TrimEnd('/')}/{Marked}";

    /// <summary>The folder and the name within it of a backup that an operator has named.</summary>
    public static (string Place, string? Name) Locate(string place, string? name) =>
        name?.Split('/', 2) is [Marked, var within] ? (MarkedPlaceOf(place), within) : (place, name);

    /// <summary>The names of a location's marked backups, the oldest first.</summary>
    public static async Task<string[]> ListMarkedAsync(Database? cockroach, string place, CancellationToken cancellation)
    {
        try
        {
            return [.. (await BackupPlace.ListAsync(cockroach, MarkedPlaceOf(place), cancellation)).Select(name => $"{Marked}/{name}")];
        }
        catch (DirectoryNotFoundException)
        {
            // The first marked backup creates the folder.
            return [];
        }
    }

    /// <summary>The regions whose entries others have saved without, as the connection's open transaction sees them.</summary>
    public static async Task<IReadOnlyList<RegionId>> FindLaggingAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        // The backup before an upgrade is of a world that has no such table.
        const string HasTable = "SELECT 1 FROM information_schema.tables WHERE table_schema = 'public' AND table_name = 'checkpoint_gaps'";
        if (await connection.ReadRowsAsync(HasTable, [], _ => true, cancellation) is [])
            return [];

        var gaps = await connection.ReadRowsAsync(CheckpointsSql.ReadGaps, [], Read, cancellation);
        long[] spaces = [.. gaps.SelectMany(gap => SharedSpace.Of(gap.Position.Region)).Distinct().Select(region => (long)region.Packed)];
        var rows = await connection.ReadRowsAsync(CheckpointsSql.ReadPositionsWithForfeits, [spaces], Read, cancellation);
        return [.. gaps.Where(gap => !rows.Exists(row => Closes(row, gap))).Select(gap => gap.Position.Region).Distinct()];
    }

    // A forfeit accepts the state as it is.
    private static bool Closes((LogPosition Position, DateTime? At) row, (LogPosition Position, DateTime? At) gap) =>
        row.Position.Includes(gap.Position) || (row.Position.Region.Overlaps(gap.Position.Region) && row.At >= gap.At);

    private static (LogPosition Position, DateTime? At) Read(NpgsqlDataReader row) => RegionId.TryUnpack((ulong)row.GetInt64(0), out var id)
        ? (new LogPosition(id, (ulong)row.GetInt64(1), (ulong)row.GetInt64(2)), row.GetFieldValue<DateTime?>(3))
        : throw new CommandException(ExitCode.Refused, $"The table checkpoint_gaps has the invalid region {row.GetInt64(0)}.");
}
