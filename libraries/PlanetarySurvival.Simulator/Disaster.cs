namespace PlanetarySurvival.Simulator;

/// <summary>A storm of one kind, with stricter expectations than a swarm has.</summary>
internal enum Disaster
{
    MachineLost,
    ZoneLost,
    StandbyBehind,
    ServerWithoutDatabase,
    LeaderWithoutDatabase,
    RestoreAfterSplit,
    CloudRegionLost,
    BusyBorders,
    ReplacedMeshReturns,
}

internal static class Disasters
{
    /// <summary>Null, or what went wrong.</summary>
    public static string? Run(this Disaster disaster, int seed, Rule without, out WholeMesh mesh, TextWriter? story = null, MeshSimulator? game = null)
    {
        var zones = disaster == Disaster.ZoneLost ? 3 : 0;
        var run = mesh = new WholeMesh(seed, without, story, servers: zones > 0 ? 6 : disaster == Disaster.MachineLost ? 3 + seed % 2 : 3, zones, game: game);
        var seconds = disaster is Disaster.ServerWithoutDatabase or Disaster.LeaderWithoutDatabase ? 11 : 8;
        return mesh.Run(seconds * Timeline.Second, storm =>
        {
            Action begin = disaster switch
            {
                Disaster.MachineLost or Disaster.ZoneLost => () => storm.LoseDuringRoutineMoves(zones),
                Disaster.StandbyBehind => storm.FailOverToLaggingStandby,
                Disaster.ServerWithoutDatabase => () => storm.CutOneFromDatabase(isLeader: false),
                Disaster.LeaderWithoutDatabase => () => storm.CutOneFromDatabase(isLeader: true),
                Disaster.RestoreAfterSplit => storm.RestoreAfterSplit,
                Disaster.CloudRegionLost => () => run.Time.After(run.Time.Between(0, 4 * Timeline.Second), storm.LoseCloudRegion),
                Disaster.ReplacedMeshReturns => () => run.Time.After(run.Time.Between(0, 4 * Timeline.Second), () => run.TakeOver(
                    returnsAfter: run.Time.Between(0, 3 * Timeline.Second),
                    cutOffFor: seed % 2 * run.Time.Between(0, 4 * Timeline.Second))),
                _ => () => storm.Mix(2 * Timeline.Second, storm.SlowDatabase, storm.LoseDatabase),
            };
            begin();
        });
    }
}
