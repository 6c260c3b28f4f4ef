using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Storage;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary>An active region.</summary>
/// <param name="Id">The region id, such as 0:12,-3,4.</param>
/// <param name="Epoch">The fencing token. It increases with every change of authority.</param>
/// <param name="Owner">The server that is authoritative for the region, or will be once it opens.</param>
/// <param name="Backup">The server that holds the region's replica; null if there is none.</param>
/// <param name="BackupSynced">Whether the replica is in sync.</param>
/// <param name="Open">Whether the owner may be granted the lease.</param>
/// <param name="Moving">Whether the region is being migrated to its replica.</param>
/// <param name="Players">Players in the region.</param>
/// <param name="Dividing">Whether the region is being split into eight.</param>
/// <param name="Uniting">Whether the region is being merged with its seven siblings.</param>
internal sealed record RegionAnswer(
    string Id, ulong Epoch, string Owner, string? Backup, bool BackupSynced, bool Open, bool Moving, uint Players, bool Dividing, bool Uniting)
{
    public static RegionAnswer Of(RegionRecord region, MeshReports reports) => new(
        region.Id.ToString(), region.Epoch, region.Owner.Server, region.Backup?.Server, region.BackupSynced, region.Open,
        region.Intent == RegionIntent.Move, reports.PlayersIn(region.Id), region.Intent == RegionIntent.Split,
        region.Intent == RegionIntent.Merge);
}

/// <summary>A region and its ownership history.</summary>
/// <param name="Now">The region; null if it is not active.</param>
/// <param name="Owners">The owners, newest first; null if the database is unavailable.</param>
internal sealed record RegionHistoryAnswer(RegionAnswer? Now, IReadOnlyList<PastOwner>? Owners);

/// <summary>A forfeited journal.</summary>
/// <param name="Region">The region that no longer waits for it.</param>
/// <param name="Server">The server that wrote it.</param>
internal sealed record ForfeitAnswer(string Region, string Server);
