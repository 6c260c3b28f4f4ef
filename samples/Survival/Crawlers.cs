using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

/// <summary>A crawler's mind. Times are those of <see cref="GameContext.Now"/>, which mean the same on every server.</summary>
[Component(5, Seen.Never)]
public record struct Hunter(long NextBiteAt, long LastPreyAt, long NoWaySince);

/// <summary>Creatures that appear around players who leave the spawn, and hunt them.</summary>
public static class Crawlers
{
    /// <summary>The name of the entity type.</summary>
    public const string Type = "crawler";

    /// <summary>This close to a spawn point, players are left alone.</summary>
    public const double SafeMetres = 150;

    public const int BiteDamage = 8;

    private const double ScentMetres = 45;
    private const double FightMetres = 10;
    private const double BiteMetres = 1.8;
    private const long BiteMilliseconds = 1500;

    /// <summary>Faster than a player walks, and slower than one runs.</summary>
    private const double Speed = 5;

    private const int PackSize = 2;
    private const long PatienceMilliseconds = 5 * 60_000;
    private const long SiegeMilliseconds = 20_000;

    public static void Define(GameBuilder game)
    {
        game.Walker(1, Type).With<Hunter>().With<Health>().ExpiresAfter(TimeSpan.FromMilliseconds(2 * PatienceMilliseconds));
        game.Every<Hunter>(ticks: 9, Hunt);

        // Only players have Deaths, so this runs once for each of them.
        game.Every<Deaths>(10 * Survival.Second, Attract);
    }

    public static void Die(GameContext c)
    {
        c.Give("chitin", (uint)(1 + c.Random(2)));
        c.Despawn();
    }

    /// <summary>Whether a crawler is close to the handler's player, with nothing between them.</summary>
    public static bool AreAttacking(GameContext c)
    {
        foreach (var crawler in c.Near<Hunter>(FightMetres))
        {
            if (c.Sees(crawler))
                return !IsSafe(c, c.Self);
        }

        return false;
    }

    private static void Attract(GameContext c, ref Deaths _)
    {
        if (IsSafe(c, c.Self) || c.Near<Hunter>(GameContext.RangeMetresMax).Length >= PackSize)
            return;

        if (c.GroundAround(metres: 35) is { } lair && c.MetresFromSpawn(lair) > SafeMetres)
            c.Spawn(Type, lair);
    }

    private static void Hunt(GameContext c, ref Hunter hunter)
    {
        if (c.NearestPlayer(ScentMetres) is not { } prey || IsSafe(c, prey))
        {
            Wait(c, ref hunter);
            return;
        }

        if (prey.Metres > BiteMetres || !c.Sees(prey))
        {
            Chase(c, prey, ref hunter);
            return;
        }

        KeepHunting(c, ref hunter);
        c.WalkTowards(prey.Place, metresPerSecond: 0);
        if (c.Now < hunter.NextBiteAt)
            return;

        hunter.NextBiteAt = c.Now + BiteMilliseconds;
        c.Send(prey, new Hurt(BiteDamage, Harm.Bite));
    }

    // A crawler that finds no way to its prey soon leaves, which makes room in the pack for one that may.
    private static void Chase(GameContext c, Entity prey, ref Hunter hunter)
    {
        var status = c.WalkTo(prey.Place, Speed);
        if (status is PathStatus.Walking or PathStatus.Arrived)
            KeepHunting(c, ref hunter);
        else if (status == PathStatus.NoWay && hunter.NoWaySince == 0)
            hunter.NoWaySince = c.Now;
        else if (status == PathStatus.NoWay && c.Now - hunter.NoWaySince > SiegeMilliseconds)
            c.Despawn();
    }

    private static void KeepHunting(GameContext c, ref Hunter hunter)
    {
        hunter.NoWaySince = 0;

        // Only once a minute, because each change of a component is logged.
        if (c.Now - hunter.LastPreyAt > 60_000)
        {
            hunter.LastPreyAt = c.Now;
            c.RenewLifetime();
        }
    }

    // A crawler without prey leaves. One that sleeps, because nobody is near, runs no system and expires instead.
    private static void Wait(GameContext c, ref Hunter hunter)
    {
        c.Stop();
        if (hunter.LastPreyAt == 0)
            hunter.LastPreyAt = c.Now;
        else if (c.Now - hunter.LastPreyAt > PatienceMilliseconds)
            c.Despawn();
    }

    private static bool IsSafe(GameContext c, Entity player) => c.MetresFromSpawn(player.Place) < SafeMetres;
}
