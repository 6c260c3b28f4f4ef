namespace PlanetarySurvival.Client;

/// <summary>
/// An HTTP handler that knows when the game is suspended. It throws <see cref="TimeoutException"/> after
/// <see cref="GatewayClient.RequestMax"/> of the time in which the game runs.
/// </summary>
internal interface ISelfTimedHandler;
