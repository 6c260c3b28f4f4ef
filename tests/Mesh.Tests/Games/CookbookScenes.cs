using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>Bots that use the rules of <c>samples/Cookbook</c> across the region boundary at x = 0, and what must hold meanwhile.</summary>
internal static class CookbookScenes
{
    private const uint TicksPerAction = 20;
    private const double Estate = 212;
    private const double Square = 150;
    private const double Range = 170;
    private const string Markup = "<b>Grüße</b> {0} %s '; DROP TABLE players; -- 你好";

    private static readonly Dictionary<string, Func<MeshSimulator, MeshSimulator>> Scenes = new()
    {
        ["claims and grenades"] = Raid,
        ["stalls and signs"] = Shop,
        ["bows and boots"] = Archery,
        ["pets and clans"] = Journey,
        ["throwing and pickaxes"] = Quarry,
        ["auctions and supply drops"] = WorldScenes.Fair,
        ["upkeep and charges"] = WorldScenes.Siege,
        ["parties"] = WorldScenes.Expedition,
        ["clubs"] = ClubScene.Brawl,
    };

    public static IEnumerable<string> Names => Scenes.Keys;

    public static MeshSimulator Simulator(params IEnumerable<string> names)
    {
        // The raided claim must outlast the run, although its owner never plays.
        var cookbook = new CookbookGame { Hour = TimeSpan.FromSeconds(1.5), Day = TimeSpan.FromSeconds(0.6), ClaimGraceDays = 1000 };
        var game = new GameDefinition(cookbook);
        var simulator = names.Aggregate(WorldScenes.Populated(new MeshSimulator(game)), (scenes, name) => Scenes[name](scenes));
        AddsUp("coin", world => Clans.FirstDepositMin * world.All<Clan>().Count());
        AddsUp("grain", _ => 0);
        AddsUp("boots", _ => 0);
        AddsUp("arrow", world => world.All<Archer>().Sum(one => one.Value.Misses) - world.All<Crate>().Sum(one => one.Value.Arrows));
        AddsUp("charge", world => world.All<Sapper>().Sum(one => one.Value.Planted));
        AddsUp("grenade", world => world.All<Grenadier>().Sum(one => one.Value.Thrown));
        AddsUp("gem", world => -world.All<Wear>().Sum(one => one.Value.Digs)
            - Pickaxes.DigsMax * world.All<Miner>().Sum(one => one.Value.PickaxesWornOut));
        return simulator;

        void AddsUp(string item, Func<Census, long> usedUp)
        {
            var id = simulator.Game.Content.ItemNamed(item).Id;
            var atFirst = simulator.Bots.Sum(bot => bot.Items[id]) + simulator.Structures.Sum(structure => structure.Items[id]);
            simulator.Always($"each {item} is there once", world => world.Units(item) + usedUp(world) == atFirst);
        }
    }

    // The claim's owner never plays. The raider digs and bombs on both sides of the boundary, and then outside the claim.
    private static MeshSimulator Raid(MeshSimulator simulator) => simulator
        .WithStructure(Claims.Post, 3, Estate)
        .WithBot(-3, Estate + 2, Plunder, ("grenade", 200), ("stone", 640))
        .Always("the claimed ground is untouched", world => !world.EditedChunks.ContainsKey(ChunkAt(-1, Estate)) &&
            !world.EditedChunks.ContainsKey(ChunkAt(1, Estate)))
        .Sometimes("a grenade blows a crater", world => world.EditedChunks.ContainsKey(ChunkAt(-1, Estate + 25)));

    // It never steers, because what it knows of its place can be seconds old.
    private static PlayerInput Plunder(Bot bot)
    {
        var z = bot.Place.RelativeTo(default).Z;
        var input = new PlayerInput(0, (sbyte)(bot.Tick > 450 && z < Estate + 25 ? 127 : 0), 0, 0, PlayerButtons.Run);

        // In some seeds the game is activated late, and each server hears of that within a second or two.
        var digs = z < Estate + 12 && bot.Own<Grenadier>().Thrown > 2;
        return Act(bot, input, turn => (turn % 4, digs) switch
        {
            (0, _) => bot.Perform(new Lob(new Vector3(turn % 8, 1, 0))),
            (1, true) => new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 12, (short)(turn % 3 * 2000), -300, 0, 0),
            (2, true) => new PlayerAction(PlayerActionKind.Fill, Hand.Right, Material.Stone, 8, -2500, 300, 0, 0),
            _ => default,
        });
    }

    // The owner writes on its sign and logs out. The customer buys more than there is, and then breaks the stall.
    private static MeshSimulator Shop(MeshSimulator simulator) => simulator
        .WithBot(-2, Square - 3, Advertise)
        .WithStructure("stall", 1, Square, ("grain", 12))
        .WithStructure("sign", 1, Square - 3)
        .WithBot(-2, Square, Haggle, ("coin", 60))
        .Always("a sign says exactly what its owner wrote", world => world.All<Inscription>().All(
            sign => sign.Value.Text.IsEmpty || sign.Value.Text.ToString() == Markup))
        .Sometimes("a sign is written on", world => world.All<Inscription>().Any(sign => !sign.Value.Text.IsEmpty))
        .Sometimes("grain is sold", world => world.All<Till>().Any(till => till.Value.Sales > 0))
        .Sometimes("the owner gets what a broken stall held", world =>
            !world.All<Till>().Any() && world.All<Recipient>().Count(player => player.Value.Parcels > 0) >= 2);

    private static PlayerInput Advertise(Bot bot)
    {
        if (bot.Tick == 200)
            bot.LogOut(TimeSpan.FromSeconds(4));
        return Act(bot, _ => bot.Nearest("sign") is { } sign ? bot.Perform(new Write(new ShortText(Markup)), sign) : default);
    }

    private static PlayerInput Haggle(Bot bot) => Act(bot, turn => (turn % 3, bot.Nearest("stall"), bot.Nearest("sign")) switch
    {
        (0, _, { } sign) => bot.Perform(new Write(new ShortText("Closed for good")), sign),
        (_, { } stall, _) when turn > 9 && turn % 6 != 2 =>
            new PlayerAction(PlayerActionKind.Strike, Hand.Right, default, 0, 0, 0, 0, stall.Id.Value),
        (_, { } stall, _) => bot.Perform(new Buy(), stall),
        _ => default,
    });

    // The archer shoots as it runs to and fro, and drops and picks up its boots.
    private static MeshSimulator Archery(MeshSimulator simulator) => simulator
        .WithBot(-3, Range, Practise, ("arrow", 100), ("boots", 1))
        .WithEntity("target", 6, Range).WithEntity("target", -6, Range)
        .Sometimes("a target is hit", world => world.All<Score>().Any(target => target.Value.Hits > 0))
        .Sometimes("boots are worn", world => world.All<Feet>().Any(player => player.Value.HasBoots));

    private static PlayerInput Practise(Bot bot) => Act(bot, bot.Towards(bot.Tick / 110 % 2 == 0 ? 4 : -4, Range), turn => (turn % 8) switch
    {
        2 => new PlayerAction(PlayerActionKind.Drop, Hand.Right, default, 1, 0, 1200, 800, 0).With(bot.Content.ItemNamed("boots").Id),
        5 or 6 => new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, bot.Nearest("boots")?.Id.Value ?? 0),
        _ when bot.Nearest("target") is { } target => bot.Perform(new Shoot(target.Place.RelativeTo(bot.Place) - 0.8f * Vector3.UnitY)),
        _ => default,
    });

    // One member stays at the north pole. The other takes its pet to the south pole.
    private static MeshSimulator Journey(MeshSimulator simulator) => simulator
        .WithBot(-2, -Square, bot => Bank(bot, travels: false), ("coin", 500))
        .WithBot(2, -Square, bot => Bank(bot, travels: true), ("coin", 500))
        .Always("nobody has two pets", world => world.All<Pet>().CountBy(pet => pet.Value.Owner).All(pets => pets.Value == 1))
        .Always("nobody loses its pet", world =>
            world.All<Keeper>().All(one => one.Value.Pet.IsNone || world.PlaceOf(one.Value.Pet) is not null))
        .Always("there is one clan of that name", world => world.All<Clan>().Count() <= 1)
        .Sometimes("a clan has two members", world => world.All<Clan>().Any(clan => clan.Value.Members is var all && !all[1].IsNone))
        .Sometimes("coins reach the south pole", world =>
            world.All<Recipient>().Any(one => one.Value.Parcels > 2 && IsSouth(world, one.Id)))
        .Sometimes("a pet reaches the south pole", world => world.All<Pet>().Any(pet => IsSouth(world, pet.Id)));

    private static PlayerInput Bank(Bot bot, bool travels) => Act(bot, turn => (turn % 6, travels) switch
    {
        (0, true) when turn % 30 == 12 => bot.Perform(new Travel()),
        (1, true) when bot.Own<Keeper>().Pet.IsNone => bot.Perform(new Adopt()),
        (1 or 4, false) => bot.Perform(new UseClan(new ShortText("Poles"), ClanWish.Invite, 0), new PlayerId(bot.Id.Value + 1)),
        (2, false) => bot.Perform(new UseClan(new ShortText("Poles"), ClanWish.Deposit, 12)),

        // Not earlier, or the traveller might found the clan, and the other's invitations would not count.
        (3, true) when turn > 12 => bot.Perform(new UseClan(new ShortText(" poles "), ClanWish.Deposit, 12)),
        (5, _) => bot.Perform(new UseClan(new ShortText("POLES"), ClanWish.Withdraw, 5)),
        _ => default,
    });

    // The miner walks over the boundary with a pickaxe or a ball in its hand, and throws either away now and then.
    private static MeshSimulator Quarry(MeshSimulator simulator) => simulator
        .WithBot(-2, -Estate, Work, ("stone", 640))
        .WithEntity("ball", -1, -Estate + 1).WithEntity("ball", 1, -Estate - 1)
        .Always("both balls exist once", world => world.All<Ball>().Count() == 2)
        .Sometimes("a ball is thrown", world => world.All<Ball>().Any(ball => ball.Value.Throws > 0))
        .Sometimes("a pickaxe wears out", world => world.All<Miner>().Any(miner => miner.Value.PickaxesWornOut > 0));

    private static PlayerInput Work(Bot bot) => Act(bot, bot.Towards(bot.Tick / 150 % 2 == 0 ? 4 : -4, -Estate), turn =>
        (turn % 14, bot.HeldIn(Hand.Right).IsNone) switch
        {
            ( < 3, true) when (bot.Nearest("ball") ?? bot.Nearest(Pickaxes.Type)) is { Metres: < 5 } near => bot.Perform(new Grab(), near),
            (4, false) => bot.Perform(new LetGo(new Vector3(bot.Place.X > 0 ? -2 : 2, 1, 0))),
            ( > 4, true) => bot.Perform(new Forge()),
            ( > 4, false) => new PlayerAction(
                PlayerActionKind.Dig, Hand.Right, default, 8, (short)(turn % 5 * 700), -400, (short)(2000 + turn % 3 * 700), 0),
            _ => default,
        });

    public static PlayerInput Act(Bot bot, Func<uint, PlayerAction> action) => Act(bot, default, action);

    public static PlayerInput Act(Bot bot, PlayerInput input, Func<uint, PlayerAction> action) =>
        bot.Tick % TicksPerAction == 0 ? input with { Action = action(bot.Tick / TicksPerAction) } : input;

    private static bool IsSouth(Census world, EntityId id) => world.PlaceOf(id)?.Y < 0;

    private static ChunkId ChunkAt(double x, double z) => ChunkId.At(ThinWorld.Beside(x, z));
}
