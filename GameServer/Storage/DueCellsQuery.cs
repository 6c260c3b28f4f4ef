using Npgsql;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Makes the statement for each <see cref="DeadlinePage"/>.</summary>
/// <remarks>
/// Until a vacuum, the indexes keep an entry for each deadline that has passed. After a search of all times that has found nothing, the
/// next ones skip those entries. A row that is saved long after it was due is then found up to 30 s late; its region has just been active.
/// </remarks>
internal sealed class DueCellsQuery
{
    private const int RecentSearchesMax = 14;
    private const long MarginMilliseconds = 60_000;

    private DeadlinePage _empty;
    private int _recentSearchesLeft;

    public NpgsqlBatchCommand For(DeadlinePage page) => Commands.ForBatch(
        CheckpointsSql.DueCells, page.DueBy, page.ExpiredBy, page.AfterKey, DeadlinePage.CellsMax, Since(_empty.DueBy),
        Since(_empty.ExpiredBy));

    /// <summary>Takes note of how many cells the statement for a page has returned.</summary>
    public void Found(DeadlinePage page, int cells)
    {
        if (_recentSearchesLeft > 0)
        {
            _recentSearchesLeft--;
        }
        else if (cells == 0 && page.After.IsNone)
        {
            _empty = page;
            _recentSearchesLeft = RecentSearchesMax;
        }
    }

    private long Since(long emptyUntil) => _recentSearchesLeft > 0 ? emptyUntil - MarginMilliseconds : long.MinValue;
}
