using System.Numerics;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>How often a ball has been thrown. It keeps its id and components in a hand.</summary>
[Component(14, Seen.Nearby)]
public record struct Ball(uint Throws);

/// <summary>The player takes the action's target into the acting hand.</summary>
[Action(8)]
public record struct Grab;

/// <summary>The player opens the acting hand. The client measures the controller's velocity, in m/s along the world axes.</summary>
[Action(9)]
public record struct LetGo(Vector3 Velocity);

/// <summary>Players grab and throw all that can be held: balls, pickaxes and live grenades.</summary>
public static class Throwing
{
    private const float SpeedMax = 15;

    public static void Define(GameBuilder game)
    {
        game.Rigid(5, "ball", BodyShape.Sphere(0.15f), kilograms: 0.5f).With<Ball>().CanBeHeld();
        game.OnAction<Grab>((c, _) => c.Grab(c.ActingHand));
        game.OnAction<LetGo>(Throw);
    }

    /// <summary>A client can claim any velocity, but no arm is faster than this.</summary>
    public static Vector3 Limit(Vector3 velocity) => velocity * Math.Min(1, SpeedMax / velocity.Length());

    private static void Throw(GameContext c, LetGo letGo)
    {
        if (c.HeldType(c.ActingHand) == "ball")
            c.GetHeld<Ball>(c.ActingHand).Throws++;
        c.Release(c.ActingHand, Limit(letGo.Velocity));
    }
}
