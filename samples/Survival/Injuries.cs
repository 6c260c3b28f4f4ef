using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

/// <summary>What a player or creature has suffered. Components begin as zeros, so counting damage makes everybody begin unhurt.</summary>
[Component(1, Seen.Nearby)]
public record struct Health(int Damage)
{
    public const int Full = 100;

    public readonly int Left => Full - Damage;
}

/// <summary>How often a player has died, and of what last. The client shows a notice when the count rises.</summary>
[Component(2, Seen.BySelf)]
public record struct Deaths(int Count, Harm LastCause);

/// <summary>Damage to another entity, which may be on another server.</summary>
[Message(1, MayExpire = true)]
public record struct Hurt(int Damage, Harm Cause);

/// <summary>The player uses up a bandage.</summary>
[Action(1)]
public record struct Heal;

public enum Harm : byte
{
    None,
    Drowning,
    Fall,
    Bite,
    Blow,
}

/// <summary>Health, death and healing.</summary>
public static class Injuries
{
    public const int BandageHeals = 30;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Health>().With<Deaths>();
        game.OnMessage<Hurt, Health>(static (c, hurt, ref _) => Suffer(c, hurt.Damage, hurt.Cause));
        game.OnAction<Heal>(Bandage);
    }

    /// <summary>Hurts the handler's own entity, which dies when no health is left.</summary>
    public static void Suffer(GameContext c, int damage, Harm cause)
    {
        var hasArmour = c.Items[c.Content.ItemNamed("armour").Id] > 0;
        ref var health = ref c.Get<Health>();
        health.Damage += cause == Harm.Bite && hasArmour ? damage / 2 : damage;
        if (health.Left > 0)
            return;

        if (c.Self.Id.IsPlayer)
            Die(c, cause);
        else
            Crawlers.Die(c);
    }

    // All of this is one transaction. No crash can leave the items both on the ground and with the player.
    private static void Die(GameContext c, Harm cause)
    {
        c.Get<Health>() = default;
        c.Get<Breath>() = default;
        c.Get<Deaths>() = new Deaths(c.Get<Deaths>().Count + 1, cause);
        c.DropInventory();
        c.Respawn();
    }

    private static void Bandage(GameContext c, Heal heal)
    {
        ref var health = ref c.Get<Health>();
        if (health.Damage == 0)
            c.Refuse(ActionRefusal.Nothing);
        else if (!c.Take("bandage", 1))
            c.Refuse(ActionRefusal.NotCarried);
        else
            health.Damage = Math.Max(0, health.Damage - BandageHeals);
    }
}
