using System.Numerics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Samples.Cookbook;

[Component(5, Seen.BySelf)]
public record struct Archer(long NextShotAt, uint Misses);

/// <summary>How often a practice target has been hit. It keeps the arrows.</summary>
[Component(6, Seen.Nearby)]
public record struct Score(uint Hits);

/// <summary>The aim is part of the action, because a repeated action may find the hand elsewhere.</summary>
[Action(3)]
public record struct Shoot(Vector3 Aim);

[Message(4, MayExpire = true)]
public record struct Arrow;

/// <summary>An arrow flies straight from the hand, and sticks in the first practice target in its way. Any other is lost.</summary>
public static class Bows
{
    private const double RangeMetres = 60;
    private const long DrawMilliseconds = 500;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Archer>();
        game.Static(1, "target", BodyShape.Sphere(1)).With<Score>().HoldsItems(kinds: 1);
        game.OnAction<Shoot>(Loose);
        game.OnMessage<Arrow, Score>((_, _, ref score) => score.Hits++);
    }

    private static void Loose(GameContext c, Shoot shot)
    {
        // The client chooses the aim, so it must be plausible: nobody shoots out of the back of their head.
        ref var archer = ref c.Get<Archer>();
        if (Vector3.Dot(shot.Aim, c.Head.Direction) <= 0)
        {
            c.Refuse(ActionRefusal.Impossible);
            return;
        }

        if (c.Now < archer.NextShotAt)
            c.Refuse(ActionRefusal.Blocked);
        archer.NextShotAt = c.Now + DrawMilliseconds;

        // A moving target counts where the archer saw it.
        var hit = c.RaycastAsSeen(new GameRay(c.HandOf(c.ActingHand).From, shot.Aim), RangeMetres)?.Entity ?? default;
        var isTarget = c.Read<Score>(hit) is not null;
        if (!(isTarget ? c.Send(hit, new Arrow(), "arrow", 1) : c.Take("arrow", 1)))
            c.Refuse(ActionRefusal.NotCarried);
        else if (!isTarget)
            archer.Misses++;
    }
}
