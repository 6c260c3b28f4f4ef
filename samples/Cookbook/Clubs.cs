using System.Numerics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

[Component(30, Seen.BySelf)]
public record struct Brawler(long NextSwingAt, uint BlowsDealt, uint BlowsTaken);

/// <summary>The player hits the action's target with its club.</summary>
[Action(20)]
public record struct Swing;

[Message(20, MayExpire = true)]
public record struct Blow(Vector3 Knockback);

/// <summary>A club knocks another player back, and stuns it for a moment. The victim's client predicts both by itself.</summary>
public static class Clubs
{
    public const long StunMilliseconds = 1500;

    // Longer than the stun, so that one attacker cannot keep a player stunned.
    private const long SwingMilliseconds = 2500;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Brawler>();
        game.OnActionAsSeen<Swing>(Hit);
        game.OnMessage<Blow, Brawler>(Stagger);
    }

    private static void Hit(GameContext c, Swing _)
    {
        ref var brawler = ref c.Get<Brawler>();
        if (c.Now < brawler.NextSwingAt || c.Now < c.Get<Feet>().StunnedUntil)
            c.Refuse(ActionRefusal.Blocked);
        brawler.NextSwingAt = c.Now + SwingMilliseconds;
        brawler.BlowsDealt++;

        // The ground brakes hard, so the blow also lifts its victim. Up is away from the planet's centre.
        var way = c.Target.Place.RelativeTo(c.Self.Place);
        var knockback = 6 * way / Math.Max(way.Length(), 0.01f) + 3 * Vector3.Normalize(c.Self.Place.RelativeTo(default));
        if (c.Target.Id.IsPlayer && c.Target.Id != c.Self.Id)
            c.Send(c.Target, new Blow(knockback));
        else
            c.Refuse(ActionRefusal.Impossible);
    }

    private static void Stagger(GameContext c, Blow blow, ref Brawler brawler)
    {
        brawler.BlowsTaken++;
        c.Push(blow.Knockback);

        // Boots sets the movement factors, and gives them back when the stun is over.
        ref var feet = ref c.Get<Feet>();
        feet.StunnedUntil = c.Now + StunMilliseconds;
        Boots.Lace(c, ref feet);
    }
}
