namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>The coordinators of one log, from the cold start that began it. A later generation replaces an earlier one for good (rule L7).</summary>
/// <param name="Id">Identifies the mesh. A cold start keeps it as long as any coordinator remembers it (rule L9).</param>
/// <param name="Generation">The top bits of its epochs.</param>
internal readonly record struct MeshGroup(Guid Id, ulong Generation)
{
    /// <summary>Before any cold start that this coordinator knows of.</summary>
    public static MeshGroup None => default;

    public bool IsNone => Id == Guid.Empty;

    /// <summary>Whether this group has taken the place of the other.</summary>
    public bool Replaces(MeshGroup other) => !IsNone && (other.IsNone || Generation > other.Generation);
}
