using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Tests.Scenarios;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>What a server does differently when it has hundreds of structures.</summary>
public sealed class TownTests
{
    private static readonly string[] Kinds = ["habitat", "storage", "power pole", "generator", "conveyor", "conveyor", "battery"];

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(50)]
    public void Networks_are_whole_however_far_their_layout_has_come(int ticks)
    {
        var town = Town(700, metres: 250);
        var world = new GameRig(GameDefinition.Of<Survival>(), town).Owner;
        var networks = Networks(world, new Access(world.Context));
        var expected = BaseLayout.Connect(town.Select(one => (one.KindIn(world.Context.Content)!, one.Body, one.Owner)), (_, _) => false);

        for (var i = 0; i < MachineNetworks.BacklogDelayTicks + ticks; i++)
            networks.Step();

        Assert.Contains(expected, members => members.Length > 5);
        Assert.All(expected, members =>
        {
            var last = town[members[^1].Structure].Body;
            var part = networks.Of(world.Regions.Of(RegionId.At(last.Place))!, last.Id)!;
            Assert.Equal(members.Select(member => town[member.Structure].Body.Id), part.Structures.ToArray().Select(one => one.Body.Id));
        });
    }

    [Fact]
    public void Structures_are_solid_from_the_first_question_on()
    {
        var (eager, lazy) = (new SolidStructures(), new SolidStructures());
        foreach (var one in Town(700, metres: 250))
        {
            var (kind, turn) = (one.KindIn(GameContent.Standard)!, SmallestThree.Unpack(one.Frame().Turn));
            eager.Stand(one.Body.Id, kind, one.Centre, turn);
            lazy.StandLater(one.Body.Id, kind, one.Centre, turn);
            if (one.Body.Id.Value % 5 == 0)
                Assert.True(eager.Remove(one.Body.Id) && lazy.Remove(one.Body.Id));
        }

        WorldPosition[] places = [.. Enumerable.Range(0, 3000).Select(i => GameRig.Beside(i % 250, i / 250 * 20))];

        Assert.Contains(places, eager.IsOccupied);
        Assert.Equal(places.Select(eager.IsOccupied), places.Select(lazy.IsOccupied));
        Assert.Equal(eager.Count, lazy.Count);
    }

    [Fact]
    public void A_list_that_does_not_change_is_sent_again_only_if_the_neighbour_may_lack_it()
    {
        var (mesh, town) = (new Scenario(servers: 2, seed: 7), Town(100, metres: 20));
        var (isCut, longest) = (false, 0);
        mesh.Carries = (_, _, frame) =>
        {
            var isList = frame[0] == EntityList.Kind;
            longest = Math.Max(longest, isList ? frame.Length : 0);
            return !(isList && isCut);
        };
        mesh.Run(400);
        Array.ForEach(town, one => mesh.Lay(RegionId.At(one.Centre), one));
        mesh.Run(300);
        var whole = longest;

        longest = 0;
        mesh.Run(600, () => Assert.Equal(100, Known()));
        Assert.InRange(longest, 1, whole / 2);

        isCut = true;
        mesh.Run(400);
        Assert.Equal(0, Known());

        isCut = false;
        mesh.Run(100);
        Assert.Equal(100, Known());

        int Known() => mesh.Servers.Values.Min(server => server.Simulation.Solids.Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void After_a_failover_a_town_without_players_opens_last_and_whole(bool heirStops)
    {
        var (mesh, town) = (new Scenario(servers: 2, seed: 8, hasDisks: true), Town(600, metres: 250));
        var region = RegionId.At(town[0].Centre);
        mesh.Run(400);
        Array.ForEach(town, one => mesh.Lay(region, one));
        mesh.Run(300);
        var view = mesh.RegionAt(town[0].Centre)!;
        var heir = mesh.Servers[view.Replica!];

        mesh.Kill(view.Owner!);
        mesh.RunUntil(() => heir.Simulation.Regions.Count(one => one.IsAuthoritative) >= mesh.Regions.Count() - 1);
        Assert.False(heir.Simulation.Regions.Of(region)!.IsAuthoritative);
        if (heirStops)
            heir.Terminate();
        mesh.Run(90);

        Assert.Equal(600, heir.Simulation.Solids.Count);
        Assert.Equal(heirStops, mesh.Database.Notes[region].Use == JournalUse.None);
        Assert.Equal(0, mesh.Replays);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void With_nobody_near_only_the_friend_lists_that_grant_a_connection_stay_polled(bool areFriends)
    {
        var world = new GameRig(GameDefinition.Of<Survival>(), Town(100, metres: 40)).Owner;
        var access = new Access(world.Context);
        var networks = Networks(world, access);
        PlayerId[] granting = areFriends ? [new(1)] : [];

        for (var second = 0; second < MachineNetworks.BacklogDelayTicks + 75; second++)
        {
            world.Context.AdvanceClock(world.Context.Now + 1_000_000);
            access.Step();
            networks.Step();
            networks.WantFriendLists([]);
            access.Loaded([.. access.Owners], granting.ToLookup(owner => owner, _ => new PlayerId(2)), world.Context.Now);
        }

        Assert.Equal(granting, access.Owners);
    }

    [Fact]
    public void Regions_that_all_begin_a_copy_share_the_ticks_and_those_with_players_come_first()
    {
        const int each = 1000;
        int[] sides = [500, -500];
        WorldPosition[] corners = [.. from x in sides from z in sides select GameRig.Beside(x, z)];
        var rig = new GameRig(GameDefinition.Of<Survival>(), Enumerable.Range(0, corners.Length * each).Select(
            i => LockedHabitat.Built((ulong)i + 1, "storage", corners[i / each].Offset(i % each * 100, 0, 0), owner: 1)));
        var regions = rig.Owner.Regions;
        var inhabited = rig.Join(GameRig.Beside(-100, -100)).State.Region;
        var before = regions.ToDictionary(region => region, region => region.Log.Number);

        rig.Owner.JournalBegun();
        rig.Run(1);

        Assert.InRange(Logged(inhabited), 100, each + 10);
        Assert.All(regions.Except([inhabited]), region => Assert.InRange(Logged(region), 1, Logged(inhabited) / 2));
        rig.Run(20);
        Assert.All(corners.Select(corner => rig.Owner.Regions.Of(RegionId.At(corner))!), region =>
        {
            Assert.InRange(Logged(region), each, each + 50);
            Assert.Equal(region.Log.Number, region.Log.Journaled);
        });

        int Logged(OwnedRegion region) => (int)(region.Log.Number - before[region]);
    }

    [Fact]
    public void A_search_for_entities_reads_only_the_regions_around_it()
    {
        var door = LockedHabitat.Built(1, "door", GameRig.Beside(1, 500), owner: 1);
        var world = new GameRig(GameDefinition.Of<Survival>(), [door]).Owner;
        var (ghosts, copies) = Borders(world);
        var past = new LagCompensation(world.Context, new Scene(), new(world.Terrain.Field, world.Solids));
        var surroundings = new Surroundings(world.Context, world.Regions, world.Players, ghosts, copies, past);

        Assert.Empty(surroundings.EntitiesAround(GameRig.Beside(-600, 500)));
        Assert.Single(surroundings.EntitiesAround(GameRig.Beside(-78, 500)));
        Assert.Single(surroundings.EntitiesAround(door.Centre));
    }

    private static EntityRecord[] Town(int structures, double metres)
    {
        var random = new Random(1);
        return [.. Enumerable.Range(1, structures).Select(i => LockedHabitat.Built(
            (ulong)i, Kinds[i % Kinds.Length], GameRig.Beside(5 + random.NextDouble() * metres, 5 + random.NextDouble() * metres),
            owner: (ulong)random.Next(1, 3)))];
    }

    private static (GhostExchange Ghosts, EntityCopies Copies) Borders(Simulation server)
    {
        var ghosts = new GhostExchange(server.Context, server.Regions, server.Players);
        return (ghosts, new EntityCopies(server.Context, server.Regions, new Vicinity(server.Players, ghosts)));
    }

    private static MachineNetworks Networks(Simulation server, Access access)
    {
        var context = server.Context;
        var regions = server.Regions;
        var structures = new KnownStructures(context, regions, server.Solids, Borders(server).Copies);
        return new MachineNetworks(context, regions, structures, access, new EntityLists(context, regions));
    }
}
