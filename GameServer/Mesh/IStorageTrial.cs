namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>The database's part in a trial of the <see cref="Probation"/>.</summary>
internal interface IStorageTrial
{
    /// <summary>Runs a transaction that changes nothing. Returns why it failed, or null.</summary>
    Task<string?> RunAsync(CancellationToken cancellation);
}
