using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;
using static PlanetarySurvival.Mesh_Tests.Games.CookbookScenes;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>
/// Each rule of the cookbook works in a game that has no other, so none depends on another's handlers. The bot stands west of the border
/// at x = 0, and its target east of it. There are no faults, so every run must reach the goal.
/// </summary>
[Trait("Tier", "2")]
public sealed class LoneRuleTests
{
    private const double Z = 150;

    private static readonly ShortText Name = new("name");
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(0.4);

    private static readonly Dictionary<string, Func<MeshSimulator>> Scenes = new()
    {
        [nameof(Auctions)] = () => Alone(game => Auctions.Define(WithParcels(game), Period), Any<Recipient>(one => one.Parcels > 0))
            .WithBot(-1, Z, Does(new UseAuction(Name, Grain: 2, 0)), ("grain", 2)),
        [nameof(BodyTracking)] = () => Speaking(Alone(BodyTracking.Define, _ => true)),
        [nameof(Boots)] = () => Alone(Boots.Define, Any<Feet>(feet => feet.HasBoots)).WithBot(-1, Z, _ => default, ("boots", 1)),
        [nameof(Bows)] = () => Alone(Bows.Define, Any<Score>(score => score.Hits > 0))
            .WithEntity("target", 5, Z).WithBot(-1, Z, Shoots, ("arrow", 50)),
        [nameof(Charges)] = () => Alone(Charges.Define, HasDamage)
            .WithStructure(Upkeep.Wall, 2, Z).WithBot(-1, Z, Does(new Plant()), ("charge", 1)),
        [nameof(Claims)] = () => Alone(Claims.Define, world => IsDug(world, Z + 25) && !IsDug(world, Z))
            .WithStructure(Claims.Post, 1, Z).WithBot(-1, Z, Trespasses),
        [nameof(Clans)] = () => Alone(game => Clans.Define(WithParcels(game)), Any<Recipient>(one => one.Parcels > 0))
            .WithBot(-1, Z, Does(new UseClan(Name, ClanWish.Deposit, 5)), ("coin", 5)),
        [nameof(Clubs)] = () => Alone(game => Clubs.Define(WithFeet(game)), Any<Brawler>(one => one.BlowsTaken > 0))
            .WithBot(1, Z, _ => default).WithBot(-1, Z, bot => Act(bot, _ => bot.Perform(new Swing(), MeshSimulator.IdOfBot(0)))),
        [nameof(Grenades)] = () => Alone(Grenades.Define, world => IsDug(world, Z))
            .WithBot(-1, Z, Does(new Lob(new Vector3(2, 1, 0))), ("grenade", 1)),
        [nameof(Parties)] = () => Alone(Parties.Define, Any<Party>(party => party.Markers is var all && all[0].Place != default))
            .WithBot(-1, Z, Does(new JoinParty(Name))),
        [nameof(Pets)] = () => Alone(Pets.Define, world => world.All<Pet>().Any(pet => world.PlaceOf(pet.Id)?.X > 0))
            .WithBot(-3, Z, bot => Act(bot, bot.Tick > 100 ? bot.Towards(30, Z) : default, _ => bot.Perform(new Adopt()))),
        [nameof(Pickaxes)] = () => Alone(Pickaxes.Define, world => world.Units("gem") > 0).WithBot(-1, Z, Mines, ("stone", 16)),
        [nameof(Prospects)] = () => Alone(Prospects.Define, Any<Merchant>(_ => true)),
        [nameof(Signs)] = () => Alone(Signs.Define, Any<Inscription>(sign => !sign.Text.IsEmpty))
            .WithBot(-1, Z, Does(new Write(Name), "sign")).WithStructure("sign", 1, Z),
        [nameof(Stalls)] = () => Alone(Stalls.Define, Any<Recipient>(one => one.Parcels > 0))
            .WithStructure("stall", 1, Z, ("grain", 12)).WithBot(-1, Z, Does(new Buy(), "stall"), ("coin", 60)),
        [nameof(SupplyDrops)] = () => Alone(game => SupplyDrops.Define(WithParcels(game), Period), Any<Crate>(crate => crate.Drops > 1)),
        [nameof(Throwing)] = () => Alone(Throwing.Define, Any<Ball>(ball => ball.Throws > 0))
            .WithEntity("ball", 1, Z).WithBot(-1, Z, Throws),
        [nameof(Upkeep)] = () => Alone(game => Upkeep.Define(game, Period), HasDamage)
            .WithStructure(Upkeep.Wall, 1, Z).WithBot(-1, Z, _ => default),
    };

    public static TheoryData<string> Rules => [.. Scenes.Keys];

    [Fact]
    public void Every_rule_has_a_scene() => Assert.Equal(
        typeof(CookbookGame).Assembly.GetExportedTypes().Where(type => type.GetMethod("Define")?.IsStatic == true)
            .Select(type => type.Name).Order(),
        Scenes.Keys.Order());

    [Theory]
    [MemberData(nameof(Rules))]
    public void A_rule_works_alone_at_the_border_of_another_server(string rule)
    {
        var mesh = new WholeMesh(seed: 2, servers: 4, game: Scenes[rule]());
        mesh.Time.After(3 * Timeline.Second, () => Assert.NotEqual(OwnerAt(-1), OwnerAt(1)));

        Assert.Null(mesh.Run(8 * Timeline.Second, faults: null));
        Assert.Contains(GameLedger.FigureOf("it works"), mesh.Figures.Keys);

        string OwnerAt(double x) => mesh.Map.Regions.Values.Single(region => region.Id.Contains(ThinWorld.Beside(x, Z))).Owner.Server;
    }

    // No state shows a stream. The simulator checks that each of the two bots gets the other's frames.
    private static MeshSimulator Speaking(MeshSimulator simulator)
    {
        simulator.HasSpeakers = true;
        return simulator.WithBot(-1, Z, _ => default).WithBot(1, Z, _ => default);
    }

    private static MeshSimulator Alone(Action<GameBuilder> rule, Func<Census, bool> goal) =>
        new MeshSimulator(new GameDefinition(new LoneRule(rule))).Sometimes("it works", goal);

    // Several rules pay with the parcels of the stalls.
    private static GameBuilder WithParcels(GameBuilder game)
    {
        game.Players.With<Recipient>();
        return game.OnMessage<Parcel, Recipient>((_, _, ref recipient) => recipient.Parcels++);
    }

    // A blow stuns the feet of the boots.
    private static GameBuilder WithFeet(GameBuilder game)
    {
        game.Players.With<Feet>();
        return game;
    }

    private static Func<Census, bool> Any<TComponent>(Func<TComponent, bool> holds)
        where TComponent : unmanaged => world => world.All<TComponent>().Any(one => holds(one.Value));

    private static bool HasDamage(Census world) => world.Entities.Any(entity => entity.Structure is not null && entity.Blows > 0);

    private static bool IsDug(Census world, double z) =>
        world.EditedChunks.Keys.Any(chunk => chunk.Z == ChunkId.At(ThinWorld.Beside(0, z)).Z);

    private static Func<Bot, PlayerInput> Does<TAction>(TAction action, string? target = null)
        where TAction : unmanaged =>
        bot => Act(bot, _ => bot.Perform(action, target is null ? default : bot.Nearest(target)?.Id ?? default));

    private static PlayerInput Shoots(Bot bot) => Act(bot, _ => bot.Nearest("target") is { } target
        ? bot.Perform(new Shoot(target.Place.RelativeTo(bot.Place) - 0.8f * Vector3.UnitY))
        : default);

    // It digs within the claim first, and then beyond it.
    private static PlayerInput Trespasses(Bot bot) => Act(
        bot, bot.Tick > 100 && bot.Place.RelativeTo(default).Z < Z + 30 ? bot.Towards(-1, Z + 40, runs: true) : default,
        _ => new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 16, 3000, -400, 0, 0));

    private static PlayerInput Mines(Bot bot) => Act(bot, _ => bot.HeldIn(Hand.Right).IsNone
        ? bot.Perform(new Forge())
        : new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 16, 3000, -400, 0, 0));

    private static PlayerInput Throws(Bot bot) =>
        bot.HeldIn(Hand.Right).IsNone ? Does(new Grab(), "ball")(bot) : Does(new LetGo(Vector3.UnitY))(bot);

    private sealed class LoneRule(Action<GameBuilder> rule) : IGame
    {
        public void Define(GameBuilder game) => rule(game.Content(GameDefinition.Of<CookbookGame>().Content));
    }
}
