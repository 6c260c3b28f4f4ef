using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Queries;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>What players find after all game servers were down.</summary>
[Trait("Tier", "2")]
public sealed class RestartTests
{
    /// <summary>Nobody is left to be the backup: what the player was told to be safe is in the journals, and newer there than in the database.</summary>
    [Fact]
    public async Task After_the_death_of_all_game_servers_at_once_a_player_is_back_where_it_was_with_what_it_had()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        await using var walker = await Walker.EnterAsync(mesh, "phoenix");
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client.Inventory.Total >= 3, "has gathered something");
        await walker.SettleAsync();
        var (place, inventory) = walker.Read(client => (client.Position, client.Inventory));

        var servers = (await mesh.MeshAsync()).Servers.Select(server => server.Name).ToArray();
        await mesh.KillAsync(servers);

        await walker.UntilAsync(client => client.State != ClientState.Playing, "notices");
        await mesh.StartAsync(servers);
        await walker.UntilAsync(client => client.State == ClientState.Playing, "plays again");
        Assert.True(walker.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, walker.Read(client => client.Inventory));
        Assert.Equal(0, walker.Read(client => client.Statistics.InputsSafeBroken));
        await mesh.UntilAsync(now => now.Servers.Count(other => other is { State: "ready", Regions: > 0 }) == servers.Length, "all servers are back");
    }

    [Fact]
    public async Task A_stop_and_a_start_of_everything_bring_back_place_inventory_ground_and_machines_with_what_they_made_meanwhile()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        var founder = await Walker.EnterAsync(mesh, "founder", spawn: Factory.Site);
        Factory factory;
        Vector3 hole;
        await using (founder)
        {
            founder.Read(client => client.Origin = Surroundings.Pole(client.Planet!));
            factory = await Factory.BuildAsync(founder);
            hole = founder.Read(client => Floor(client, client.Feet + 4 * factory.Ahead));
            var dug = await founder.DoAsync(client => client.Dig(hole, 0.75f));
            Assert.Equal((ActionOutcome.Done, ActionRefusal.None), (dug.Outcome, dug.Refusal));
            await founder.UntilAsync(client => Depth(client, hole) < 0, "sees its hole");
            await founder.SettleAsync();
        }

        await mesh.RestartAsync();

        await using var again = await Walker.EnterAsync(mesh, "founder");
        again.Read(client => client.Origin = Surroundings.Pole(client.Planet!));
        Assert.True(again.Read(client => client.Position).DistanceMetres(founder.Client.Position) < 0.01);
        Assert.Equal(founder.Client.Inventory, again.Read(client => client.Inventory));
        await again.UntilAsync(client => Depth(client, hole) == Depth(founder.Client, hole), "sees the same hole");
        again.Behaviour = _ => default;
        await factory.AssertWorkedOnAsync(again);
    }

    /// <summary>The ground above or below a place: it may be a slope.</summary>
    private static Vector3 Floor(GameClient client, Vector3 place)
    {
        Assert.True(GroundQueries.TryFloor(client.Field!, WorldPosition.From(client.Origin, place), boundMetres: 10, out var floor));
        return floor.RelativeTo(client.Origin);
    }

    private static float Depth(GameClient client, Vector3 place) => GroundQueries.Depth(client.Field!, client.Origin, place);
}
