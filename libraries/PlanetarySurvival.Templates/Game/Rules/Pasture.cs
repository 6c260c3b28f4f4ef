using PlanetarySurvival.Game;

namespace Rules;

/// <summary>The game. A world stores the name of this class, so rename it before your first real world.</summary>
public sealed class Pasture : IGame
{
    public void Define(GameBuilder game)
    {
        game.Content("items.json");
        game.Stream(1, bytesPerSecond: 2000, metres: 30, nearest: 4); // Voice
        Sheep.Define(game);
    }
}
