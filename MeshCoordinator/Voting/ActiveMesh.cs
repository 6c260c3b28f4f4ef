namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>Which mesh runs the world, as the database records it (rule L9).</summary>
/// <param name="Id">Its <see cref="MeshGroup.Id"/>. Empty in a new world and after a restore, until a mesh claims it.</param>
/// <param name="NextGeneration">The generation that a cold start would begin now: 0 if there was never a mesh.</param>
/// <param name="AliveAt">When its leader last wrote, by the database's clock. Decisions only ask whether it has changed.</param>
internal sealed record ActiveMesh(Guid Id, ulong NextGeneration, DateTime? AliveAt = null)
{
    /// <summary>Whether another mesh has taken the world from this group. A lower generation means that the database went back.</summary>
    public bool Replaces(MeshGroup group) => !group.IsNone && Id != Guid.Empty && Id != group.Id && NextGeneration > group.Generation;
}
