using System.Text.RegularExpressions;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>The simulator finds typical mistakes in a game like the template's, and says what to change.</summary>
public sealed class PlantedBugTests
{
    public enum Bug
    {
        None,
        GivesBeforeTaking,
        HasNoRefund,
        RefundsNothing,
        CapturesCounter,
    }

    [Theory]
    [InlineData(Bug.GivesBeforeTaking, "not true that wool adds up.*take them before they are sent")]
    [InlineData(Bug.HasNoRefund, @"Add game.OnUndelivered<Wool>")]
    [InlineData(Bug.RefundsNothing, "not true that wool adds up")]
    [InlineData(Bug.CapturesCounter, "The captured variable shorn in PlantedBugTests holds state outside components")]
    [Trait("Tier", "2")]
    public void A_strict_game_fails_within_its_first_seeds(Bug bug, string message) => Assert.Matches(
        $"(?s){message}", Assert.Throws<SimulationException>(() => FirstSeeds(bug).Count()).Message);

    [Fact]
    public void The_same_game_without_a_bug_passes_although_messages_expire() =>
        Assert.Contains(FirstSeeds(Bug.None), summary => Regex.IsMatch(summary, @" [1-9]\d* messages undelivered"));

    [Fact]
    public void What_the_simulator_grants_is_not_counted()
    {
        var wool = new ItemId(256);
        var census = new Census(new GameDefinition(new Flock(Bug.None, isStrict: true)));

        census.Add(new PlayerId(1), default, default, new PlayerGameState { Bag = default(Bag).With(wool, 5) }.Extension);
        census.Grants.Add(new Stock { [wool] = 3 });

        Assert.Equal(2, census.Units("wool"));
    }

    [Fact]
    public void Any_other_game_is_only_warned()
    {
        var summary = Simulator(new Flock(Bug.HasNoRefund, isStrict: false)).Run(seeds: 1);

        Assert.Contains("Warning: Whatever Wool stands for is lost", summary);
    }

    [Fact]
    public void Static_state_is_found_even_if_it_ends_as_it_began()
    {
        var state = new HiddenState(GameDefinition.Of<CountingGame>());

        CountingGame.Seen.Add(7);

        Assert.Equal(["CountingGame.Last", "CountingGame.Seen"], state.Findings().Select(finding => finding.Split(' ')[0]).Order());
    }

    [Fact]
    public void An_upgrade_is_checked_as_a_server_would()
    {
        var findings = GameReview.Findings(GameDefinition.Of<Changed>(), new GameDefinition(new Flock(Bug.None, isStrict: true))).ToArray();

        string[] expected = ["field 1 of component 1 'Fleece'", "Tame as the value 1", "game.Retire(2)", "item 256 'wool'"];
        Assert.All(expected, part => Assert.Contains(findings, finding => finding.Contains(part, StringComparison.Ordinal)));
    }

    // One at a time, and only as many as it takes. In about one seed of five, no message expires.
    private static IEnumerable<string> FirstSeeds(Bug bug) =>
        Enumerable.Range(1, 5).Select(seed => Simulator(new Flock(bug, isStrict: true)).Run(seeds: 1, seed));

    private static MeshSimulator Simulator(IGame game) => new MeshSimulator(new GameDefinition(game))
        .WithBot(-3, 20, Herd).WithBot(3, 22, Herd).WithEntity("sheep", 1, 21)
        .Always("wool adds up", world => world.Units("wool") + world.Pending<Wool>().Sum(wool => wool.Units) ==
            world.All<Fleece>().Sum(sheep => sheep.Value.Shorn));

    private static PlayerInput Herd(Bot bot) => bot.Towards(bot.Tick / 180 % 2 == 0 ? 4 : -4, 20) with
    {
        Action = bot.Tick % 45 == 0 && bot.Nearest("sheep") is { } sheep ? bot.Perform(new Shear(), sheep) : default,
    };

    private enum Mood : byte
    {
        Wild,
        Tame,
    }

    [Component(1, Seen.Nearby)]
    private record struct Fleece(uint Shorn, Mood Mood);

    [Component(2, Seen.BySelf)]
    private record struct Shepherd;

    [Action(1)]
    private record struct Shear;

    [Message(1, MayExpire = true)]
    private record struct Ask;

    [Message(2)]
    private record struct Wool(uint Units);

    private sealed class Flock(Bug bug, bool isStrict) : IGame
    {
        public void Define(GameBuilder game)
        {
            var shorn = 0;
            (isStrict ? game : game.Strict(false)).Players.With<Shepherd>();
            game.Content(GameContent.Standard.Extend("""{ "items": [{ "number": 256, "name": "wool", "grams": 1, "stack": 9 }] }"""));
            game.Walker(1, "sheep").With<Fleece>();
            game.OnAction<Shear>((c, _) =>
            {
                c.Give("wool", bug == Bug.GivesBeforeTaking ? 1u : 0);
                c.Send(c.Target, new Ask());
            });
            game.OnMessage<Ask, Fleece>((c, _, ref fleece) =>
            {
                shorn += bug == Bug.CapturesCounter ? 1 : 0;
                fleece.Shorn++;
                c.Send(c.Sender, new Wool(bug == Bug.GivesBeforeTaking ? 0u : 1));
            });
            game.OnMessage<Wool, Shepherd>((c, wool, ref _) => c.Give("wool", wool.Units));
            if (bug != Bug.HasNoRefund)
                game.OnUndelivered<Wool>((c, wool) => c.Give("wool", bug == Bug.RefundsNothing ? 0 : wool.Units));
        }
    }

    private sealed class Changed : IGame
    {
        private enum Mood : byte
        {
            Wild,
            Angry,
            Tame,
        }

        public void Define(GameBuilder game) => game.Walker(1, "sheep").With<Fleece>();

        [Component(1, Seen.Nearby)]
        private record struct Fleece(ushort Age, Mood Mood);
    }
}

internal sealed class CountingGame : IGame
{
    public static readonly string[] Names = ["unchanged"];

    public static List<int> Seen { get; } = [];

    public static int Last { get; set; }

    public void Define(GameBuilder game) => game.OnLoggedIn(_ => Last = Names.Length);
}
