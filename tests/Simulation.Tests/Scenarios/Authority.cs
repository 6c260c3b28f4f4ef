using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

internal static class Authority
{
    /// <summary>The players that a server may move at this moment.</summary>
    public static IEnumerable<PlayerId> Authorities(this Simulation server) =>
        from player in server.Players.All where player is { Region.IsAuthoritative: true, IsFrozen: false } select player.Id;
}
