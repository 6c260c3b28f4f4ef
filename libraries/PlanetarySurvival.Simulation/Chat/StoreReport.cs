namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Store a player's report with the lines that it has heard, unless it is stored already; answered with an outcome.</summary>
public sealed record StoreReport(PlayerId Reporter, PlayerReport Report, IReadOnlyList<HeardLine> Lines) : SimulationRequest;

/// <summary>A chat line, and when a server sent it to a listener. Stream and number are its id, or 0 if it has none.</summary>
public readonly record struct HeardLine(long UnixMilliseconds, uint Stream, uint Number, PlayerId Speaker, string Text);
