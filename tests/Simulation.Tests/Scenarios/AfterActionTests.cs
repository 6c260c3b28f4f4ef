using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary><c>AfterAction</c> for an action across a border, with a crash in each of its ticks.</summary>
[Trait("Tier", "2")]
public sealed class AfterActionTests
{
    private static readonly GameDefinition Game = new(new InlineGame(game => game.AfterAction((c, action) =>
    {
        c.Give("brick", 1);
        var item = action.Kind == PlayerActionKind.Dig ? "" : action.Item;
        c.Log($"{action.Kind} {action.Hand} {action.RadiusMetres} {item} {action.Target.Id.Value}");
    })));

    [Theory]
    [InlineData(PlayerActionKind.Dig, true)]
    [InlineData(PlayerActionKind.Dig, false)]
    [InlineData(PlayerActionKind.Fill, true)]
    [InlineData(PlayerActionKind.Fill, false)]
    public void It_runs_once_if_the_items_reach_the_player_and_otherwise_not(PlayerActionKind kind, bool killsOwnServer)
    {
        var outcomes = Enumerable.Range(0, 16).Select(tick => Run(kind, killsOwnServer, tick)).ToArray();

        Assert.True(outcomes.All(outcome => outcome.Runs == (outcome.HasItems ? 1 : 0)), string.Join(' ', outcomes));
        Assert.Equal((true, 1u), outcomes[^1]);
    }

    [Fact]
    public void It_is_told_what_was_done()
    {
        var mesh = new Scenario(servers: 3, seed: 31, game: new MeshSimulator(Game));
        mesh.Run(100);
        var (client, way) = RemoteActionTests.StandingBeforeTheFace(mesh);
        var place = client.Place.Offset(way, 1024, 0);
        mesh.Lay(mesh.RegionAt(place)!.Region, EntityRecord.AtRest(new BodyId(77), Material.Iron, 6400, place));
        mesh.Run(60);

        RemoteActionTests.Do(mesh, client, new PlayerAction(PlayerActionKind.Take, Hand.Left, default, 0, 0, 0, 0, 77));
        RemoteActionTests.Do(mesh, client, new PlayerAction(PlayerActionKind.Dig, Hand.Left, default, 16, way, 0, 0, 0));
        RemoteActionTests.Do(mesh, client, new PlayerAction(PlayerActionKind.Fill, Hand.Right, Material.Iron, 16, way, 0, 0, 0));

        Assert.Equal(
            ["Take Left 0 iron 77", "Dig Left 1  0", "Fill Right 1 iron 0"],
            mesh.Happenings.OfType<HandlerLogged>().Select(line => line.Text));
    }

    private static (bool HasItems, uint Runs) Run(PlayerActionKind kind, bool killsOwnServer, int tick)
    {
        var mesh = new Scenario(servers: 3, seed: 31, hasDisks: true, game: new MeshSimulator(Game));
        mesh.Run(100);
        var (client, way) = RemoteActionTests.StandingBeforeTheFace(mesh);
        mesh.Acting().SelectMany(owned => owned.Region.Players).Single().Add(Material.Titanium, 1000);
        mesh.Run(20);
        var before = Materials();
        var sequence = (uint)client.Made + 2;
        var action = new PlayerAction(kind, Hand.Right, kind == PlayerActionKind.Fill ? Material.Titanium : default, 16, way, 0, 0, 0);
        client.Behaviour = now => now == sequence ? new PlayerInput(0, 0, 0, 0, 0, action) : default;

        mesh.Run(2 + tick);
        mesh.Kill(mesh.RegionAt(client.Place.Offset(killsOwnServer ? 0 : way, 0, 0))!.Owner!);
        mesh.Run(90 * 6);

        // A fill sends all titanium, and the rest comes back.
        var hasItems = Materials() != before && client.Last.Inventory[(int)Material.Titanium] > 0;
        return (hasItems, client.Last.Inventory[Game.Content.ItemNamed("brick").Id.Number]);

        long Materials() => Enumerable.Range(0, Inventory.MaterialCount).Sum(material => client.Last.Inventory[material]);
    }
}
