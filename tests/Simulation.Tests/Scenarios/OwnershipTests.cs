using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Building;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Only an owner and the owner's friends take from a structure, by hand or by machine, and walls protect what is behind them.</summary>
public class OwnershipTests
{
    private static readonly (string, double, double)[] Line = [("storage", 0, -2.8), ("conveyor", 0, 0), ("storage", 0, 2.8)];

    [Fact]
    public void The_replica_of_an_owner_that_is_proven_dead_does_not_wait_for_the_fencing_token()
    {
        var mesh = new Scenario(servers: 2, seed: 3, hasDisks: true);
        mesh.Run(400);
        mesh.DatabaseTicksMax = 40;

        mesh.Kill("game-server-0");
        mesh.Run(90, () => Assert.All(mesh.Regions, region => Assert.True(region.Open)));

        Assert.All(mesh.Regions, region => Assert.Equal("game-server-1", region.Owner));
        Assert.Equal(mesh.Regions.Count(), mesh.Acting().Count());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_conveyor_takes_from_another_players_storage_only_while_they_are_friends(bool isAcrossBorder)
    {
        var mesh = new Scenario(servers: 3, seed: 61);
        var (owner, other) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var (x, z) = Settler.Site(mesh, i => (30 + i, isAcrossBorder ? 1 : 40), Line);
        var (source, target) = (owner.Build("storage", x, z - 2.8), other.Build("storage", x, z + 2.8));
        owner.Use(source, PlayerActionKind.Store, Material.Iron, 10);
        Assert.Equal(ActionRefusal.NotOwner, other.TryBuild("conveyor", x, z).Refusal);

        mesh.Friends[owner.Id] = [other.Id];
        mesh.Run(180);
        other.Build("conveyor", x, z);
        mesh.Run(90 * 11);
        mesh.Friends.Clear();
        mesh.Run(180);
        Assert.Equal(32u, other.Units(target, Material.Iron));

        mesh.Run(90 * 21);
        Assert.Equal((608u, 32u), (owner.Units(source, Material.Iron), other.Units(target, Material.Iron)));
    }

    [Fact]
    public void A_strangers_conveyor_that_was_there_first_takes_nothing()
    {
        var mesh = new Scenario(servers: 1, seed: 62);
        var (owner, stranger) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var (x, z) = Settler.Site(mesh, i => (30 + i, 40), Line);
        var target = stranger.Build("storage", x, z + 2.8);
        stranger.Build("conveyor", x, z);
        owner.Use(owner.Build("storage", x, z - 2.8), PlayerActionKind.Store, Material.Iron, 10);

        mesh.Run(90 * 21);

        Assert.Equal(0u, stranger.Units(target, Material.Iron));
    }

    [Fact]
    public void A_stranger_cannot_divert_a_conveyor_with_a_nearer_storage()
    {
        var mesh = new Scenario(servers: 1, seed: 63);
        var (owner, stranger) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var (x, z) = Settler.Site(mesh, i => (30 + i, 40), [.. Line, ("storage", -1, 3.1), ("storage", 0.4, 2.5)]);
        mesh.Friends[stranger.Id] = [owner.Id];
        var (source, target) = (owner.Build("storage", x, z - 2.8), owner.Build("storage", x - 1, z + 3.1));
        owner.Build("conveyor", x, z);
        var nearer = stranger.TryBuild("storage", x + 0.4, z + 2.5);
        Assert.Equal(ActionRefusal.None, nearer.Refusal);

        owner.Use(source, PlayerActionKind.Store, Material.Iron, 1);
        mesh.Run(90 * 21);

        Assert.Equal((64u, 0u), (owner.Units(target, Material.Iron), stranger.Units(nearer.Body, Material.Iron)));
    }

    [Theory]
    [InlineData(15)]
    [InlineData(75)]
    [Trait("Tier", "2")]
    public void A_machine_gets_power_from_another_players_pole_only_as_a_friend(int secondsAsStranger)
    {
        var mesh = new Scenario(servers: 1, seed: 64);
        var (owner, other) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var (x, z) = Settler.Site(mesh, i => (30 + i, 40), ("generator", 0, 0), ("power pole", 0, 3), ("smelter", 0, 6));
        owner.Use(owner.Build("generator", x, z), PlayerActionKind.Store, Material.Coal, 1);
        owner.Build("power pole", x, z + 3);
        var smelter = other.Build("smelter", x, z + 6);
        other.Use(smelter, PlayerActionKind.Store, Material.Sand, 1);
        mesh.Run(90 * secondsAsStranger);
        Assert.Equal(0u, other.Units(smelter, Settler.Item("glass")));

        mesh.Friends[owner.Id] = [other.Id];
        mesh.Run(90 * 12);

        Assert.Equal(1u, other.Units(smelter, Settler.Item("glass")));
    }

    [Fact]
    public void A_conveyor_that_could_never_carry_anything_is_refused()
    {
        var mesh = new Scenario(servers: 1, seed: 65);
        var owner = new Settler(mesh, 1);
        var (x, z) = Settler.Site(mesh, i => (30 + i, 40), ("generator", 0, -2.8), ("conveyor", 0, 0), ("storage", 0, 2.8));
        owner.Build("generator", x, z - 2.8);
        owner.Build("storage", x, z + 2.8);

        Assert.Equal(ActionRefusal.Impossible, owner.TryBuild("conveyor", x, z).Refusal);
    }

    [Theory]
    [InlineData(2, true, ActionRefusal.NotOwner)]
    [InlineData(75, true, ActionRefusal.NotOwner)]
    [InlineData(2, false, ActionRefusal.TooSoon)]
    public void A_removed_friend_fetches_nothing(int seconds, bool databaseAnswers, ActionRefusal expected)
    {
        var mesh = new Scenario(servers: 2, seed: 66, hasDisks: true);
        var (owner, friend) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var (x, z) = Settler.Site(mesh, i => (30 + i, 40), ("storage", 0, 0));
        var storage = owner.Build("storage", x, z);
        owner.Use(storage, PlayerActionKind.Store, Material.Iron, 10);
        mesh.Friends[owner.Id] = [friend.Id];
        Assert.Equal(ActionRefusal.None, friend.Use(storage, PlayerActionKind.Fetch, Material.Iron, 1).Refusal);

        mesh.Friends.Clear();
        mesh.Database.Answers = databaseAnswers;
        mesh.Run(90 * seconds - PlayerAction.TicksBetween);

        Assert.Equal(expected, friend.Do(PlayerActionKind.Fetch, storage, Material.Iron, 255).Refusal);
        Assert.Equal(ActionRefusal.None, owner.Do(PlayerActionKind.Fetch, storage, Material.Iron, 1).Refusal);
    }

    [Fact]
    public void A_habitat_protects_what_is_in_it()
    {
        var mesh = new Scenario(servers: 1, seed: 67);
        var (owner, stranger) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var (x, z) = Settler.Site(mesh, i => (30 + i, 40), ("habitat", 0, 0), ("storage", 0.8, 1));
        owner.Build("habitat", x, z);
        stranger.Stand(x - 1, z - 1);
        var inside = Settler.Ground(mesh, x + 0.8, z + 1).Offset(0, 400, 0);
        Assert.Equal(ActionRefusal.NotOwner, stranger.At(PlayerActionKind.Build, inside, target: Settler.Kind("storage").Item.Number).Refusal);

        stranger.Stand(x - 2.5, z);
        owner.Stand(x, z - 1);
        var storage = owner.At(PlayerActionKind.Build, inside, target: Settler.Kind("storage").Item.Number);
        var drop = owner.At(PlayerActionKind.Drop, Settler.Ground(mesh, x - 1.2, z).Offset(0, 400, 0), Material.Iron, 1).Body;
        Assert.Equal(ActionRefusal.None, storage.Refusal);
        Assert.Equal(ActionRefusal.Blocked, stranger.Do(PlayerActionKind.Take, drop).Refusal);
        Assert.Equal(ActionRefusal.Blocked, stranger.Do(PlayerActionKind.Strike, storage.Body).Refusal);
        Assert.Equal(ActionRefusal.Blocked, stranger.At(PlayerActionKind.Drop, inside.Offset(0, 1000, 0), Material.Iron, 1).Refusal);
        Assert.Equal(ActionRefusal.None, owner.Do(PlayerActionKind.Take, drop).Refusal);
    }

    [Fact]
    [Trait("Tier", "2")]
    public void Operators_learn_who_built_emptied_and_destroyed_a_structure()
    {
        var mesh = new Scenario(servers: 1, seed: 68);
        var (owner, other) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var (x, z) = Settler.Site(mesh, i => (30 + i, 40), ("storage", 0, 0));
        owner.Use(owner.Build("storage", x, z), PlayerActionKind.Dismantle);
        var storage = owner.Build("storage", x, z);
        owner.Use(storage, PlayerActionKind.Store, Material.Iron, 3);
        mesh.Friends[owner.Id] = [other.Id];
        other.Use(storage, PlayerActionKind.Fetch, Material.Iron, 1);
        while (other.Do(PlayerActionKind.Strike, storage).Spent > 0)
            continue;

        Assert.Equal(
            [
                (StructureEventKind.Built, owner.Id, 0ul), (StructureEventKind.Dismantled, owner.Id, 0), (StructureEventKind.Built, owner.Id, 0),
                (StructureEventKind.Fetched, other.Id, 64), (StructureEventKind.Destroyed, other.Id, 128),
            ],
            mesh.Happenings.OfType<StructureEvent>().Where(told => told.Owner == owner.Id).Select(told => (told.Kind, told.Player,
                told.Items.Inventory.Total)));
    }
}
