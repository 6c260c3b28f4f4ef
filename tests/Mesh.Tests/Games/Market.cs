using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>
/// A game whose state shows any message that is lost or doubled. Entities of all kinds pay each other, and debts are allowed, so all purses and pending
/// payments add up to zero. It has two builds: the second adds an item, a structure, an entity type, a message and a field.
/// </summary>
internal static class Market
{
    public static MeshSimulator Simulator() => new MeshSimulator(GameDefinition.Of<Second>()) { HasEndlessHandlers = true }
        .WithBot(-1, 30, Trade, ("stone", 640)).WithBot(3, 34, Trade, ("stone", 640))
        .WithEntity("trader", -3, 28).WithEntity("trader", 3, 36).WithEntity("ball", 1, 40).WithEntity("stall", -5, 32).WithEntity("stall", 5, 32)
        .Always("coins add up", census => census.All<Second.Purse>().Sum(one => one.Value.Coins) + census.Pending<Pay>().Count() == 0)
        .Always("gems add up", census => census.All<Second.Purse>().Sum(one => one.Value.Gems) + census.Pending<Second.PayGem>().Count() == 0)
        .Sometimes("gems are paid", census => census.All<Second.Purse>().Any(one => one.Value.Gems > 0))
        .Sometimes("a token is made", census => census.Units("token") > 0);

    private static PlayerInput Trade(Bot bot)
    {
        var token = bot.Content.ItemNamed("token").Id;
        var action = (bot.Tick / 20 % 8) switch
        {
            0 => new PlayerAction(PlayerActionKind.Craft, Hand.Right, default, 2, 0, 0, 0, 300),
            1 => new PlayerAction(PlayerActionKind.Drop, Hand.Right, default, 1, 1000, 1200, 0, 0).With(token),
            2 => new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, bot.Nearest("token")?.Id.Value ?? 0),
            3 when bot.Nearest("safe") is not { Metres: < 4 } => new PlayerAction(PlayerActionKind.Build, Hand.Right, default, 0, 0, 0, 2500, 200),
            3 or 4 => new PlayerAction(PlayerActionKind.Store, Hand.Right, default, 1, 0, 0, 0, bot.Nearest("safe")?.Id.Value ?? 0).With(token),
            5 when bot.Tick / 160 % 3 == 0 => bot.Perform(new Travel()),
            _ => bot.Perform(new Tip(), bot.Nearest("trader") is { Metres: < 4 } trader ? trader : default),
        };
        return bot.Towards(bot.Tick / 150 % 2 == 0 ? 4 : -4, 32) with { Action = bot.Tick % 20 == 0 ? action : default };
    }

    private static void DefineBoth<TPurse>(GameBuilder game, Func<TPurse, int, TPurse> add, Func<TPurse, bool> isEmpty)
        where TPurse : unmanaged
    {
        game.Players.With<TPurse>();
        game.Walker(1, "trader").With<TPurse>().With<Roam>();
        game.Rigid(2, "ball", BodyShape.Sphere(0.3f), 5).With<TPurse>().With<Roll>();
        game.Static(3, "stall", BodyShape.Box(1, 1, 1)).With<TPurse>();
        game.Static(4, "mayfly", BodyShape.Sphere(0.1f)).With<TPurse>().With<Fade>();
        game.Every<Roam>(30, static (c, ref _) => c.WalkTowards(Across(c), 6));
        game.Every<Roll>(45, static (c, ref _) => c.Push(Vector3.Normalize(Across(c).RelativeTo(c.Self.Place)) * 5 - c.Velocity));
        game.Every<Roam>(100, Hatch);
        game.LootExpiresAfter(TimeSpan.FromSeconds(2)).LitterExpiresAfter(TimeSpan.FromSeconds(3));
        game.Walker(6, "moth").With<Flutter>().ExpiresAfter(TimeSpan.FromSeconds(2));
        game.Every<Flutter>(30, static (c, ref _) => c.WalkTowards(Across(c), 6));
        game.Every<Roll>(300, static (c, ref _) => c.Spawn("moth", c.Self.Place));
        game.Every<Flutter>(900, static (c, ref _) => c.Give("stone", 100_000));
        game.Every<Fade>(20, (c, ref _) => Despawn(c, isEmpty(c.Get<TPurse>())));
        game.Every<TPurse>(40, (c, ref purse) =>
        {
            if (c.Near<TPurse>(20) is { Length: > 0 } others && c.Random(3) > 0)
                Send(c, others[c.Random(others.Length)]);
        });
        game.Every<Roll>(200, (c, ref _) =>
        {
            // The coin would show if any of this took effect.
            for (c.Get<TPurse>() = add(c.Get<TPurse>(), 1); ;)
                continue;
        });
        game.OnMessage<Pay, TPurse>((_, _, ref purse) => purse = add(purse, 1));
        game.OnUndelivered<Pay>((c, _) => Keep(c, add(default, 1)));
        game.OnAction<Tip>((c, _) => Send(c, c.Target.Id.IsNone ? c.Self : c.Target));
        game.OnAction<Travel>(static (c, _) => c.Teleport(c.Self.Place.Offset(-2 * c.Self.Place.X, 1024, 0)));

        void Send(GameContext c, Entity to)
        {
            c.Get<TPurse>() = add(c.Get<TPurse>(), -1);
            c.Send(to, new Pay());
        }
    }

    private static void Hatch(GameContext c, ref Roam _)
    {
        if (c.Near<Fade>(40).Length < 6)
            c.Spawn("mayfly", c.Self.Place.Offset(c.Random(8192) - 4096, 0, 0));
    }

    private static void Despawn(GameContext c, bool mayGo)
    {
        if (mayGo)
            c.Despawn();
    }

    private static void Keep<TPurse>(GameContext c, TPurse purse)
        where TPurse : unmanaged
    {
        if (c.Spawn("stall", c.Self.Place, purse).IsNone)
            c.Refuse(ActionRefusal.Full);
    }

    // Six metres beyond x = 0, on the other side every 1.5 s.
    private static WorldPosition Across(GameContext c) => c.Self.Place with { X = (c.Now / 1500 % 2 == 0 ? 6 : -6) * 1024 + 1, Z = 32 * 1024 };

    [Component(2, Seen.Never)]
    public record struct Roam;

    [Component(3, Seen.Never)]
    public record struct Roll;

    [Component(4, Seen.Never)]
    public record struct Fade;

    [Component(5, Seen.Never)]
    public record struct Flutter;

    [Message(1)]
    public record struct Pay;

    [Action(1)]
    public record struct Tip;

    [Action(2)]
    public record struct Travel;

    public sealed class First : IGame
    {
        public string Name => "Market";

        // It cannot see what else a purse holds, so nothing of its own ever leaves.
        public void Define(GameBuilder game) => DefineBoth<Purse>(game, (purse, coins) => new Purse(purse.Coins + coins), _ => false);

        [Component(1, Seen.Nearby)]
        public record struct Purse(int Coins);
    }

    public sealed class Second : IGame
    {
        public string Name => "Market";

        public void Define(GameBuilder game)
        {
            game.Content(GameContent.Standard.Extend(
                """
                {
                  "items": [{ "number": 1000, "name": "token", "of": { "stone": 2 }, "stack": 50 }],
                  "recipes": [{ "number": 300, "name": "mint", "takes": { "stone": 2 }, "gives": { "token": 1 }, "experience": 0 }],
                  "structures": [{ "number": 200, "name": "safe", "takes": { "token": 1 }, "width": 60, "height": 60, "depth": 60, "stacks": 4 }]
                }
                """));
            DefineBoth<Purse>(game, (purse, coins) => purse with { Coins = purse.Coins + coins }, purse => purse == default);
            game.Structure("safe").With<Purse>();
            game.Walker(5, "miner").With<Purse>().With<Roam>();
            game.Every<Purse>(90, Prospect);
            game.OnMessage<PayGem, Purse>(static (_, _, ref purse) => purse.Gems++);
            game.OnUndelivered<PayGem>(static (c, _) => Keep(c, new Purse(0, Gems: 1)));
        }

        private static void Prospect(GameContext c, ref Purse purse)
        {
            if (c.Self.Id.IsPlayer && c.Near<Roam>(40).Length < 3)
                c.Spawn("miner", c.Self.Place);
            if (c.Near<Purse>(20) is not [var nearest, ..])
                return;

            purse.Gems--;
            c.Send(nearest, new PayGem());
        }

        [Component(1, Seen.Nearby)]
        public record struct Purse(int Coins, long Gems);

        [Message(2)]
        public record struct PayGem;
    }
}
