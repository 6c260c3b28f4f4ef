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

[Message(16)]
public record struct Payout(PlayerId To, uint Grain, uint Coins);

/// <summary>An auction closes by itself, even if nobody plays. The seller and the winner get their goods when they next do.</summary>
public static class Auctions
{
    public static void Define(GameBuilder game, TimeSpan length)
    {
        game.Named(7, "auction").With<Lot>().HoldsItems(kinds: 2);
        game.OnAction<UseAuction>(Ask);
        game.OnMessage<Offer, Lot>((c, offer, ref lot) => Consider(c, offer, ref lot, c.Now + (long)length.TotalMilliseconds));
        game.OnMessage<Hammer, Lot>(Close);
        game.OnMessage<Payout, Recipient>((_, _, ref recipient) => recipient.Parcels++);

        // Otherwise the goods would go back to an auction that has closed.
        game.OnUndelivered<Payout>(Pay);
    }

    private static void Ask(GameContext c, UseAuction use)
    {
        var name = CanonicalName.Of(use.Name);
        var auction = c.Named("auction", name);
        if (name.Length == 0)
            c.Refuse(ActionRefusal.Nothing);
        else if (!(use.Grain > 0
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
            Pay(c, new Payout(lot.Bidder, 0, lot.Coins));
            lot = lot with { Bidder = sender, Coins = offer.Coins };
        }
        else
        {
            Pay(c, new Payout(sender, offer.Grain, offer.Coins));
        }
    }

    private static void Close(GameContext c, Hammer _, ref Lot lot)
    {
        Pay(c, new Payout(lot.Bidder.IsNone ? lot.Seller : lot.Bidder, lot.Grain, 0));
        Pay(c, new Payout(lot.Seller, 0, lot.Coins));
        lot = default;
    }

    private static void Pay(GameContext c, Payout payout)
    {
        if (payout.Grain + payout.Coins > 0)
            c.Post(payout.To, payout, payout.Grain > 0 ? "grain" : "coin", payout.Grain + payout.Coins);
    }
}
