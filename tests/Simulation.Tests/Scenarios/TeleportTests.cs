using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>A player is moved exactly once, with all that it carries, to a place where it can move.</summary>
public class TeleportTests
{
    [Theory]
    [InlineData(1, 900, 700)]
    [InlineData(1, -900, 700)]
    [InlineData(3, -900, -700)]
    public void A_player_is_moved_once_to_any_region(int servers, double x, double z)
    {
        var mesh = new Scenario(servers, seed: 91, hasDisks: true);
        var (player, witness) = (new Settler(mesh, 1), new Settler(mesh, 2));
        player.Stand(200, 200);
        witness.Stand(205, 200);
        var carried = player.Client.Last.Inventory;
        var surface = mesh.Acting().First().World.Context.Planet.Surface(WorldPosition.FromMetres(x, 8000, z));

        // Inside the rock.
        mesh.Teleports.Add(new TeleportOrder(player.Id, 7, surface.Offset(0, -3 * WorldPosition.UnitsPerMetre, 0)));
        mesh.Run(135);

        Assert.InRange(Seen(player).DistanceMetres(surface), 0, 1.5);
        Assert.Equal((carried, 0, 0), (player.Client.Last.Inventory, player.Client.Losses, witness.Client.AvatarsSeen.Length));
        Assert.Empty(mesh.Teleports.Open);
        player.Client.Behaviour = _ => new PlayerInput(0, 127, 0, 0, 0);
        mesh.Run(270);
        Assert.True(Seen(player).DistanceMetres(surface) > 4);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_player_is_sent_the_terrain_edits_at_the_destination(int servers)
    {
        var mesh = new Scenario(servers, seed: 95);
        var (player, digger) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var hole = Settler.Ground(mesh, -202, -200);
        player.Stand(200, 200);
        digger.Stand(-200, -200);
        Assert.Equal(ActionRefusal.None, digger.At(PlayerActionKind.Dig, hole, size: 16).Refusal);
        mesh.Run(45);
        Assert.Equal(0ul, player.Client.Ground.StampOf(ChunkId.At(hole)));

        mesh.Teleports.Add(new TeleportOrder(player.Id, 1, Settler.Ground(mesh, -210, -200)));
        mesh.Run(180);

        Assert.NotEqual(0ul, player.Client.Ground.StampOf(ChunkId.At(hole)));
    }

    [Fact]
    public void A_player_whose_spawn_point_is_built_over_returns_to_the_ground_beside_it()
    {
        var mesh = new Scenario(servers: 3, seed: 92);
        var (player, griefer) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var spawn = mesh.Acting().First().World.Context.Planet.SpawnPlace(player.Id);
        player.Stand(-300, 300);
        griefer.Build("habitat", spawn.X / 1024.0, spawn.Z / 1024.0);

        mesh.Teleports.Add(new TeleportOrder(player.Id, 1, Place: null));
        mesh.Run(270);

        Assert.InRange(Seen(player).DistanceMetres(spawn), 2.4, 6);
        Assert.InRange(Seen(player).DistanceMetres(mesh.Planet.Surface(Seen(player))), 0, 0.5);
    }

    [Fact]
    public void A_full_server_has_reserved_seats_for_players_who_are_in_the_world_already()
    {
        var mesh = new Scenario(servers: 3, seed: 97, options: new SimulationOptions { PlayersPerServerMax = 1, ReservedSeats = 2 });
        mesh.Run(90);
        var place = Settler.Ground(mesh, 200, 200);
        var full = mesh.RegionAt(place)!.Owner;
        var ids = Enumerable.Range(1, 99).Select(id => new PlayerId((ulong)id))
            .Where(id => mesh.RegionAt(mesh.Planet.SpawnPlace(id))!.Owner != full);

        foreach (var id in ids.Take(4))
        {
            mesh.Join(id.Value);
            mesh.Teleports.Add(new TeleportOrder(id, 1, place));
            mesh.Run(270);
        }

        Assert.Equal([true, true, true, false], mesh.Clients.Select(client => client.Server!.Name == full));
    }

    [Fact]
    public void An_order_that_the_database_does_not_finish_is_not_carried_out_again()
    {
        var mesh = new Scenario(servers: 1, seed: 93);
        var player = new Settler(mesh, 1);
        var order = new TeleportOrder(player.Id, 1, Settler.Ground(mesh, 200, 200));
        mesh.Teleports.Add(order);
        mesh.Run(135);
        player.Stand(220, 200);

        mesh.Teleports.Add(order);
        mesh.Run(135);

        Assert.InRange(Seen(player).DistanceMetres(Settler.Ground(mesh, 220, 200)), 0, 1);
        Assert.Empty(mesh.Teleports.Open);
    }

    [Fact]
    [Trait("Tier", "2")]
    public void A_teleport_is_not_repeated_after_a_long_database_outage_in_which_the_player_has_reached_a_third_server()
    {
        var mesh = new Scenario(servers: 3, seed: 96, hasDisks: true);
        var player = new Settler(mesh, 1);
        player.Stand(200, 200);
        mesh.Run(180);
        var visited = new HashSet<string> { player.Client.Server!.Name };
        mesh.Teleports.Add(new TeleportOrder(player.Id, 1, Settler.Ground(mesh, 200, -200)));
        mesh.RunUntil(() => player.Player.Crossing.Teleport is not null);
        mesh.Database.Answers = false;
        mesh.Run(180, () => visited.Add(player.Client.Server!.Name));
        var z = Enumerable.Range(-9, 18).Select(i => 20 * i + 10)
            .First(z => !visited.Contains(mesh.RegionAt(Settler.Ground(mesh, -200, z))!.Owner!));
        player.Stand(-200, z);

        mesh.Run(90 * 70);
        Assert.DoesNotContain(player.Client.Server!.Name, visited);
        mesh.Database.Answers = true;
        mesh.Run(270);

        Assert.InRange(Seen(player).DistanceMetres(Settler.Ground(mesh, -200, z)), 0, 2);
        Assert.Empty(mesh.Teleports.Open);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Tier", "2")]
    public void A_teleport_is_completed_whenever_its_source_or_target_dies(bool sourceDies)
    {
        foreach (var tick in Sweep.Ticks(65))
        {
            var mesh = new Scenario(servers: 3, seed: 94, hasDisks: true);
            var player = new Settler(mesh, 1);
            player.Stand(200, 200);
            mesh.Run(180);
            var (place, material) = (Settler.Ground(mesh, 200, -200), mesh.Material());
            mesh.Teleports.Add(new TeleportOrder(player.Id, 1, place));
            while (player.Player.Crossing.TeleportAtTick is null)
                mesh.Run(1);
            mesh.Run(42 + tick / 5);

            mesh.Kill(mesh.RegionAt(sourceDies ? Settler.Ground(mesh, 200, 200) : place)!.Owner!);
            mesh.Run(90 * 12);

            Assert.True(Seen(player).DistanceMetres(place) < 1 && mesh.Teleports.Open.Count == 0, $"{mesh.At}: not at the destination");
            Assert.Equal(material, mesh.Material());
        }
    }

    private static WorldPosition Seen(Settler player) => WorldPosition.From(player.Client.Last.Region.Origin, player.Client.Last.Body.Position);
}
