using System.Collections.Immutable;

namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>What a coordinator remembers of its group between two starts.</summary>
/// <param name="Group">The newest group that it knew.</param>
/// <param name="Life">The log that it may go on with; empty if it has none.</param>
/// <param name="Voters">The seats that voted when it last heard.</param>
internal sealed record Membership(MeshGroup Group, Guid Life, ImmutableArray<int> Voters)
{
    /// <summary>Of a coordinator that starts for the first time, or lost its disk.</summary>
    public static Membership None { get; } = new(MeshGroup.None, Guid.Empty, []);
}
