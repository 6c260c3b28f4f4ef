using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;
using static PlanetarySurvival.Mesh_Tests.Games.CookbookScenes;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>The <see cref="CookbookScenes"/> for timers, population, orders for structures and subscriptions.</summary>
internal static class WorldScenes
{
    private const double Fort = 262;
    private const double Camp = -120;

    /// <summary>Holds in every scene, since each has players. A cell's random numbers would put a second node where the first is.</summary>
    public static MeshSimulator Populated(MeshSimulator simulator) => simulator
        .Always("each cell is populated once", world =>
            world.All<Vein>().CountBy(node => world.PlaceOf(node.Id)!.Value).All(nodes => nodes.Value == 1) &&
            world.All<Merchant>().Count() <= 1 && world.All<Crate>().Count() <= 1)
        .Always("each supply drop comes once, and the next is set", world =>
            world.All<Crate>().Select(crate => crate.Value.Drops + 1)
                .SequenceEqual(world.Pending<Supply>().Select(supply => supply.Number)))
        .Sometimes("ore is placed", world => world.All<Vein>().Any());

    // The crate is at x = 11.7, on the boundary at z = 0. The seller is away for a while.
    public static MeshSimulator Fair(MeshSimulator simulator) => simulator
        .WithBot(11, -2, Sell, ("grain", 40))
        .WithBot(11, 2, Bid, ("coin", 300))
        .Always("each open auction has one timer", world => world.All<Lot>().Count() == world.Pending<Hammer>().Count())
        .Sometimes("an auction has a bid", world => world.All<Lot>().Any(lot => lot.Value.Coins > 0))
        .Sometimes("a trader is placed", world => world.All<Merchant>().Any())
        .Sometimes("a crate is emptied and filled again", world =>
            world.All<Crate>().Any(crate => crate.Value.Arrows > SupplyDrops.Arrows));

    // The keeper's walls are on both sides of the boundary, and its claim covers only those at the back.
    public static MeshSimulator Siege(MeshSimulator simulator) => simulator
        .WithBot(6, Fort + 40, bot => default)
        .WithStructure(Claims.Post, 3, Fort + 24).WithStructure(Upkeep.Wall, 2, Fort + 5)
        .WithStructure(Upkeep.Wall, -2, Fort - 1).WithStructure(Upkeep.Wall, 2, Fort - 1)
        .WithStructure("storage", -20, Fort - 40, ("grain", 5))
        .WithBot(-1, Fort + 2, bot => Act(bot, turn => turn % 5 == 0 ? bot.Perform(new Plant()) : default), ("charge", 30))
        .Always("each charge has one fuse", world => world.All<Charge>().Count() == world.Pending<Detonation>().Count())
        .Sometimes("a wall is broken", world => Standing(world, Fort - 1) < 2)
        .Sometimes("a claim keeps a wall standing", world => Standing(world, Fort - 1) == 0 && Standing(world, Fort + 5) == 1)
        .Sometimes("an abandoned storage decays", world => Standing(world, Fort - 40) == 0);

    // The scout is invited and travels to the south pole. The spy only knows the name.
    public static MeshSimulator Expedition(MeshSimulator simulator)
    {
        var (founder, scout) = (BotId(simulator.Bots.Count), BotId(simulator.Bots.Count + 1));
        var join = new JoinParty(new ShortText("Expedition"));
        return simulator
            .WithBot(-2, Camp, bot => Act(bot, turn => bot.Perform(join, turn % 2 == 0 ? scout : default)))
            .WithBot(2, Camp, bot => Act(bot, turn => Follow(bot, turn, founder, join, travels: true)))
            .WithBot(2, Camp + 2, bot => Act(bot, turn => Follow(bot, turn, founder, join, travels: false)))
            .Sometimes("a marker is at the south pole", world =>
                world.All<Party>().Any(party => party.Value.Markers is var all && all[1].Place.Y < 0));
    }

    private static PlayerAction Follow(Bot bot, uint turn, PlayerId founder, JoinParty join, bool travels)
    {
        var party = bot.Read<Party>(bot.Own<Membership>().Party.Id);
        if (Parties.RowOf(party, bot.Id) < 0 && Parties.RowOf(party, founder) >= 0)
            throw new InvalidOperationException($"Player {bot.Id} reads a party that it is not in.");

        return turn > 4 && bot.Own<Membership>().Party.Id.IsNone ? bot.Perform(join)
            : travels && turn % 2 == 0 && bot.Place.Y > 0 && Parties.RowOf(party, founder) >= 0 ? bot.Perform(new Travel())
            : default;
    }

    private static PlayerInput Sell(Bot bot)
    {
        if (bot.Tick == 300)
            bot.LogOut(TimeSpan.FromSeconds(4));
        return Act(bot, turn => turn % 4 == 0 ? bot.Perform(new UseAuction(new ShortText($"lot {turn % 3}"), Grain: 2, 0)) : default);
    }

    private static PlayerInput Bid(Bot bot) => Act(bot, turn => turn % 4 == 0 && bot.Nearest("crate") is { } crate
        ? bot.Perform(new Loot(), crate)
        : bot.Perform(new UseAuction(new ShortText($"Lot {turn % 3}"), 0, Coins: (ushort)(1 + turn % 7))));

    private static PlayerId BotId(int index) => new(101 + (ulong)index);

    private static int Standing(Census world, double z) =>
        world.All<Tended>().Select(one => world.PlaceOf(one.Id)!.Value.RelativeTo(default))
            .Count(place => Math.Abs(place.X) < 30 && Math.Abs(place.Z - z) < 1);
}
