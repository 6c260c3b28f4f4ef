using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>A game that a test declares in place.</summary>
internal sealed class InlineGame(Action<GameBuilder> define) : IGame
{
    public void Define(GameBuilder game) => define(game);
}
