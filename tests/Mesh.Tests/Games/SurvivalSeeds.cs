using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Samples;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>Bots that fight crawlers among structures on a region boundary, heal, die, and build and use doors.</summary>
internal static class SurvivalSeeds
{
    private const double Arena = 200;

    /// <summary>A bot stands here and does not fight back.</summary>
    private const double Ambush = 400;

    private const double Yard = -30;
    private const uint TicksPerAction = 20;

    public static MeshSimulator Simulator() => MeshSimulator.For<Survival>()
        .WithBot(-2, Arena, bot => Fight(bot, everyNth: 2), ("spear", 1), ("bandage", 3), ("soil", 64), ("chitin", 4))
        .WithBot(2, Arena + 25, bot => Fight(bot, everyNth: 40), ("stone", 640), ("bandage", 1), ("brick", 9))
        .WithBot(-1.5, Yard, bot => Keep(bot, side: -1), ("brick", 8), ("bandage", 30))
        .WithBot(2.5, Yard - 1, bot => Keep(bot, side: 1), ("bandage", 30))
        .WithEntity(Crawlers.Type, -8, Arena).WithEntity(Crawlers.Type, 12, Arena - 5).WithEntity(Crawlers.Type, -30, Arena - 9)
        .WithEntity(Crawlers.Type, -6, Arena + 26).WithEntity(Crawlers.Type, 9, Arena + 30).WithEntity(Crawlers.Type, -12, Arena + 35)
        .WithStructure("habitat", -3, Arena + 29).WithStructure("habitat", 1, Arena + 29).WithStructure("storage", -6, Arena)
        .WithEntity(Crawlers.Type, 500, 500)
        .WithBot(1, Ambush, _ => default)
        .WithEntity(Crawlers.Type, -2, Ambush).WithEntity(Crawlers.Type, 4, Ambush).WithEntity(Crawlers.Type, 1, Ambush + 3)
        .Always("everything with health is alive", census => census.All<Health>().All(one => one.Value.Left is > 0 and <= Health.Full))
        .Sometimes("a player dies", census => census.All<Deaths>().Any(player => player.Value.Count > 0))
        .Sometimes("a crawler is hurt", census => census.All<Health>().Any(one => one is { Id.IsPlayer: false, Value.Damage: > 0 }))
        .Sometimes("armour is made", census => census.Units("armour") > 0)
        .Sometimes("a door is locked", census => census.All<Door>().Any(door => door.Value.State == DoorState.Locked));

    // It walks to and fro over x = 0, and stands still now and then, so that crawlers catch up on either side.
    private static PlayerInput Fight(Bot bot, uint everyNth)
    {
        var z = bot.Place.RelativeTo(default).Z;
        var input = bot.Tick % 270 < 180 ? bot.Towards(bot.Tick / 270 % 2 == 0 ? 4 : -4, z) : default;
        var turn = bot.Tick / TicksPerAction;
        return bot.Tick % TicksPerAction != 0 ? input : input with
        {
            Action = (turn % 13) switch
            {
                1 => Craft(bot, "make a bandage"),
                3 => Craft(bot, "sew armour"),
                5 when bot.Own<Health>().Left < 50 => bot.Perform(new Heal()),
                7 => new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, bot.Nearest("chitin")?.Id.Value ?? 0),
                _ when turn % everyNth == 0 && bot.Nearest(Crawlers.Type) is { } crawler => bot.Perform(new Attack(), crawler),
                _ => default,
            },
        };
    }

    // Two stand on either side of x = 0, use one door, and pass bandages to each other.
    private static PlayerInput Keep(Bot bot, short side)
    {
        var (turn, bandage) = (bot.Tick / TicksPerAction, bot.Content.ItemNamed("bandage").Id);
        var action = (turn % 5, bot.Nearest("door")) switch
        {
            (0, null) => new PlayerAction(PlayerActionKind.Build, Hand.Right, default, 0, 0, 0, 1500, 128),
            (1, _) => new PlayerAction(PlayerActionKind.Drop, Hand.Right, default, 1, (short)(-1500 * side), 1200, -1500, 0).With(bandage),
            (2, _) => new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, bot.Nearest("bandage")?.Id.Value ?? 0),
            (_, { } door) => bot.Perform(new UseDoor((DoorState)(turn / 2 % 3)), door),
            _ => default,
        };
        return new PlayerInput(0, 0, 0, 0, PlayerButtons.None, bot.Tick % TicksPerAction == 0 ? action : default);
    }

    private static PlayerAction Craft(Bot bot, string name) =>
        new(PlayerActionKind.Craft, Hand.Right, default, 1, 0, 0, 0, (ulong)bot.Content.Recipes.Single(recipe => recipe.Name == name).Number);
}
