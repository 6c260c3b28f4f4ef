namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>What is done to processes of the mesh while people play, and what is hoped for.</summary>
/// <param name="Name">Such as kill-server.</param>
/// <param name="Target">Who is hit.</param>
/// <param name="Signal">KILL; TERM, which asks it to end in order; or STOP for ten seconds, the database for a minute.</param>
/// <param name="MedianGoal">Milliseconds until others act, half of the rounds. After the database hung: until it has everybody again.</param>
/// <param name="WorstGoal">Milliseconds until others act, every round.</param>
/// <param name="PauseGoal">Milliseconds for which a player may stand still.</param>
internal sealed record Trial(string Name, Target Target, string Signal, int MedianGoal, int WorstGoal, int PauseGoal)
{
    private static readonly Trial[] _hits =
    [
        new("kill-server", Target.Owner, "KILL", 1000, 1000, 3000),
        new("stop-server", Target.Owner, "STOP", 6000, 6000, 8000),
        new("drain-server", Target.Owner, "TERM", 10_000, 30_000, 250),
        new("kill-leader", Target.Leader, "KILL", 350, 700, 250),
        new("stop-leader", Target.Leader, "STOP", 400, 1200, 250),
        new("kill-database", Target.Database, "KILL", 10_000, 30_000, 250),
        new("kill-cache", Target.Cache, "KILL", 10_000, 30_000, 250),
        new("hang-database", Target.DatabaseForAMinute, "STOP", 10_000, 30_000, 250),
        new("kill-all", Target.Everything, "KILL", 20_000, 30_000, 40_000),
    ];

    private static readonly Trial _calm = new("calm", Target.Nobody, "", 0, 0, 250);

    /// <summary>The trials of a name: one, or every kind of hit for <c>all</c>; none if there is no such name.</summary>
    public static IReadOnlyList<Trial> Named(string name) => name == "all" ? _hits : [.. _hits.Append(_calm).Where(trial => trial.Name == name)];
}
