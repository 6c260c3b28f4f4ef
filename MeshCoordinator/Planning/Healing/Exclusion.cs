namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>A server, or every server of a build, gets no regions for a while, and then only few until it has proven itself.</summary>
/// <param name="Reason">Why.</param>
/// <param name="Evidence">The same as a sentence for operators.</param>
/// <param name="Strikes">How often in a row it was excluded.</param>
/// <param name="Until">When its probation begins.</param>
internal sealed record Exclusion(ExclusionReason Reason, string Evidence, int Strikes, TimeSpan Until);

/// <summary>The values are those of mesh.proto.</summary>
internal enum ExclusionReason
{
    /// <summary>Its ticks have ended on state that other servers run.</summary>
    Crashes = 1,

    /// <summary>The ticks of its build have ended on state that another build runs.</summary>
    BadBuild = 2,

    /// <summary>It keeps stopping and coming back.</summary>
    Flapping = 3,

    /// <summary>It loses ticks, and other servers do not.</summary>
    Slow = 4,

    /// <summary>It is emptied to try an isolated region or player.</summary>
    Trial = 5,
}
