namespace PlanetarySurvival.Game;

/// <summary>A game: its content, entity types and rules. The same class is compiled into server and client.</summary>
public interface IGame
{
    /// <summary>The name that a world records when the game is activated, at most 64 bytes of UTF-8. By default it is the class's.</summary>
    string Name => GetType().Name;

    /// <summary>Declares the game. It is called once, at start.</summary>
    void Define(GameBuilder game);
}
