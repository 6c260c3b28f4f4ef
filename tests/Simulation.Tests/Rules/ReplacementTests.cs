using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary><c>Replaces</c> and <c>Retire</c>. <c>GameSeedTests</c> runs one through rolling updates.</summary>
public sealed class ReplacementTests
{
    private static readonly GameDefinition Before = new(new InlineGame(game => game.Static(1, "box", BodyShape.Sphere(1)).With<Stats>()));

    [Fact]
    public void A_split_fills_both_components()
    {
        var rig = Open([1, 2, 5, 9], game => game
            .Replaces<Stats, Health>((old, ref now) => now.Points = old.Health)
            .Replaces<Stats, Purse>((old, ref now) => now.Coins = old.Coins));

        Assert.Equal([2, 1, 5, 3, 1, 9], Stored(rig));
    }

    [Fact]
    public void A_merge_reads_both_components()
    {
        var rig = Open([1, 2, 5, 9, 4, 1, 20], game => game
            .Replaces<Stats, Purse>((old, ref now) => now.Coins += old.Coins)
            .Replaces<Wallet, Purse>((old, ref now) => now.Coins += old.Coins));

        Assert.Equal([3, 1, 29], Stored(rig));
    }

    [Theory]
    [InlineData(new byte[] { 1, 2, 5, 9 }, 20)]
    [InlineData(new byte[] { 4, 1, 7 }, 14)]
    public void A_chain_runs_in_its_own_order_from_any_link(byte[] stored, byte coins)
    {
        var rig = Open(stored, game => game
            .Replaces<Wallet, Purse>((old, ref now) => now.Coins = (byte)(2 * old.Coins))
            .Replaces<Stats, Wallet>((old, ref now) => now.Coins = (byte)(old.Coins + 1)));

        Assert.Equal([3, 1, coins], Stored(rig));
    }

    [Fact]
    public void A_circle_is_refused()
    {
        var problem = Assert.Throws<InvalidOperationException>(() =>
            Define(game => game.Replaces<Stats, Wallet>((_, ref _) => { }).Replaces<Wallet, Stats>((_, ref _) => { })));

        Assert.Equal("Replaces<Stats, Wallet> and Replaces<Wallet, Stats> replace in a circle.", problem.Message);
    }

    [Theory]
    [InlineData("has the old components")]
    [InlineData("has not recorded the change")]
    [InlineData("may have servers of 1.2")]
    public void Nothing_is_converted_retired_or_used_while_another_server_may_have_the_old_component(string mesh)
    {
        var game = Define(game => game.Retire(4).Replaces<Stats, Purse>((old, ref now) => now.Coins = old.Coins));
        var rig = new GameRig(game);
        var builds = mesh switch
        {
            "has the old components" => MeshBuilds.Of(game) with { Components = ComponentSet.Of(1, 2, 3, 4) },
            "has not recorded the change" => MeshBuilds.Of(game) with { GivenUp = default },
            _ => MeshBuilds.Unknown,
        };
        rig.OwnerHost.Input = new() { Builds = builds };
        var player = rig.Join(GameRig.Beside(10, 10));
        player.State.Game.Components = [1, 2, 5, 9, 4, 1, 7];

        Assert.Equal((ActionRefusal.TooSoon, ActionRefusal.None), (player.Perform(new Earn()), player.Perform(new Heal())));
        Assert.Equal([1, 2, 5, 9, 2, 1, 1, 4, 1, 7], player.State.Game.Components.ToArray());
        Assert.Equal("The handler waits until every server's build knows Purse.", Assert.Single(rig.Lines));

        rig.OwnerHost.Input = new() { Builds = MeshBuilds.Of(game) };
        Assert.Equal(ActionRefusal.None, player.Perform(new Earn()));
        Assert.Equal([2, 1, 1, 3, 1, 10], player.State.Game.Components.ToArray());
    }

    [Fact]
    public void A_replacement_that_an_earlier_release_has_made_does_not_wait_for_its_servers()
    {
        var game = Define(game => game.Replaces<Stats, Purse>((_, ref _) => { }));

        var changes = new ComponentChanges(game, MeshBuilds.Unknown, new RecordedComponents(ComponentSet.Of(1, 3), default));

        Assert.True(changes.MayRun(game.Replacements[0]) && !changes.IsWaiting(game.Replacements[0].New));
    }

    [Fact]
    public void A_build_that_comes_back_does_not_use_a_component_that_was_given_up()
    {
        var game = Define(_ => { });
        var rig = new GameRig(game);
        rig.OwnerHost.Input = new() { Builds = MeshBuilds.Of(game) with { GivenUp = ComponentSet.Of(3) } };
        var player = rig.Join(GameRig.Beside(10, 10));

        Assert.Equal((ActionRefusal.TooSoon, ActionRefusal.None), (player.Perform(new Earn()), player.Perform(new Heal())));
        Assert.Equal("The handler waits until this server runs the build that has replaced or retired Purse.", Assert.Single(rig.Lines));
    }

    [Fact]
    public void A_server_knows_from_the_database_what_was_given_up_before_a_leader_answers()
    {
        var changes = new ComponentChanges(Before, MeshBuilds.Unknown, new RecordedComponents(default, ComponentSet.Of(1)));

        Assert.True(changes.IsGivenUp(Layout.Of<Stats>(Layout.Roles.Component)));
    }

    private static GameRig Open(byte[] stored, Action<GameBuilder> define)
    {
        var box = GameRig.Entity(Before, "box", 7, GameRig.Beside(10, 10)) with { Components = new EntityComponents(stored) };
        return new GameRig(Define(define), [box]);
    }

    private static byte[] Stored(GameRig rig)
    {
        var components = rig.Entities.Single().Components;
        return components.Bytes.ToArray();
    }

    private static GameDefinition Define(Action<GameBuilder> define) => new(new InlineGame(game =>
    {
        game.Static(1, "box", BodyShape.Sphere(1)).With<Health>().With<Purse>();
        game.Players.With<Health>().With<Purse>();
        game.OnAction<Earn>((c, _) => c.Get<Purse>().Coins++);
        game.OnAction<Heal>((c, _) => c.Get<Health>().Points++);
        define(game);
    }));

    [Component(1, Seen.Nearby)]
    private record struct Stats(byte Health, byte Coins);

    [Component(2, Seen.Nearby)]
    private record struct Health(byte Points);

    [Component(3, Seen.Nearby)]
    private record struct Purse(byte Coins);

    [Component(4, Seen.Nearby)]
    private record struct Wallet(byte Coins);

    [Action(1)]
    private record struct Earn;

    [Action(2)]
    private record struct Heal;
}
