namespace PlanetarySurvival.Contracts.Mesh;

// How the leader and the game servers count the two times on (rule F5).
internal sealed partial class WorldTime
{
    /// <summary>The longest gap that the world's time crosses without an operator.</summary>
    public static readonly TimeSpan GapMax = TimeSpan.FromDays(1);

    /// <summary>A process that has not counted for longer was suspended or paused.</summary>
    private static readonly TimeSpan StepMax = TimeSpan.FromSeconds(10);

    /// <summary>The part of a gap, in which the mesh did not run, that the world's time follows.</summary>
    public static TimeSpan Followed(TimeSpan gap) => gap > TimeSpan.Zero && gap <= GapMax ? gap : TimeSpan.Zero;

    /// <summary>The part of the time between two steps of a process that counts as running time.</summary>
    public static TimeSpan Proven(TimeSpan step) => step <= StepMax ? step : TimeSpan.Zero;
}
