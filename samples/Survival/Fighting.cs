using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

/// <summary>The player strikes the creature that is the action's target.</summary>
[Action(2)]
public record struct Attack;

/// <summary>Players fight creatures, but not each other.</summary>
public static class Fighting
{
    public const int FistDamage = 10;
    public const int SpearDamage = 25;

    /// <summary>A crawler moves while the action is on its way, so this is more than an arm and a spear.</summary>
    public const double ReachMetres = 4;

    public static void Define(GameBuilder game) => game.OnAction<Attack>(Strike);

    private static void Strike(GameContext c, Attack attack)
    {
        var hasSpear = c.Items[c.Content.ItemNamed("spear").Id] > 0;
        if (c.Target.Id.IsPlayer || c.Read<Health>(c.Target) is null)
            c.Refuse(ActionRefusal.Impossible);
        else if (c.Target.Metres > ReachMetres)
            c.Refuse(ActionRefusal.OutOfReach);
        else
            c.Send(c.Target, new Hurt(hasSpear ? SpearDamage : FistDamage, Harm.Blow));
    }
}
