using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

/// <summary>Neither a logout nor a return to the spawn point ends a fight or a fall.</summary>
public static class Fleeing
{
    public static void Define(GameBuilder game)
    {
        game.OnDisconnected(StayInFight);
        game.AllowReturnToSpawn(c => !Crawlers.AreAttacking(c) && !Falling.IsFalling(c));
    }

    private static void StayInFight(GameContext c)
    {
        if (Crawlers.AreAttacking(c))
            c.Linger(TimeSpan.FromSeconds(30));
    }
}
