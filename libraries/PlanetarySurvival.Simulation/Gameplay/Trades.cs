using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>
/// Trades between players. Both are in one region when a trade happens, and their new states share a log frame, so no crash comes between
/// them. If a boundary separates them, one is transferred first.
/// </summary>
internal sealed class Trades(
    TickContext context, SolidStructures solids, PlayerRoster players, GhostExchange ghosts, RemoteActions remoteActions,
    ChatFilters filters)
{
    private const double HandMetres = 1.2;

    private static readonly Part<Player, Offer> Offers = new(_ => new());

    /// <summary>Gives at once, accepts what the other player offered, or offers. The caller logs the player's own new state.</summary>
    public ActionRefusal Try(Player player, in PlayerAction action)
    {
        var (given, asked) = (action.Given, action.Asked);
        if (given.Size + asked.Size == 0 || !IsItem(given.Id) || !IsItem(asked.Id) || action.Y != asked.Size || action.Target == player.Id.Value)
            return ActionRefusal.Impossible;
        if (given.Size > TradeRules.SizeMax(player.Items, given.Id))
            return ActionRefusal.NotCarried;

        var id = new PlayerId(action.Target);
        var other = players.Find(id);
        var (region, place) = other is not null ? (other.Region.Id, other.Place)
            : ghosts.TryGet(id, out var ghost) ? (ghost.Region, ghost.Place) : default;
        if (region.IsNone)
            return ActionRefusal.Gone;
        if (player.Place.DistanceMetres(place) > TradeRules.ReachMetres)
            return ActionRefusal.OutOfReach;
        if (filters.Of(id)?.Blocked.Contains(player.Id) == true ||
            solids.IsWallBetween(Vertical.Above(player.Place, HandMetres), Vertical.Above(place, HandMetres)))
            return ActionRefusal.Blocked;
        if (region != player.Region.Id)
            return Meet(player, action, region, place);

        // One may be somewhere else already, or not safely here yet; then nobody may hear of it.
        if (other is not { IsFrozen: false, IsVisible: true } || !player.IsVisible)
            return ActionRefusal.Elsewhere;
        if (other.Client is { } client ? !filters.IsReady(client) : filters.Of(id) is null)
            return ActionRefusal.TooSoon;
        if ((given.Id.IsInBag || asked.Id.IsInBag) && !other.SeesGame)
            return ActionRefusal.Impossible;
        if (asked.Size == 0 || IsAccepted(Offers.Of(other), player, given, asked))
            return Swap(player, other, given, asked);

        Offers.Of(player).Trade = action;
        Offers.Of(player).UntilTick = context.Tick + TradeRules.OfferTicks;
        Tell(other, new TradeOffer(player.Id, given, asked, IsDone: false));
        return ActionRefusal.None;
    }

    private bool IsItem(ItemId item) => context.Content.FindItem(item) is not null;

    /// <summary>
    /// Who is nearer to the other's region goes there. Servers on both sides decide the same, so that two who turn to each other at once do not change places.
    /// </summary>
    private ActionRefusal Meet(Player player, in PlayerAction action, RegionId region, WorldPosition place)
    {
        var (ours, theirs) = ((region.DistanceMetres(player.Place), player.Id.Value), (player.Region.Id.DistanceMetres(place), action.Target));
        if (theirs.CompareTo(ours) < 0)
            return remoteActions.Begin(player, action, place, region);

        player.Crossing.DrawnTo = region;
        return ActionRefusal.Elsewhere;
    }

    private bool IsAccepted(Offer offer, Player by, Goods given, Goods asked) =>
        context.Tick < offer.UntilTick && offer.Trade.Target == by.Id.Value && offer.Trade.Given == asked && offer.Trade.Asked == given;

    private ActionRefusal Swap(Player player, Player other, Goods given, Goods asked)
    {
        var (ours, theirs) = (player.Items, other.Items);
        if (theirs[asked.Id] < asked.Units)
            return ActionRefusal.Gone;

        ours[given.Id] -= given.Units;
        theirs[asked.Id] -= asked.Units;
        if (!TryTakeUp(player, ref ours, asked) || !TryTakeUp(other, ref theirs, given))
            return ActionRefusal.Overloaded;

        (player.Items, other.Items) = (ours, theirs);
        Offers.Discard(player);
        Offers.Discard(other);
        other.Unsaved = true;
        other.LogExchange();
        Tell(other, new TradeOffer(player.Id, given, asked, IsDone: true));
        return ActionRefusal.None;
    }

    /// <summary>What a trade weighs is known beforehand, and a gift is not asked for: so nobody is loaded beyond the limit by one.</summary>
    private bool TryTakeUp(Player player, ref Stock items, Goods goods)
    {
        if (goods.Size == 0)
            return true;
        if (context.Content.IsOverloaded(items))
            return false;

        // No count can run over: a unit weighs a gram at least.
        items[goods.Id] += goods.Units;
        return !context.Content.IsOverloaded(items);
    }

    private void Tell(Player player, in TradeOffer offer)
    {
        if (player.Client is not { } client)
            return;

        context.Output.CommitClient(client.Connection, offer.Write(context.Output.Reserve(TradeOffer.SizeMax)), Delivery.Reliable);
    }

    /// <summary>The trade that a player has offered last. A server that takes the player over does not know it.</summary>
    private sealed class Offer
    {
        public PlayerAction Trade { get; set; }

        public uint UntilTick { get; set; }
    }
}
