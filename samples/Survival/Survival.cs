using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

/// <summary>
/// A small survival game, and the one that the stock server runs. It uses only the public game API: none of its rules knows of servers, regions, crashes or
/// the database.
/// </summary>
public sealed class Survival : IGame
{
    /// <summary>The ticks of a second, for the periods of systems.</summary>
    public const int Second = 90;

    /// <summary>The stream of the players' voices: Opus at 16 kbit/s, in frames of 20 ms.</summary>
    public const int Voice = 1;

    public void Define(GameBuilder game)
    {
        game.Strict().Retire(4);
        game.Content("items.json");
        game.LootExpiresAfter(TimeSpan.FromHours(6));
        game.LitterExpiresAfter(TimeSpan.FromDays(3));
        game.Stream(Voice, bytesPerSecond: 2000, metres: 30, nearest: 4);
        Injuries.Define(game);
        Drowning.Define(game);
        Falling.Define(game);
        Crawlers.Define(game);
        Fighting.Define(game);
        Doors.Define(game);
        Fleeing.Define(game);
        Outcrops.Define(game);
    }
}
