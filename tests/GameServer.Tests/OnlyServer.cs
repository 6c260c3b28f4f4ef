namespace PlanetarySurvival.GameServer.Tests;

/// <summary>Tests that read <c>/metrics</c> run alone: meters are process-wide, so a server would export the values of other tests, too.</summary>
[CollectionDefinition(nameof(OnlyServer), DisableParallelization = true)]
public sealed class OnlyServer;
