using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>No player uses up a region's room for item drops or structures, and a full region stops nothing that takes things away.</summary>
public class SharesTests
{
    private static readonly Item Brick = Settler.Item("brick");
    private static readonly SimulationOptions Defaults = new();

    [Fact]
    public void What_a_player_drops_in_one_place_becomes_one_pile()
    {
        var mesh = new Scenario(servers: 1, seed: 71);
        var (player, other) = (new Settler(mesh, 1), new Settler(mesh, 2));
        player.Stand(40, 40);
        other.Stand(43, 40);
        var (place, material) = (Settler.Ground(mesh, 41.5, 40).Offset(0, 800, 0), mesh.Material());

        other.At(PlayerActionKind.Drop, place, Brick, 1);
        var answers = Enumerable.Range(0, 100).Select(_ => player.At(PlayerActionKind.Drop, place, Brick, 1)).ToArray();

        Assert.Equal([1u, 100], mesh.AllLumps().Where(lump => lump.Item == Brick).Select(lump => lump.Units).Order().ToArray());
        Assert.Equal(material, mesh.Material());
        Assert.Equal(100u, other.Do(PlayerActionKind.Take, answers[^1].Body).Gained[Brick.Number]);
    }

    [Theory]
    [InlineData("the owner dies")]
    [InlineData("all die")]
    [InlineData("it is divided")]
    [Trait("Tier", "2")]
    public void A_player_whose_share_of_item_drops_is_used_up_hinders_nobody(string what)
    {
        var mesh = new Scenario(servers: 3, seed: 72, hasDisks: true);
        var (litterer, other) = (new Settler(mesh, 1), new Settler(mesh, 2));
        litterer.Stand(200, 200);
        other.Stand(200, 204);
        var region = litterer.Player.Region.Id;
        Litter(mesh, region, Defaults.DropsPerOwnerMax - 1, litterer.Id);
        Assert.Equal(ActionRefusal.None, Drop(mesh, litterer, Material.Iron));

        mesh.Run(180);
        BuildersTests.Afflict(mesh, region, what);
        mesh.Run(90 * 12);

        Assert.Equal(ActionRefusal.Full, Drop(mesh, litterer, Material.Coal));
        Assert.Equal(ActionRefusal.None, Drop(mesh, litterer, Material.Iron));
        Assert.Equal(ActionRefusal.None, Drop(mesh, other, Material.Coal));
    }

    [Fact]
    public void Litter_that_rolls_over_a_border_counts_there()
    {
        var mesh = new Scenario(servers: 2, seed: 73);
        var litterer = new Settler(mesh, 1);
        litterer.Stand(200, 1);
        var neighbour = RegionId.At(Settler.Ground(mesh, 200, -3));
        Litter(mesh, neighbour, Defaults.DropsPerOwnerMax - 1, litterer.Id, z: -200);

        litterer.At(PlayerActionKind.Drop, Settler.Ground(mesh, 199, -3).Offset(0, 500, 0), Material.Iron, 1);
        litterer.At(PlayerActionKind.Drop, Settler.Ground(mesh, 201, -3).Offset(0, 500, 0), Material.Coal, 1);
        mesh.Run(180);

        var bodies = mesh.Acting().Single(owned => owned.Region.Id == neighbour).Region.Entities;
        Assert.Equal(Defaults.DropsPerOwnerMax, Enumerable.Range(0, bodies.Count).Count(row => bodies[row].DroppedBy == litterer.Id));
        Assert.Equal(Defaults.DropsPerOwnerMax + 1, mesh.AllLumps().Count(lump => lump.DroppedBy == litterer.Id));
    }

    [Fact]
    public void Accounts_that_build_all_they_can_leave_room_for_the_next()
    {
        var mesh = new Scenario(servers: 1, seed: 74);
        var newcomer = new Settler(mesh, 1);
        var (x, z) = Settler.Site(mesh, i => (200 + i, 180), ("storage", 0, 0), ("storage", 0, 3));
        newcomer.Stand(x - 3, z);
        var (bodies, kind, count) = (newcomer.Player.Region.Entities, Settler.Kind("storage"), 0ul);
        for (var account = 2ul; account < 10; account++)
        {
            var first = count;
            for (; Storage(count, account) is var lump && bodies.IsWithinShare(lump, Defaults); count++)
                Assert.Equal(BodyRefusal.None, bodies.Add(lump));
            Assert.InRange((int)(count - first), 1, Defaults.StructuresPerOwnerMax);
        }

        newcomer.Build("storage", x, z);
        newcomer.Build("storage", x, z + 3);
        var last = new Settler(mesh, 2);
        Assert.Equal(ActionRefusal.Full, last.TryBuild("storage", Settler.Site(mesh, i => (x + 5 + i, z), ("storage", 0, 0)).X, z).Refusal);

        EntityRecord Storage(ulong i, ulong owner) => new(
            BuildRules.Standing(kind, new BodyId(i + 1), Settler.Ground(mesh, 300 + i % 32 * 2, 300 + i / 32 * 2), 0), kind.Item, 1, new Structure(new(owner)));
    }

    [Fact]
    [Trait("Tier", "2")]
    public void A_region_full_of_item_drops_stops_neither_destruction_nor_a_dig_from_its_neighbour()
    {
        var mesh = new Scenario(servers: 1, seed: 75);
        var player = new Settler(mesh, 1);
        var (x, z) = Settler.Site(mesh, i => (200 + i, 40), ("storage", 0, 0));
        var storage = player.Build("storage", x, z);
        player.Use(storage, PlayerActionKind.Store, Material.Iron, 3);
        var region = player.Player.Region;
        Litter(mesh, region.Id, region.Entities.RoomForDrops, default);

        ActionAnswer last;
        do
            last = player.Do(PlayerActionKind.Strike, storage);
        while (last.Spent > 0);
        Assert.Equal((ActionRefusal.None, 192u), (last.Refusal, last.Gained[(int)Material.Iron]));

        player.Give();
        var material = mesh.Material();
        player.Stand(x, -3);
        Assert.Equal(ActionRefusal.None, player.At(PlayerActionKind.Dig, Settler.Ground(mesh, x, 1), size: 8).Refusal);
        Assert.Equal(material, mesh.Material());
    }

    [Fact]
    [Trait("Tier", "2")]
    public void Litter_without_an_owner_is_merged_and_none_of_it_is_lost()
    {
        var mesh = new Scenario(servers: 1, seed: 76);
        var player = new Settler(mesh, 1);
        player.Stand(200, 200);
        var region = player.Player.Region;
        Litter(mesh, region.Id, region.Entities.RoomForDrops, default, metresApart: 0.4);
        var material = mesh.Material();

        mesh.Run(90 * 15);

        Assert.InRange(region.Entities.DropCount, 1, RegionEntities.CountMax / 2);
        Assert.Equal(material, mesh.Material());
        Assert.Equal(ActionRefusal.None, Drop(mesh, player, Material.Iron));
    }

    [Fact]
    public void Players_and_structures_are_seen_through_any_amount_of_litter()
    {
        var mesh = new Scenario(servers: 1, seed: 77);
        var (player, other) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var (x, z) = Settler.Site(mesh, i => (300 + i, 250), ("storage", 0, 0));
        player.Stand(252, 252);
        Litter(mesh, player.Player.Region.Id, 400, default, metresApart: 0.2);
        mesh.Run(90);

        var storage = other.Build("storage", x, z);
        mesh.Run(90);

        Assert.Single(player.Client.AvatarsSeen);
        Assert.Contains(player.Client.BodiesSeen, body => body.Id.Value == storage);
        Assert.InRange(player.Client.BodiesSeen.Length, 200, 254);
    }

    [Fact]
    public void An_operator_removes_structures_and_item_drops_for_good()
    {
        var mesh = new Scenario(servers: 3, seed: 78, hasDisks: true);
        var factory = new Factory(mesh, i => (30 + i, 1.5));
        factory.Put(10);
        Drop(mesh, factory.Owner, Material.Iron);
        Litter(mesh, RegionId.At(Settler.Ground(mesh, 250, 250)), 300, factory.Owner.Id);
        var others = mesh.AllLumps().Count(lump => lump.Owner.IsNone);

        mesh.Directives = new Directives { Removals = [.. mesh.AllLumps().Where(lump => !lump.Owner.IsNone).Select(lump => lump.Body.Id.Value)] };
        mesh.Run(90 * 3);
        mesh.Directives = new Directives();
        TotalCrashTests.KillAll(mesh);
        mesh.Run(90 * 12);

        Assert.Equal(others, mesh.AllLumps().Count());
    }

    [Theory]
    [InlineData(40)]
    [InlineData(-3)]
    public void Digging_up_what_was_filled_in_earns_nothing(double z)
    {
        var mesh = new Scenario(servers: 2, seed: 79, hasDisks: true);
        var player = new Settler(mesh, 1);
        player.Stand(200, z);
        var place = Settler.Ground(mesh, 200, z + 4.5).Offset(0, 300, 0);
        Assert.Equal(ActionRefusal.None, player.At(PlayerActionKind.Dig, place, size: 12).Refusal);
        var earned = player.Client.Last.Progress.Experience;

        for (var i = 0; i < 5; i++)
        {
            Assert.True(player.At(PlayerActionKind.Fill, place, Material.Soil, 12).Spent > 0);
            Assert.Equal(ActionRefusal.None, player.At(PlayerActionKind.Dig, place, size: 12).Refusal);
        }

        Assert.True(earned > 0);
        Assert.Equal(earned, player.Client.Last.Progress.Experience);
    }

    private static ActionRefusal Drop(Scenario mesh, Settler player, Item item)
    {
        player.Refill();
        var feet = player.Player.Place;
        return player.At(PlayerActionKind.Drop, Settler.Ground(mesh, feet.X / 1024.0 - 1, feet.Z / 1024.0).Offset(0, 400, 0), item, 1).Refusal;
    }

    // Sleeping bricks in rows that begin at x = 250.
    private static void Litter(Scenario mesh, RegionId region, int count, PlayerId owner, double metresApart = 2, double z = 250)
    {
        for (var i = 0; i < count; i++)
        {
            var place = Settler.Ground(mesh, 250 + i % 32 * metresApart, z + i / 32 * metresApart).Offset(0, 60, 0);
            var brick = EntityRecord.AtRest(new BodyId((ulong)i + 1), Brick, 1, place);
            mesh.Lay(region, brick with { Body = brick.Body with { IsAsleep = true }, DroppedBy = owner });
        }
    }
}
