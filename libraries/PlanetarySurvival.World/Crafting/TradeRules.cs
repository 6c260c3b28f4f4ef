using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.World.Crafting;

/// <summary>The rules of a trade that a client can check too.</summary>
internal static class TradeRules
{
    /// <summary>
    /// From feet to feet. If two players in different regions are this near, one is at most 1.8 m (this by the root of 2) from the other's
    /// region, also at an edge or a corner. That is within the transfer hysteresis, so the player can be transferred there and stay.
    /// </summary>
    public const double ReachMetres = 2.5;

    public const uint OfferSeconds = 10;
    public const uint OfferTicks = OfferSeconds * ProtocolLimits.TickRate;

    /// <summary>The largest <see cref="Goods.Size"/> of an item that a player can give. Materials are traded in whole lots only.</summary>
    public static uint SizeMax(in Stock items, ItemId item) => items[item] / item.UnitsPerSize;
}
