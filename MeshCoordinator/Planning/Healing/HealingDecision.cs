namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>Something that <see cref="Healer"/> has decided, for the log and the metrics.</summary>
/// <param name="Action">What.</param>
/// <param name="Subject">Such as "server game-server-1" or "region 0:1,4,0".</param>
/// <param name="Evidence">Why, as a sentence.</param>
/// <param name="Pause">Until the next try, if there is one.</param>
internal sealed record HealingDecision(HealingAction Action, string Subject, string Evidence, TimeSpan Pause = default);

internal enum HealingAction
{
    Excluded,
    Readmitted,
    TrialBegun,
    TrialPassed,
    TrialFailed,
    TrialInconclusive,
    CostSuspected,
    CostConfirmed,
}
