using System.Globalization;
using PlanetarySurvival.Game;
using PlanetarySurvival.Mesh_Tests.Whole;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>
/// The whole mesh with a game. As in <c>WholeMeshTests</c>, <c>PLANETARY_SEEDS</c> and <c>PLANETARY_FIRST_SEED</c> choose the seeds, and
/// <c>PLANETARY_SEED</c> writes the events of one to a file.
/// </summary>
public sealed class GameSeedTests(ITestOutputHelper output)
{
    [Fact]
    public void No_trouble_breaks_the_survival_game() => Run(SurvivalSeeds.Simulator());

    [Fact]
    [Trait("Tier", "2")]
    public void Messages_take_effect_once_between_entities_of_all_kinds() => Run(Market.Simulator());

    [Fact]
    [Trait("Tier", "2")]
    public void A_rolling_update_keeps_what_the_older_build_does_not_know() => Run(Market.Simulator().UpgradingFrom(GameDefinition.Of<Market.First>()));

    [Fact]
    [Trait("Tier", "2")]
    public void A_rolling_update_that_replaces_a_component_doubles_nothing() => Run(Gifts.Simulator());

    [Fact]
    [Trait("Tier", "2")]
    public void Materials_add_up_among_builders_and_woodcutters_on_a_border() => Run(Settlers.Simulator());

    [Fact]
    [Trait("Tier", "2")]
    public void Speakers_are_heard_in_order_and_never_in_spite_of_a_mute_or_block() => Run(Talkers.Simulator());

    public static TheoryData<string> Scenes => [.. CookbookScenes.Names];

    // Only two to four seeds in ten meet all goals of three scenes, so they need more of them.
    [Theory]
    [MemberData(nameof(Scenes))]
    [Trait("Tier", "2")]
    public void No_trouble_breaks_a_rule_of_the_cookbook(string scene) =>
        Run(CookbookScenes.Simulator(scene), seeds: scene is "stalls and signs" or "claims and grenades" or "parties" ? 16 : 5);

    [Fact]
    [Trait("Tier", "2")]
    public void Items_add_up_exactly_in_the_whole_cookbook() => Run(CookbookScenes.Simulator(CookbookScenes.Names), seeds: 16);

    [Fact]
    public void A_broken_invariant_and_a_goal_that_is_missed_are_named()
    {
        var simulator = SurvivalSeeds.Simulator().Always("nobody owns armour", census => census.Units("armour") == 0).Sometimes("pigs fly", _ => false);

        var message = Assert.Throws<SimulationException>(() => simulator.Run(seeds: 1)).Message;

        Assert.Matches("seed 1, .* not true that nobody owns armour", message);
        Assert.Contains("In no seed: pigs fly", message);
    }

    [Theory]
    [InlineData(Rule.TargetRefusesEntities, 1)]
    [InlineData(Rule.TargetTakesEntities, 1)]
    [Trait("Tier", "2")]
    internal void Without_a_transfer_rule_messages_are_lost_or_doubled(Rule without, int lastSeed)
    {
        var game = Market.Simulator();
        var seed = Mutation.DetectingSeed(lastSeed, 30, "G2:", seed => Swarm.Run(seed, without, out _, game: game));

        Assert.Null(Swarm.Run(seed, Rule.None, out _, faultsFor: without, game: game));
    }

    private static int? Number(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : null;

    private void Run(MeshSimulator simulator, int seeds = 8)
    {
        if (Number("PLANETARY_SEED") is not { } seed)
        {
            output.WriteLine(simulator.Run(Number("PLANETARY_SEEDS") ?? Soak.Or(seeds, 300), Number("PLANETARY_FIRST_SEED") ?? 1));
            return;
        }

        var path = Path.Combine(Path.GetTempPath(), $"seed-{seed}.txt");
        using var log = File.CreateText(path);
        output.WriteLine($"The events are in {path}.");
        simulator.Replay(seed, log);
    }
}
