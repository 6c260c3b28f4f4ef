using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client;

/// <summary>How a <see cref="GameClient.Report"/> ended.</summary>
/// <param name="Player">The reported player.</param>
/// <param name="Outcome">Whether the report was stored, or why not.</param>
public readonly record struct ReportResult(PlayerId Player, ReportOutcome Outcome);
