using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>The database's part in <see cref="RenewLeases"/>.</summary>
internal interface IFenceReader
{
    /// <summary>One answer for each region; null if the database did not answer in time.</summary>
    Task<IReadOnlyList<LeaseAnswer>?> ReadAsync(RenewLeases request, TimeSpan timeout);
}
