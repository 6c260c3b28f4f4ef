using System.Runtime.Intrinsics;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>What a server's build knows of games (rule G7). The default is that of release 1.2 and before, which report nothing.</summary>
/// <param name="Level">Of the game API.</param>
/// <param name="Components">A bit for each component that a type of its game has.</param>
internal readonly record struct GameSupport(uint Level, Vector256<byte> Components)
{
    /// <summary>A server that has crashed is restarted with the build that it had, so it counts for this long.</summary>
    private static readonly TimeSpan DeadCountsFor = TimeSpan.FromMinutes(1);

    /// <summary>The lowest level, and the components of any server. Null while a live server has not been heard.</summary>
    public static GameSupport? OfAll(MeshState state, MeshReports reports, TimeSpan now)
    {
        var all = new GameSupport(uint.MaxValue, default);
        foreach (var (_, server) in state.Servers)
        {
            var report = reports.Of(server.Incarnation);
            if (report is null && server.IsLive)
                return null;
            if (report is not null && (server.IsLive || now - report.At < DeadCountsFor))
                all = new GameSupport(Math.Min(all.Level, report.GameSupport.Level), all.Components | report.GameSupport.Components);
        }

        return all;
    }
}
