using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Samples.Cookbook;

[Component(8, Seen.Never)]
public record struct Fuse(PlayerId Thrower, long BurnsOutAt);

/// <summary>How many grenades a player has thrown.</summary>
[Component(9, Seen.BySelf)]
public record struct Grenadier(uint Thrown);

/// <summary>The player throws one of the grenades that it carries, at a velocity in m/s.</summary>
[Action(5)]
public record struct Lob(Vector3 Velocity);

/// <summary>
/// A grenade blows a crater. It digs on behalf of its thrower, so <see cref="Claims"/> stop it without knowing of grenades.
/// </summary>
public static class Grenades
{
    public const string Live = "live grenade";

    private const long FuseMilliseconds = 1500;
    private const double CraterMetres = 2;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Grenadier>();
        game.Rigid(2, Live, BodyShape.Box(0.06f, 0.06f, 0.06f), kilograms: 0.4f).With<Fuse>().CanBeHeld();
        game.OnAction<Lob>(Throw);
        game.Every<Fuse>(ticks: 9, Burn);
    }

    private static void Throw(GameContext c, Lob lob)
    {
        if (!c.Take("grenade", 1))
        {
            c.Refuse(ActionRefusal.NotCarried);
        }
        else if (c.SpawnHeld(Live, c.ActingHand).IsNone)
        {
            c.Refuse(ActionRefusal.Full);
        }
        else
        {
            c.GetHeld<Fuse>(c.ActingHand) = new Fuse(new PlayerId(c.Self.Id.Value), c.Now + FuseMilliseconds);
            c.Get<Grenadier>().Thrown++;
            c.Release(c.ActingHand, Throwing.Limit(lob.Velocity));
        }
    }

    private static void Burn(GameContext c, ref Fuse fuse)
    {
        if (c.Now < fuse.BurnsOutAt)
            return;

        c.Dig(c.Self.Place, CraterMetres, fuse.Thrower);
        c.Despawn();
    }
}
