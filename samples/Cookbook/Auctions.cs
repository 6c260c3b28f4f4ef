using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>An auction that is open. It holds the grain on offer, and the coins of the highest bid.</summary>
[Component(17, Seen.Never)]
public record struct Lot(PlayerId Seller, uint Grain, PlayerId Bidder, uint Coins);

/// <summary>The player opens an auction of some grain, or else bids coins in one.</summary>
[Action(11)]
public record struct UseAuction(ShortText Name, ushort Grain, ushort Coins);

[Message(9, MayExpire = true)]
public record struct Offer(ushort Grain, ushort Coins);

[Message(10, MayExpire = true)]
public record struct Hammer;

/// <summary>An auction closes by itself, even if nobody plays. The seller and the winner get their goods when they next do.</summary>
public static class Auctions
{
    public static void Define(GameBuilder game, TimeSpan length)
    {
        game.Named(7, "auction").With<Lot>().HoldsItems(kinds: 2);
        game.OnAction<UseAuction>(Ask);
        game.OnMessage<Offer, Lot>((c, offer, ref lot) => Consider(c, offer, ref lot, c.Now + (long)length.TotalMilliseconds));
        game.OnMessage<Hammer, Lot>(Close);
    }

    private static void Ask(GameContext c, UseAuction use)
    {
        var auction = c.Named("auction", CanonicalName.Of(use.Name));
        if (!(use.Grain > 0
            ? c.Post(auction, new Offer(use.Grain, 0), "grain", use.Grain)
            : c.Post(auction, new Offer(0, use.Coins), "coin", use.Coins)))
            c.Refuse(ActionRefusal.NotCarried);
    }

    private static void Consider(GameContext c, Offer offer, ref Lot lot, long closesAt)
    {
        var sender = new PlayerId(c.Sender.Value);
        if (lot.Seller.IsNone && offer.Grain > 0)
        {
            lot = new Lot(sender, offer.Grain, default, 0);
            c.Post(c.Self, new Hammer(), at: closesAt);
        }
        else if (!lot.Seller.IsNone && offer.Coins > lot.Coins)
        {
            Hand(c, lot.Bidder, "coin", lot.Coins);
            lot = lot with { Bidder = sender, Coins = offer.Coins };
        }
        else
        {
            Hand(c, sender, offer.Grain > 0 ? "grain" : "coin", (uint)offer.Grain + offer.Coins);
        }
    }

    private static void Close(GameContext c, Hammer _, ref Lot lot)
    {
        Hand(c, lot.Bidder.IsNone ? lot.Seller : lot.Bidder, "grain", lot.Grain);
        Hand(c, lot.Seller, "coin", lot.Coins);
        lot = default;
    }

    private static void Hand(GameContext c, PlayerId player, string item, uint units)
    {
        if (units > 0)
            c.Post(player, new Parcel(), item, units);
    }
}
