using System.Numerics;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

/// <summary>How fast a player was falling when it was last seen in the air, in m/s.</summary>
[Component(4, Seen.Never)]
public record struct Fall(float Speed);

/// <summary>Landing too fast hurts. Water and the jetpack break a fall.</summary>
public static class Falling
{
    /// <summary>The speed after a fall of 7 m.</summary>
    private const float SafeSpeed = 12;

    /// <summary>That makes a fall of 30 m deadly.</summary>
    private const float DamagePerSpeed = 8.5f;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Fall>();
        game.Every<Fall>(ticks: 3, Land);
    }

    private static void Land(GameContext c, ref Fall fall)
    {
        var impact = fall.Speed;
        var speed = -Vector3.Dot(c.Velocity, c.Up);
        fall.Speed = c.IsOnGround || c.WaterDepthMetres > 1 || speed <= SafeSpeed ? 0 : speed;
        if (c.IsOnGround && impact > SafeSpeed)
            Injuries.Suffer(c, (int)((impact - SafeSpeed) * DamagePerSpeed), Harm.Fall);
    }
}
