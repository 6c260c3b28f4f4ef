using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

/// <summary>The seconds of oxygen that a player has used up.</summary>
[Component(3, Seen.BySelf)]
public record struct Breath(int SecondsUsed)
{
    public const int Seconds = 30;

    public readonly int SecondsLeft => Seconds - SecondsUsed;
}

/// <summary>Oxygen runs out under water, and comes back quickly above it.</summary>
public static class Drowning
{
    /// <summary>A swimmer floats with the feet 1.4 m deep, and can breathe.</summary>
    private const double MouthMetres = 1.6;

    private const int DamagePerSecond = 10;
    private const int RecoveryPerSecond = 5;

    // A system runs whether or not the client sends inputs, so falling silent does not help a diver.
    public static void Define(GameBuilder game)
    {
        game.Players.With<Breath>();
        game.Every<Breath>(Survival.Second, Breathe);
    }

    private static void Breathe(GameContext c, ref Breath breath)
    {
        if (c.WaterDepthMetres < MouthMetres)
            breath.SecondsUsed = Math.Max(0, breath.SecondsUsed - RecoveryPerSecond);
        else if (breath.SecondsLeft > 0)
            breath.SecondsUsed++;
        else
            Injuries.Suffer(c, DamagePerSecond, Harm.Drowning);
    }
}
