namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>The one place outside of the coordinators that remembers how often a log was begun, and by which mesh.</summary>
internal interface IGenerations
{
    /// <summary>Null if nobody can say now.</summary>
    Task<ActiveMesh?> ReadAsync(CancellationToken cancellation);

    /// <summary>Begins a generation. False if another coordinator was quicker, or it cannot be done now.</summary>
    Task<bool> TryBeginAsync(MeshGroup group, CancellationToken cancellation);
}
