using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>Whether a player wears speed boots, and until when another rule has stunned it. Other clients draw both.</summary>
[Component(13, Seen.Nearby)]
public record struct Feet(bool HasBoots, long StunnedUntil);

/// <summary>A player who carries boots is half as fast again, and jumps higher. The client predicts that by itself.</summary>
public static class Boots
{
    public const double Speed = 1.5;
    public const double Jump = 1.2;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Feet>();
        game.Every<Feet>(ticks: 15, Lace);
    }

    /// <summary>The one place that sets the factors. Two rules that each set them would undo each other.</summary>
    public static void Lace(GameContext c, ref Feet feet)
    {
        feet.HasBoots = c.Items[c.Content.ItemNamed("boots").Id] > 0;
        if (c.Now < feet.StunnedUntil)
            c.SetMovement(speed: 0, jump: 0, jetpack: 0);
        else
            c.SetMovement(feet.HasBoots ? Speed : 1, feet.HasBoots ? Jump : 1, jetpack: 1);
    }
}
