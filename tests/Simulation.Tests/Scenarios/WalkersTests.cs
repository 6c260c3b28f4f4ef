using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

public class WalkersTests
{
    [Fact]
    public void A_player_walks_across_a_border_and_no_input_is_lost()
    {
        var mesh = new Scenario(servers: 3, seed: 1);
        var client = Walker(mesh, 1);
        mesh.Run(90 * 60);
        client.IsDone = true;
        mesh.Run(90);

        Assert.True(mesh.TransfersBetweenServers >= 2, $"{mesh.TransfersBetweenServers} transfers");
        Assert.Equal((uint)client.Made, client.Last.AppliedInput);
        Assert.Equal((uint)client.Made, client.SafeMax);
        Assert.Equal(0, client.Losses);
        Assert.Equal(0ul, mesh.Servers.Values.Aggregate(0ul, (sum, node) => sum + node.Simulation.Status.Disconnects));
        Assert.Equal((ulong)mesh.TransfersBetweenServers, mesh.Servers.Values.Aggregate(0ul, (sum, node) => sum + node.Simulation.Status.Transfers));
    }

    [Fact]
    public void What_a_walker_gathers_and_where_it_stands_is_as_if_there_were_no_borders()
    {
        var mesh = new Scenario(servers: 3, seed: 2);
        var client = Walker(mesh, 1);
        var alone = new Scenario(servers: 1, seed: 2);
        var other = Walker(alone, 1);
        mesh.RunUntil(() => client.Made == 90 * 58);
        alone.RunUntil(() => other.Made == 90 * 58);
        client.IsDone = other.IsDone = true;
        mesh.Run(90);
        alone.Run(90);

        Assert.True(mesh.TransfersBetweenServers >= 2);
        Assert.Equal(client.Made, other.Made);
        Assert.Equal(other.Last.Inventory, client.Last.Inventory);
        Assert.True(Place(client).DistanceMetres(Place(other)) < 0.05, $"{Place(client)} and {Place(other)}");
    }

    [Fact]
    public void Idle_regions_are_copied_once_a_second_until_a_distant_replica_answers()
    {
        var mesh = new Scenario(servers: 2, seed: 4) { LinkTicksMax = 8 };
        var copies = 0;
        mesh.KeepReplicas();
        mesh.Carries = (_, _, frame) =>
        {
            copies += PeerFrames.Read<ReplicaLog>(frame, out _) is { BeginsCopy: true } ? 1 : 0;
            return mesh.Tick > 150;
        };

        mesh.Run(90 * 5);

        var regions = mesh.Servers.Values.SelectMany(node => node.Simulation.Regions).ToList();
        Assert.InRange(copies, 2 * regions.Count, 3 * regions.Count);
        Assert.All(regions, region => Assert.True(region.Log.Replica!.IsCaughtUp && region.Log.Acknowledged == region.Log.Number));
    }

    [Fact]
    public void After_the_death_of_a_server_its_players_go_on_at_the_backup()
    {
        var mesh = new Scenario(servers: 3, seed: 3);
        var clients = Enumerable.Range(1, 12).Select(i => Walker(mesh, (ulong)i)).ToArray();
        mesh.Run(90 * 20);
        var victim = mesh.Servers.Values.First(node => node.Simulation.Status.Players > 0);
        var before = victim.Simulation.Status.Players;
        mesh.Kill(victim.Name);
        mesh.Run(180);

        Assert.True(before > 0);
        Assert.All(clients, client => Assert.True(client.IsPlaying, $"{mesh.At}: {client.Id} does not play"));
        Assert.Equal((ulong)clients.Sum(client => client.Losses), mesh.Servers.Values.Where(node => node.IsAlive)
            .Aggregate(0ul, (sum, node) => sum + node.Simulation.Status.Disconnects));
    }

    [Fact]
    public void A_lost_session_counts_once_however_often_the_player_then_crosses_borders()
    {
        var mesh = new Scenario(servers: 3, seed: 10);
        var client = Walker(mesh, 1);
        mesh.Run(90 * 10);
        client.LoseEverything();
        mesh.Run(90 * 80);

        Assert.True(mesh.TransfersBetweenServers >= 3);
        Assert.True(client.IsPlaying);
        Assert.Equal(1ul, mesh.Servers.Values.Aggregate(0ul, (sum, node) => sum + node.Simulation.Status.Disconnects));
    }

    [Fact]
    public void A_region_moves_on_purpose_and_nobody_loses_a_session()
    {
        var mesh = new Scenario(servers: 2, seed: 4);
        var clients = Enumerable.Range(1, 8).Select(i => Walker(mesh, (ulong)i)).ToArray();
        mesh.Run(90 * 5);
        foreach (var region in mesh.Regions.Select(view => view.Region).ToArray())
        {
            mesh.Move(region);
            mesh.Run(90 * 3);
        }

        Assert.All(mesh.Regions, view => Assert.True(view.Epoch >= 2, $"{view.Region} did not move"));
        Assert.All(clients, client => Assert.True(client.IsPlaying));
        Assert.Equal(0ul, mesh.Servers.Values.Aggregate(0ul, (sum, node) => sum + node.Simulation.Status.Disconnects));
    }

    [Fact]
    public void Joins_moves_and_deaths_are_told_with_how_long_they_took()
    {
        var mesh = new Scenario(servers: 3, seed: 4);
        for (ulong id = 1; id <= 8; id++)
            Walker(mesh, id);
        mesh.Run(90 * 5);
        var (joined, refused) = (Joins(isRefused: false), Joins(isRefused: true));
        Assert.Equal(Enumerable.Range(1, 8).Select(id => new PlayerId((ulong)id)), joined.Select(join => join.Player).Order());
        Assert.All(joined, join => Assert.True(join is { ClaimTicks: > 0 and < 90, ShowTicks: > 0 and < 90, Region.IsNone: false }, $"{join}"));
        Assert.All(refused, join => Assert.Equal((DenyReason.Elsewhere, 0u), (join.Refused, join.ShowTicks)));

        var moved = mesh.Regions.First();
        mesh.Move(moved.Region);
        mesh.Run(90 * 3);
        var gone = Assert.Single(mesh.Happenings.OfType<RegionHandedOver>());
        var came = Assert.Single(mesh.Happenings.OfType<RegionTakenOver>());
        Assert.Equal((moved.Region, 1ul, moved.Replica), (gone.Region, gone.Epoch, gone.To));
        Assert.Equal((moved.Region, 2ul, moved.Owner, gone.Players), (came.Region, came.Epoch, came.From, came.Players));
        Assert.InRange(came.PauseTicks!.Value, gone.Ticks, 90u);

        var lost = mesh.Regions.Where(view => view.Owner == moved.Replica).Select(view => view.Region).ToHashSet();
        mesh.Kill(moved.Replica!);
        mesh.Run(90 * 3);
        var saved = mesh.Happenings.OfType<RegionTakenOver>().Where(region => region.From == moved.Replica).ToArray();
        Assert.Equal(lost, saved.Select(region => region.Region).ToHashSet());
        Assert.All(saved, region => Assert.NotNull(region.PauseTicks));

        PlayerJoined[] Joins(bool isRefused) =>
            [.. mesh.Happenings.OfType<PlayerJoined>().Where(join => join.Refused != DenyReason.None == isRefused)];
    }

    /// <summary>
    /// The only process that has acted since the seal dies, at every tick after the move was committed: what players were told before the move,
    /// and what the new owner told them, is with the former one. The clients themselves check that nothing is taken back.
    /// </summary>
    [Theory]
    [InlineData(3, 3, false)]
    [InlineData(2, 3, false)]
    [InlineData(3, 90, false)]
    [InlineData(3, 3, true)]
    [Trait("Tier", "2")]
    public void Whoever_dies_right_after_a_planned_move_takes_nothing_with_it(int servers, int mapTicksMax, bool isCut)
    {
        foreach (var ticks in Sweep.Ticks(120))
        {
            Moved(servers, ticks, (mesh, region) =>
            {
                mesh.MapTicksMax = mapTicksMax;
                mesh.RunUntil(() => mesh.Regions.Single(view => view.Region == region).Epoch > 1);
                var view = mesh.Regions.Single(view => view.Region == region);
                if (isCut)
                    mesh.Cut(view.Owner!, view.Replica!, 150);
                mesh.After(ticks, () => mesh.Kill(view.Owner!));
            });
        }
    }

    [Theory]
    [Trait("Tier", "2")]
    [InlineData(3)]
    [InlineData(2)]
    public void The_target_of_a_planned_move_that_dies_before_it_has_the_region_takes_nothing_with_it(int servers)
    {
        foreach (var ticks in Sweep.Ticks(40))
            Moved(servers, ticks, (mesh, region) =>
            {
                var target = mesh.Regions.Single(view => view.Region == region).Replica!;
                mesh.After(ticks, () => mesh.Kill(target));
            });
    }

    /// <summary>A mesh in which the region of a player moves, with trouble to come.</summary>
    private static void Moved(int servers, int seed, Action<Scenario, RegionId> trouble)
    {
        var mesh = new Scenario(servers, seed) { LinkTicksMax = seed % 6, DatabaseTicksMax = 9 };
        var clients = Enumerable.Range(1, 6).Select(i => Walker(mesh, (ulong)i)).ToArray();
        mesh.Run(270);
        var safe = clients.Select(client => client.SafeMax).ToArray();
        var region = clients[seed % 6].Last.Region;
        mesh.Move(region);
        trouble(mesh, region);
        mesh.Run(600);

        Assert.All(clients.Zip(safe), pair => Assert.True(
            pair.First.IsPlaying && pair.First.SafeMax > pair.Second, $"{mesh.At}: {pair.First.Id} does not go on"));
    }

    [Fact]
    public void An_empty_region_moves_too_and_its_new_backup_catches_up()
    {
        var mesh = new Scenario(servers: 2, seed: 9);
        mesh.Run(90);
        foreach (var region in mesh.Regions.Select(view => view.Region).ToArray())
            mesh.Move(region);
        mesh.Run(90 * 3);

        Assert.All(mesh.Regions, view => Assert.True(view is { Epoch: 2, IsReplicaSynced: true }, $"{view}"));
    }

    [Fact]
    public void A_neighbour_that_is_out_of_reach_is_a_wall_and_nothing_is_lost()
    {
        var mesh = new Scenario(servers: 2, seed: 5);
        var client = Walker(mesh, 3);
        mesh.Run(90 * 2);
        mesh.Cut("game-server-0", "game-server-1", 90 * 30);
        mesh.Run(90 * 40);

        Assert.True(client.IsPlaying);
        Assert.Equal(0, client.Losses);
    }

    [Fact]
    public void A_player_that_keeps_pushing_against_an_unreachable_region_counts_as_one_failed_transfer()
    {
        var mesh = new Scenario(servers: 3, seed: 5);
        var client = mesh.Join(1);
        mesh.Run(90);
        var (world, region) = mesh.Acting().Single(owned => owned.Region.Players.Count > 0);
        var place = region.Players[0].Place;
        var beyond = new[] { (-1, 1), (1, -1) }
            .Select(flip => WorldPosition.FromMetres(flip.Item1 * Math.Sign(place.X) * 100, 8300, flip.Item2 * Math.Sign(place.Z) * 100))
            .First(one => mesh.RegionAt(one)!.Owner != world.Context.Server);
        mesh.Cut(world.Context.Server, mesh.RegionAt(beyond)!.Owner!, 90 * 5);
        mesh.Run(10);

        region.Players[0].Body = region.Players[0].Body with { Position = beyond.RelativeTo(region.Origin) };
        mesh.Run(45);

        Assert.Equal(new TransferFailed(client.Id, region.Id), Assert.Single(mesh.Happenings.OfType<TransferFailed>()));
    }

    /// <summary>The owner's copy can overtake a map from before the replica was named. An idle region would never find out that the copy is gone.</summary>
    [Fact]
    public void A_map_that_does_not_name_a_replica_yet_does_not_discard_what_it_has_just_confirmed()
    {
        var mesh = new Scenario(servers: 2, seed: 5);
        mesh.Run(45);
        var (replica, id) = (mesh.Servers["game-server-1"].Simulation, mesh.Regions.First(view => view.Owner == "game-server-0").Region);
        var named = replica.Context.Map;
        var unnamed = named.Regions.Select(view => view.Region == id ? view with { Replica = null, ReplicaIncarnation = default } : view);

        replica.MapChanged(new MeshView(named.Revision + 1, named.Servers, unnamed));
        replica.MapChanged(new MeshView(named.Revision + 2, named.Servers, named.Regions));
        replica.PeerDown("game-server-0", mesh.Servers["game-server-0"].Incarnation);
        mesh.Run(10);

        Assert.Contains(id, replica.Status.Expected.Select(expected => expected.Region));
    }

    [Fact]
    public void Neighbours_see_each_other_across_the_border()
    {
        var mesh = new Scenario(servers: 3, seed: 6);
        var clients = Enumerable.Range(1, 6).Select(i => Walker(mesh, (ulong)i)).ToArray();
        mesh.Run(90 * 3);

        Assert.All(clients, client => Assert.Equal(5, client.AvatarsSeen.Length));
    }

    [Fact]
    public void Who_leaves_is_gone_and_comes_back_where_it_left()
    {
        var mesh = new Scenario(servers: 2, seed: 7);
        var client = Walker(mesh, 9);
        mesh.Run(90 * 10);
        var place = Place(client);
        client.Leave();
        mesh.Run(90);

        Assert.All(mesh.Servers.Values, node => Assert.Empty(node.Simulation.Status.Present));
        Assert.Equal(0ul, mesh.Servers.Values.Aggregate(0ul, (sum, node) => sum + node.Simulation.Status.Disconnects));
        Assert.True(mesh.Database.Find(client.Id)!.Place.DistanceMetres(place) < 1);
        Assert.False(mesh.Database.Find(client.Id)!.IsOnline);
    }

    /// <summary>Rule J1. The checkpoint that failed is repeated first, and its row is older than the logout.</summary>
    [Fact]
    public void Who_leaves_during_a_database_outage_stays_until_its_row_has_its_last_state()
    {
        var mesh = new Scenario(servers: 3, seed: 1);
        var client = mesh.Join(1);
        mesh.Run(90);
        var (world, region) = mesh.Acting().Single(owned => owned.Region.Players.Count > 0);
        var player = region.Players[0];
        client.Behaviour = _ => new PlayerInput(0, 0, 0, 0, PlayerButtons.Gather);
        mesh.Database.Answers = false;
        region.Durability.RequestSave();
        mesh.Run(180);
        client.Leave();
        mesh.Run(90);

        Assert.Contains(player.Id, world.Players.Ids);
        Assert.NotEqual(player.Inventory, Assert.Single(region.Durability.PendingSave!.Players).Inventory);

        mesh.Database.Answers = true;
        mesh.RunUntil(() => world.Players.Count == 0);

        Assert.Equal(player.Inventory, mesh.Database.Find(player.Id)!.Inventory);
    }

    [Fact]
    public void A_logout_that_reaches_only_the_previous_server_follows_the_player()
    {
        var mesh = new Scenario(servers: 3, seed: 7);
        var client = Walker(mesh, 9);
        mesh.Run(90);
        var across = (ushort)(Place(client).X > 0 ? 49152 : 16384);
        client.Behaviour = _ => new PlayerInput(0, 127, across, 0, PlayerButtons.Run);
        mesh.RunUntil(() => Copies().Any(
            player => player.Crossing.Transfer is { State: TransferState.Committed, SentTo: var to } && to != player.Region.View.Owner));
        var epoch = Copies().Min(player => player.Epoch);

        client.Leave();

        mesh.RunUntil(() => Copies().Any(player => player.Epoch > epoch && player.HasLoggedOut));
        mesh.Run(90);
        Assert.Empty(Copies());

        IEnumerable<Player> Copies() => mesh.Servers.Values.SelectMany(server => server.Simulation.Players.All);
    }

    [Fact]
    public void Who_asked_a_server_that_does_not_act_for_its_region_is_let_in_by_the_one_that_does()
    {
        var mesh = new Scenario(servers: 2, seed: 12);
        mesh.Run(90);
        var client = Walker(mesh, 1);
        client.IsDone = true;
        var home = mesh.Regions.Single(view => view.Region == RegionId.At(new World.Planet(7, 8000).SpawnPlace(client.Id)));
        var ticket = new Ticket(client.Id, 1, DateTimeOffset.MaxValue, Guid.NewGuid(), default, false, home.Replica!, "x");
        mesh.Servers[home.Replica!].Simulation.ClientConnected(1000, ticket, ConnectReason.Join);
        mesh.Run(20);
        client.IsDone = false;
        mesh.Run(90);

        Assert.True(client.IsPlaying);
    }

    [Fact]
    public void Who_makes_inputs_faster_than_time_passes_has_to_go()
    {
        var mesh = new Scenario(servers: 1, seed: 11);
        var client = Walker(mesh, 1);
        mesh.Run(90);
        client.InputsPerStep = 4;
        var (tick, applied) = (mesh.Tick, client.Last.AppliedInput);
        while (client.Denied == DenyReason.None && mesh.Tick - tick < 90 * 15)
            mesh.Run(1);

        mesh.Run(9); // the status is published every nine ticks
        Assert.Equal(DenyReason.Misconduct, client.Denied);
        Assert.InRange(client.Last.AppliedInput - applied, 1u, mesh.Tick - tick + 3 * 90);
        Assert.True(mesh.Servers.Values.Single().Simulation.Status.Refusals[(int)Refusal.InputTooSoon] >= 5);
    }

    [Theory]
    [InlineData(4, DenyReason.None)]
    [InlineData(6, DenyReason.Misconduct)]
    public void A_server_that_leaves_ticks_out_bears_as_many_packets_a_second_as_any(int packets, DenyReason denied)
    {
        var mesh = new Scenario(servers: 1, seed: 11);
        var client = Walker(mesh, 1);
        mesh.Run(90);

        (mesh.TicksPerStep, client.PacketsPerTick) = (2, packets);
        mesh.Run(90 * 15);

        Assert.Equal(denied, client.Denied);
    }

    [Fact]
    [Trait("Tier", "2")]
    public void Transfers_that_pile_up_in_a_database_outage_are_repeated_ever_less_often()
    {
        var mesh = new Scenario(servers: 3, seed: 8, hasDisks: true);
        var clients = Enumerable.Range(1, 8).Select(i => Walker(mesh, (ulong)i)).ToArray();
        foreach (var client in clients)
            client.Behaviour = _ => new PlayerInput(0, 127, Lap(Place(client)), 0, PlayerButtons.Run);
        mesh.Run(90 * 10);

        mesh.Database.Answers = false;
        mesh.Run(90 * 60);
        var (open, commits) = (OpenTransfers(), 0);
        mesh.Carries = (_, _, frame) => (commits += frame[0] == TransferCommit.Kind ? 1 : 0) >= 0;
        mesh.Run(90);

        Assert.True(open > 100 && commits < 2 * open, $"{open} open transfers caused {commits} commits in a second");
        mesh.Database.Answers = true;
        mesh.Run(90 * 2);
        Assert.InRange(OpenTransfers(), 0, clients.Length);

        int OpenTransfers() => mesh.Acting().Sum(owned => owned.Region.Transfers.Outgoing.Count);

        // Around the pole, at a distance of about 6 m.
        static ushort Lap(WorldPosition place)
        {
            var (x, z) = (place.X / (double)WorldPosition.UnitsPerMetre, place.Z / (double)WorldPosition.UnitsPerMetre);
            var turn = Math.PI / 2 + Math.Clamp((Math.Sqrt(x * x + z * z) - 6) / 3, -1.5, 1.5);
            return (ushort)(int)((Math.Atan2(x, z) + turn) / Math.Tau * 65536);
        }
    }

    [Fact]
    [Trait("Tier", "2")]
    public void A_warm_tick_allocates_only_for_checkpoints_and_transfers()
    {
        var mesh = new Scenario(servers: 1, seed: 8);
        for (var i = 1; i <= 24; i++)
            Walker(mesh, (ulong)i);

        // Once all the way round, so that all of the ground is at hand.
        mesh.Run(90 * 45);

        var regions = mesh.Servers.Values.Single().Simulation.Regions;
        var (plain, total) = (new List<long>(), 0L);
        for (var i = 0; i < 900; i++)
        {
            mesh.BytesAllocated = 0;
            var wasTransferring = IsTransferring();
            mesh.Run(1);
            total += mesh.BytesAllocated;
            if (!wasTransferring && !IsTransferring() && regions.TrueForAll(region => region.Durability.CheckpointTick != mesh.Tick))
                plain.Add(mesh.BytesAllocated);
        }

        // Without a replica there are four checkpoints a second, each with 24 rows of 208 bytes: 222 bytes a tick.
        Assert.True(plain.Count > 300 && plain.Sum() == 0, $"{plain.Count} ticks: {string.Join(' ', plain)}");
        Assert.True(total / 900 < 500, $"{total / 900.0:0.0} bytes a tick");

        bool IsTransferring() => regions.Exists(region => region.Transfers.Outgoing.Count + region.Transfers.Closing.Count > 0);
    }

    /// <summary>Kills, cuts, moves and slow answers at random. The scenario also checks that nobody is in two places.</summary>
    [Fact]
    [Trait("Tier", "2")]
    public void Random_trouble_never_takes_back_what_was_acknowledged()
    {
        foreach (var seed in Sweep.Seeds(0, 55))
            Trouble(seed);
    }

    private static void Trouble(int seed)
    {
        var random = new Random(seed);
        var mesh = new Scenario(servers: 3, seed) { LinkTicksMax = random.Next(0, 6), DatabaseTicksMax = random.Next(1, 10) };
        var clients = Enumerable.Range(1, 6).Select(i => Walker(mesh, (ulong)i)).ToArray();
        mesh.Run(180);
        for (var round = 0; round < 8; round++)
        {
            mesh.Run(random.Next(30, 400));
            Trouble(mesh, random);
        }

        mesh.Run(90 * 20);
        Assert.All(clients, client => Assert.True(client.IsPlaying, $"{mesh.At}: {client.Id} does not play"));
        foreach (var client in clients)
            client.IsDone = true;
        mesh.Run(90 * 12);
        Assert.All(clients, client => Assert.True(
            client.Made == client.Last.AppliedInput, $"{mesh.At}: {client.Id} applied {client.Last.AppliedInput} of {client.Made}"));
    }

    /// <summary>One misfortune: a death and a new beginning, a broken link, a planned move, or a database that does not answer.</summary>
    internal static void Trouble(Scenario mesh, Random random)
    {
        switch (random.Next(4))
        {
            case 0 when mesh.Servers.Values.Count(node => node.IsAlive) == 3:
                var name = $"game-server-{random.Next(3)}";
                mesh.Kill(name);
                mesh.Run(random.Next(60, 400));
                mesh.Start(name);
                break;
            case 1:
                var cut = random.Next(3);
                mesh.Cut($"game-server-{cut}", $"game-server-{(cut + 1) % 3}", random.Next(5, 120));
                break;
            case 2:
                var view = mesh.Regions.ElementAt(random.Next(8));
                if (view is { IsReplicaSynced: true, Moving: false })
                    mesh.Move(view.Region);
                break;
            case 3:
                mesh.Database.Answers = false;
                mesh.Run(random.Next(30, 200));
                mesh.Database.Answers = true;
                break;
        }
    }

    /// <summary>Walks around the pole in a square of about 60 m, gathering now and then.</summary>
    internal static ScriptedPlayer Walker(Scenario mesh, ulong id)
    {
        var client = mesh.Join(id);
        client.Behaviour = sequence =>
        {
            var leg = (sequence + (uint)id * 211) / 900;
            var buttons = sequence % 50 < 5 ? PlayerButtons.Gather : PlayerButtons.Run;
            return new PlayerInput(0, 127, (ushort)(leg * 16384 + id * 97), 0, buttons);
        };
        return client;
    }

    private static WorldPosition Place(ScriptedPlayer client) =>
        WorldPosition.From(client.Last.Region.Origin, client.Last.Body.Position);
}
