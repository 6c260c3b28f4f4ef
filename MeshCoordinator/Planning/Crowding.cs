using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// What remains when a place is so crowded that moving its neighbours away was not enough: nobody else is let in there. Whoever plays there already, or
/// walks in, is not asked.
/// </summary>
internal static class Crowding
{
    /// <summary>
    /// Whether newcomers to a region have to wait: its server has as many players as it wants, or can do no more and has no other region to give away.
    /// </summary>
    public static bool IsFull(MeshState state, MeshReports reports, RegionRecord region)
    {
        if (state.Find(region.Owner.Incarnation) is not { } server || reports.Of(server.Incarnation) is not { } report)
            return false;

        return (server.PlayersMax > 0 && report.Load.Players >= server.PlayersMax) ||
            (reports.StrainOf(server.Incarnation) >= 1 && report.Held is [{ Players: > 0 }]);
    }
}
