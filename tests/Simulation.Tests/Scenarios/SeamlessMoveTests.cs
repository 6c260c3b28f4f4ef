using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>What players feel of transfers and migrations (rules L8, T6), in ticks between applied inputs.</summary>
public class SeamlessMoveTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(9)]
    public void A_migration_waits_for_neither_the_coordinators_nor_the_database_nor_a_round_trip_of_the_client(int clientTicks)
    {
        var (mesh, client) = Playing(clientTicks);
        mesh.ReleaseTicks = 60;
        mesh.DatabaseTicksMax = 30;
        var region = client.Last.Region;

        Migrate(mesh, client);
        mesh.Run(20);
        var safe = client.SafeMax;
        mesh.Run(20);

        Assert.Equal(1ul, mesh.Regions.Single(view => view.Region == region).Epoch);
        Assert.Equal(safe, client.SafeMax);
        mesh.Run(120);
        Assert.True(client.SafeMax > safe + 90, $"input {client.SafeMax} is durable, after {safe} at the handover");
        Assert.Equal((2u, false, 0), (client.LongestGap, client.WasToldToWait, client.Losses));
    }

    [Fact]
    public void A_region_whose_new_owner_crashes_before_the_confirmation_returns_with_all_that_was_acknowledged()
    {
        var (mesh, client) = Playing(clientTicks: 1);
        mesh.ReleaseTicks = 60;
        var before = mesh.Regions.Single(view => view.Region == client.Last.Region);

        Migrate(mesh, client);
        mesh.Kill(before.Replica!);
        mesh.Run(270);

        var after = mesh.Regions.Single(view => view.Region == before.Region);
        Assert.Equal((before.Owner, 3ul, 3ul), (after.Owner, after.Epoch, client.Last.RegionEpoch));
        Assert.InRange(client.Made - client.SafeMax, 0, 45);
    }

    [Fact]
    public void A_target_that_missed_the_end_of_the_log_takes_over_only_when_the_coordinators_say_so()
    {
        var (mesh, client) = Playing(clientTicks: 1);
        mesh.ReleaseTicks = 30;
        var region = client.Last.Region;
        mesh.Carries = (from, _, frame) => frame[0] != ReplicaLog.Kind || from.Simulation.Regions.Of(region) is not null;

        Migrate(mesh, client);

        Assert.Equal(2ul, mesh.Regions.Single(view => view.Region == region).Epoch);
    }

    [Fact]
    public void A_split_does_not_stop_the_prediction_of_clients()
    {
        var (mesh, client) = Playing(clientTicks: 1);

        mesh.Divide(client.Last.Region);
        mesh.Run(180);

        Assert.Equal((1, false), (client.Last.Region.Level, client.WasToldToWait));
    }

    [Fact]
    public void The_pause_of_a_transfer_does_not_grow_with_the_round_trip_of_the_client()
    {
        var gaps = Array.ConvertAll([1, 9], clientTicks =>
        {
            var (mesh, client) = Playing(clientTicks, walks: true);
            mesh.RunUntil(() => mesh.TransfersBetweenServers >= 2);
            mesh.Run(45);
            return client.LongestGap;
        });

        Assert.All(gaps, gap => Assert.InRange(gap, 2u, 4u));
    }

    /// <summary>The client would ignore the answer to an action in that input.</summary>
    [Fact]
    public void A_late_packet_from_an_earlier_stay_is_not_applied_before_the_welcome()
    {
        var (mesh, walker) = Playing(clientTicks: 1, walks: true);
        mesh.DiskTicksMax = 20;
        mesh.RunUntil(() => mesh.Servers.Values.Any(node => Arriving(node) is not null));
        var target = mesh.Servers.Values.Single(node => Arriving(node) is not null);
        var player = Arriving(target)!;
        var applied = player.Inputs.Applied;
        var packet = new byte[InputPacket.SizeMax];
        var length = new InputPacket(default(SnapshotsSeen).With(1), QuantisedPose.Standing, applied + 1, [walker.Input(applied + 1)]).Write(packet);

        target.Simulation.ClientMessage(player.Client!.Connection, packet.AsSpan(0, length));
        mesh.Run(1);

        Assert.Equal((false, applied), (player.Client.Welcomed, player.Inputs.Applied));
        mesh.RunUntil(() => walker.SafeMax > applied);

        Player? Arriving(GameServerProcess node) =>
            node.Simulation.Players.Find(walker.Id) is { ArrivalUnconfirmed: true, Client.Welcomed: false } arrived ? arrived : null;
    }

    [Fact]
    public void While_the_database_is_away_a_player_who_has_left_is_shown_where_it_is_and_not_counted_twice()
    {
        var (mesh, walker) = Playing(clientTicks: 1, walks: true);
        var watchers = Enumerable.Range(2, 8).Select(id => mesh.Join((ulong)id)).ToArray();
        mesh.RunUntil(() => watchers.All(client => client.IsPlaying));
        mesh.Database.Answers = false;

        mesh.RunUntil(() => mesh.Servers.Values.Count(node => node.Simulation.Players.Contains(walker.Id)) == 2);
        mesh.Run(90);

        Assert.Equal(2, mesh.Servers.Values.Count(node => node.Simulation.Players.Contains(walker.Id)));
        Assert.Equal(9, mesh.Servers.Values.Sum(node => node.Simulation.Status.Entities));
        var place = WorldPosition.From(walker.Last.Region.Origin, walker.Last.Body.Position);
        Assert.All(watchers, client => Assert.InRange(client.AvatarsSeen.Single(avatar => avatar.Id == walker.Id).Place.DistanceMetres(place), 0, 1.5));
    }

    [Fact]
    public void A_busy_server_sends_fewer_snapshots_and_applies_every_input()
    {
        var (mesh, client) = Playing(clientTicks: 1);
        var other = WalkersTests.Walker(mesh, 2);
        mesh.Run(90);
        foreach (var node in mesh.Servers.Values)
            node.SnapshotInterval = 3;
        mesh.Run(9);
        var (snapshots, applied) = (client.Snapshots, client.Last.AppliedInput);

        mesh.Run(270);

        Assert.Equal((90, 270u), (client.Snapshots - snapshots, client.Last.AppliedInput - applied));
        var place = WorldPosition.From(other.Last.Region.Origin, other.Last.Body.Position);
        Assert.InRange(client.AvatarsSeen.Single().Place.DistanceMetres(place), 0, 1.5);
    }

    private static (Scenario Mesh, ScriptedPlayer Client) Playing(int clientTicks, bool walks = false)
    {
        var mesh = new Scenario(servers: 3, seed: 11, hasDisks: true) { ClientTicks = clientTicks, LinkTicksMax = 0, DiskTicksMax = 1 };
        var client = walks ? WalkersTests.Walker(mesh, 1) : mesh.Join(1);
        if (!walks)
            client.Behaviour = _ => new PlayerInput(0, 0, 0, 0, PlayerButtons.Gather);
        mesh.Run(walks ? 180 : 450);
        client.LongestGap = 0;
        return (mesh, client);
    }

    private static void Migrate(Scenario mesh, ScriptedPlayer client)
    {
        mesh.Move(client.Last.Region);
        mesh.RunUntil(() => client.Last.RegionEpoch == 2);
    }
}
