using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>How many supply drops a crate has had, and the arrows in all of them.</summary>
[Component(18, Seen.Nearby)]
public record struct Crate(uint Drops, uint Arrows);

/// <summary>The player empties the crate that is the action's target.</summary>
[Action(12)]
public record struct Loot;

[Message(11, MayExpire = true)]
public record struct Supply(uint Number, long DueAt);

[Message(12, MayExpire = true)]
public record struct Rummage;

/// <summary>A crate near each spawn point is filled up every hour.</summary>
public static class SupplyDrops
{
    public const uint Arrows = 10;

    public static void Define(GameBuilder game, TimeSpan period)
    {
        game.Static(8, "crate", BodyShape.Box(0.5f, 0.5f, 0.5f)).With<Crate>().HoldsItems(kinds: 1);
        game.OnFirstVisit(1, Place);
        game.OnMessage<Supply, Crate>((c, supply, ref crate) => Fill(c, supply, ref crate, (long)period.TotalMilliseconds));
        game.OnAction<Loot>(Reach);
        game.OnMessage<Rummage, Crate>((c, _, ref _) => c.Post(c.SenderAddress, new Parcel(), "arrow", Held(c)));
    }

    private static void Place(GameContext c, Cell cell)
    {
        if (cell.HasSpawnPoint && c.GroundAt(cell.At(0.5, 0.7)) is { } ground && c.Spawn("crate", ground.Place) is { IsNone: false } crate)
            c.Post(EntityAddress.Of(crate, ground.Place), new Supply(1, c.Now), at: c.Now);
    }

    private static void Fill(GameContext c, Supply supply, ref Crate crate, long period)
    {
        // Arrows that did not reach a player come back, so it can hold more than it is filled up to.
        var missing = Arrows - Math.Min(Arrows, Held(c));
        c.Give("arrow", missing);
        crate = new Crate(crate.Drops + 1, crate.Arrows + missing);

        // It keeps its rhythm, and leaves out the hours in which the world was off.
        var next = supply.DueAt + (Math.Max(0, c.Now - supply.DueAt) / period + 1) * period;
        c.Post(c.Self, new Supply(supply.Number + 1, next), at: next);
    }

    private static void Reach(GameContext c, Loot _)
    {
        if (c.Read<Crate>(c.Target) is null)
            c.Refuse(ActionRefusal.Impossible);
        else
            c.Send(c.Target, new Rummage());
    }

    private static uint Held(GameContext c) => c.Items[c.Content.ItemNamed("arrow").Id];
}
