using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>A game in which each player gets one gift. Its second build replaces the component that remembers it.</summary>
internal static class Gifts
{
    public static MeshSimulator Simulator() => new MeshSimulator(GameDefinition.Of<Second>())
        .UpgradingFrom(GameDefinition.Of<First>())
        .WithBot(-1, 30, Beg).WithBot(1, 34, Beg).WithBot(-1, -30, Beg)
        .Always("nobody gets two gifts", census => census.Units("gift") <= 3)
        .Sometimes("a gift is remembered after the update", census => census.All<Presents>().Any(one => one.Value.Count > 0));

    private static PlayerInput Beg(Bot bot) => CookbookScenes.Act(
        bot, bot.Towards(bot.Tick / 150 % 2 == 0 ? 4 : -4, bot.Place.RelativeTo(default).Z), _ => bot.Perform(new Ask()));

    private static GameBuilder WithGift(GameBuilder game) =>
        game.Content(GameContent.Standard.Extend("""{ "items": [{ "number": 256, "name": "gift", "grams": 1, "stack": 9 }] }"""));

    [Component(1, Seen.Never)]
    private record struct Present(bool IsGiven);

    [Component(2, Seen.Never)]
    private record struct Presents(int Count);

    [Action(1)]
    private record struct Ask;

    private sealed class First : IGame
    {
        public string Name => nameof(Gifts);

        public void Define(GameBuilder game)
        {
            game.Players.With<Present>();
            WithGift(game).OnAction<Ask>((c, _) =>
            {
                c.Give("gift", c.Get<Present>().IsGiven ? 0u : 1);
                c.Get<Present>().IsGiven = true;
            });
        }
    }

    private sealed class Second : IGame
    {
        public string Name => nameof(Gifts);

        public void Define(GameBuilder game)
        {
            game.Players.With<Presents>();
            game.Replaces<Present, Presents>((_, ref presents) => presents.Count = 1);
            WithGift(game).OnAction<Ask>((c, _) =>
            {
                c.Give("gift", c.Get<Presents>().Count > 0 ? 0u : 1);
                c.Get<Presents>().Count = 1;
            });
        }
    }
}
