using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>All that one round of the planner has decided. It has no effect until <see cref="MeshReports.Adopt"/> and a proposal.</summary>
/// <param name="Changes">For the Raft log, in order.</param>
/// <param name="Replicas">The replica changes that are under way after this round, with those that it begins.</param>
internal sealed record PlannedRound(IReadOnlyList<PlannedChange> Changes, ReplicaChanges Replicas)
{
    public IEnumerable<MeshCommand> Commands => Changes.Select(change => change.Command);
}
