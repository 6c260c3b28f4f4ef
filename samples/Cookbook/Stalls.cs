using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

[Component(3, Seen.Nearby)]
public record struct Till(uint Sales);

/// <summary>How many parcels a player has received.</summary>
[Component(4, Seen.BySelf)]
public record struct Recipient(uint Parcels);

/// <summary>The player buys grain from the stall that is the action's target.</summary>
[Action(2)]
public record struct Buy;

/// <summary>Carries the price to the stall. If it is not delivered, the coins come back by themselves.</summary>
[Message(2, MayExpire = true)]
public record struct Order;

/// <summary>Carries items to a player.</summary>
[Message(3, MayExpire = true)]
public record struct Parcel;

/// <summary>A stall sells the grain that is stored in it, and keeps the coins for its owner, who need not be online.</summary>
public static class Stalls
{
    public const uint Price = 3;

    public static void Define(GameBuilder game)
    {
        game.Structure("stall").With<Till>().HoldsItems(kinds: 8);
        game.Players.With<Recipient>();
        game.OnAction<Buy>(Pay);
        game.OnMessage<Order, Till>(Sell);
        game.OnMessage<Parcel, Recipient>((_, _, ref recipient) => recipient.Parcels++);
        game.OnRemoved<Till>(Rescue);
    }

    private static void Pay(GameContext c, Buy _)
    {
        if (c.Read<Till>(c.Target) is null)
            c.Refuse(ActionRefusal.Impossible);
        else if (!c.Send(c.Target, new Order(), "coin", Price))
            c.Refuse(ActionRefusal.NotCarried);
    }

    // The coins are in the stall already. If they do not fit, all of this is refused.
    private static void Sell(GameContext c, Order _, ref Till till)
    {
        if (c.Send(c.Sender, new Parcel(), "grain", 1))
            till.Sales++;
        else
            c.Send(c.Sender, new Parcel(), "coin", Price);
    }

    // Whoever breaks a stall gets only its rubble.
    private static void Rescue(GameContext c, EntityRemoval removal, ref Till _)
    {
        foreach (var (item, units) in removal.Cause == RemovalCause.Dismantled ? default : c.Items)
            c.Post(c.Self.Owner, new Parcel(), c.Content.FindItem(item)!.Name, units);
    }
}
