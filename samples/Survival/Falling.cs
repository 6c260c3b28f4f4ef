using System.Numerics;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

/// <summary>Landing too fast hurts. Water and the jetpack break a fall.</summary>
public static class Falling
{
    /// <summary>The speed after a fall of 7 m.</summary>
    private const float SafeSpeed = 12;

    /// <summary>That makes a fall of 30 m deadly.</summary>
    private const float DamagePerSpeed = 8.5f;

    public static void Define(GameBuilder game) => game.OnLanded(Land);

    public static bool IsFalling(GameContext c) => -Vector3.Dot(c.Velocity, c.Up) > SafeSpeed;

    private static void Land(GameContext c, float speed)
    {
        if (speed > SafeSpeed && c.WaterDepthMetres <= 1)
            Injuries.Suffer(c, (int)((speed - SafeSpeed) * DamagePerSpeed), Harm.Fall);
    }
}
