using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Samples.Cookbook;

[Component(22, Seen.Nearby)]
public record struct Charge(PlayerId Raider);

/// <summary>How many charges a player has planted.</summary>
[Component(23, Seen.BySelf)]
public record struct Sapper(uint Planted);

/// <summary>The player plants one of the charges that it carries, where it stands.</summary>
[Action(13)]
public record struct Plant;

[Message(14, MayExpire = true)]
public record struct Detonation;

/// <summary>
/// A charge breaks the walls around it. It deals its damage on behalf of the raider, so <see cref="Claims"/> stop it without knowing of
/// charges. Its fuse is a timer, which burns on when the raider has run away or logged out.
/// </summary>
public static class Charges
{
    public const uint Damage = 200;

    private const long FuseMilliseconds = 3000;
    private const double BlastMetres = 5;
    private const int StructuresMax = 8;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Sapper>();
        game.Static(11, "planted charge", BodyShape.Box(0.15f, 0.1f, 0.15f)).With<Charge>();
        game.OnAction<Plant>(Light);
        game.OnMessage<Detonation, Charge>(Explode);
    }

    private static void Light(GameContext c, Plant _)
    {
        var charge = c.Spawn("planted charge", c.Self.Place, new Charge(new PlayerId(c.Self.Id.Value)));
        if (!c.Take("charge", 1))
            c.Refuse(ActionRefusal.NotCarried);
        else if (charge.IsNone)
            c.Refuse(ActionRefusal.Full);
        else
            c.Post(EntityAddress.Of(charge, c.Self.Place), new Detonation(), at: c.Now + FuseMilliseconds);
        c.Get<Sapper>().Planted++;
    }

    private static void Explode(GameContext c, Detonation _, ref Charge charge)
    {
        var structures = c.StructuresNear(BlastMetres);
        foreach (var structure in structures[..Math.Min(structures.Length, StructuresMax)])
            c.Damage(structure, Damage, charge.Raider);
        c.DamagePieces(c.Self.Place, BlastMetres, Damage, charge.Raider);
        c.Despawn();
    }
}
