using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Peers;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Speakers;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Tests.Peers;

/// <summary>Links between two servers in this process, over real HTTP/2. The test takes the place of the tick thread.</summary>
public class PeerLinksTests
{
    private ulong _revision;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Frames_arrive_in_order_in_both_directions_after_the_link_is_up(bool afterAbandonedAttempt)
    {
        await using var a = await TestServer.StartAsync("game-server-0", ticks: false);
        await using var b = await TestServer.StartAsync("game-server-1", ticks: false);
        if (afterAbandonedAttempt)
            await AbandonAttemptAsync(a, b);

        var (fromB, fromA) = await LinkAsync(a, b);
        for (var i = 0; i < 500; i++)
        {
            a.Get<PeerLinks>().Send("game-server-1", Encoding.UTF8.GetBytes($"a{i}"));
            b.Get<PeerLinks>().Send("game-server-0", Encoding.UTF8.GetBytes($"b{i}"));
            a.Get<PeerLinks>().Flush();
            b.Get<PeerLinks>().Flush();
        }

        await fromA.UntilAsync(() => fromA.Frames.Count == 500, "500 frames of a");
        await fromB.UntilAsync(() => fromB.Frames.Count == 500, "500 frames of b");
        Assert.Equal(Enumerable.Range(0, 500).Select(i => $"a{i}"), fromA.Frames);
        Assert.Equal(Enumerable.Range(0, 500).Select(i => $"b{i}"), fromB.Frames);
        await Wait.UntilAsync(() => a.Get<PeerLinks>().Links[0].RoundTrip is not null, "a measured round trip");
        await Wait.UntilAsync(() => a.Get<PeerLinks>().Links[0].OutboundBytes == 0, "an empty queue");
    }

    [Fact]
    public async Task Voice_is_dropped_before_it_fills_the_queue_of_a_server_whose_tick_stands_still()
    {
        await using var a = await TestServer.StartAsync("game-server-0", ticks: false);
        await using var b = await TestServer.StartAsync("game-server-1", ticks: false);
        var (_, fromA) = await LinkAsync(a, b);
        var links = a.Get<PeerLinks>();
        var link = links.Links[0];
        for (var i = 0; i < 2 * PeerLimits.InboundFramesMax; i++)
        {
            links.Send("game-server-1", [StreamBatch.Kind]);
            links.Flush();
            if (i % 1024 == 0)
                await Wait.UntilAsync(() => link.OutboundBytes == 0, "an empty queue");
        }

        await Wait.UntilAsync(() => b.Get<PeerLinks>().Links is [{ IsInboundBehind: true }], "the receiver is behind");
        var waiting = b.Get<PeerLinks>().Links[0].InboundFrames;
        links.Send("game-server-1", "last"u8);
        links.Flush();
        await fromA.UntilAsync(() => fromA.Frames.Contains("last"), "the frame after the voice");

        Assert.InRange(waiting, 1, PeerLimits.InboundFramesMax / 8);
        Assert.False(link.IsBroken);
    }

    [Fact]
    public async Task In_a_large_mesh_a_server_links_to_its_neighbour_but_not_to_a_far_server()
    {
        await using var a = await TestServer.StartAsync("game-server-0", ticks: false);
        await using var far = await TestServer.StartAsync("game-server-1", ticks: false);
        await using var near = await TestServer.StartAsync("game-server-2", ticks: false);
        var idle = Enumerable.Range(3, LinkPlan.FullMeshServersMax).Select(i => a.View with { Name = $"game-server-{i}", Alive = false });
        var map = new MeshView(1, [a.View, far.View, near.View, .. idle], [Region(a, x: 0), Region(near, x: 1), Region(far, x: 5)]);

        foreach (var server in new[] { far, near, a })
            server.Get<MeshInbox>().Add(map, []);

        await Wait.UntilAsync(() => a.Get<PeerLinks>().Links.Any(link => link.RoundTrip is not null), "a link that has carried a ping");
        Assert.Equal("game-server-2", Assert.Single(a.Get<PeerLinks>().Links).Peer);

        static RegionView Region(TestServer owner, int x) => new(new RegionId(0, x, 4, 0), 1, owner.Name, owner.Incarnation, null, default, false, true, false);
    }

    [Fact]
    public async Task In_a_large_mesh_a_server_dials_a_far_one_that_asks_for_a_link()
    {
        await using var a = await TestServer.StartAsync("game-server-0");
        await using var far = await TestServer.StartAsync("game-server-1", ticks: false);
        var idle = Enumerable.Range(2, LinkPlan.FullMeshServersMax).Select(i => a.View with { Name = $"game-server-{i}", Alive = false });
        var map = new MeshView(1, [a.View, far.View, .. idle], []);
        far.Get<MeshInbox>().Add(map, []);

        await Wait.UntilAsync(
            () =>
            {
                a.Get<MeshInbox>().Add(map, [], [new RelayedFrame(far.Name, [LinkWanted.Kind])]);
                return far.Get<PeerLinks>().Links.Count == 1;
            },
            "a link to the far server");
    }

    [Fact]
    public void A_link_counts_the_bytes_that_wait_to_be_sent()
    {
        var link = new PeerLink("game-server-1", Guid.NewGuid(), new BufferPool(), (_, _) => true) { Version = 4 };

        Assert.True(link.TrySend(new byte[99]) && link.TrySend(new byte[9]));

        Assert.Equal(110, link.OutboundBytes);
    }

    [Fact]
    public async Task Servers_link_with_the_newest_shared_version_and_warn_once_if_there_is_none()
    {
        await using var a = await StartAsync("game-server-0", new VersionRange(3, 6));
        await using var b = await StartAsync("game-server-1", new VersionRange(4, 5));
        await using var c = await StartAsync("game-server-2", new VersionRange(6, 8));

        Map([a, b, c], a, b, c);

        await Wait.UntilAsync(() => a.Get<PeerLinks>().Links.Count == 2 && Warnings(b).Any() && Warnings(c).Any(), "two links and a mismatch");
        await Wait.UntilAsync(() => c.Logs.Of("ServerCallHandler").Count(line => line.Text.Contains("supports link version")) >= 3, "further attempts");
        Assert.Equal([("game-server-1", 5), ("game-server-2", 6)], a.Get<PeerLinks>().Links.Select(link => (link.Peer, link.Version)).Order());
        Assert.Equal((5, 6), (b.Get<PeerLinks>().Links.Single().Version, c.Get<PeerLinks>().Links.Single().Version));
        Assert.Equal(["No link to game-server-2: it supports link version 6-8, this server supports 4-5."], Warnings(b));
        Assert.Equal(["No link to game-server-1: it supports link version 4-5, this server supports 6-8."], Warnings(c));

        static IEnumerable<string> Warnings(TestServer server) =>
            server.Logs.Of(nameof(PeerLinks)).Where(line => line.Level == LogLevel.Warning).Select(line => line.Text);
    }

    [Fact]
    public async Task Servers_with_different_planets_do_not_link()
    {
        await using var a = await TestServer.StartAsync("game-server-0", ticks: false, settings: ["--Planet:Seed=41"]);
        await using var b = await TestServer.StartAsync("game-server-1", ticks: false, settings: ["--Planet:Seed=42"]);
        Map([a, b], a, b);

        await Wait.UntilAsync(() => b.Logs.Of(nameof(PeerLinks)).Any(line => line.Text.Contains("its planet has seed 41")), "the mismatch is logged");

        Assert.Empty(b.Get<PeerLinks>().Links);
    }

    [Fact]
    public async Task A_journal_that_is_damaged_or_on_another_volume_is_reported_as_data_loss()
    {
        var folder = Directory.CreateTempSubdirectory("planetary-journal-");
        await using (var server = await TestServer.StartAsync(ticks: false, settings: [$"--Journal:Folder={folder.FullName}"]))
        {
            using var channel = MeshChannel.Create(server.GrpcAddress, TestServer.MeshSecret);
            Assert.False(await ReadAsync(channel, server.Incarnation));
            Assert.Contains("volume", await LossAsync(channel, Guid.NewGuid()));

            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "0000000009.journal"), "PSJRNL03 and more");
            Assert.Contains("PSJRNL03", await LossAsync(channel, server.Incarnation));
        }

        folder.Delete(recursive: true);

        static async Task<bool> ReadAsync(Grpc.Core.ChannelBase channel, Guid incarnation)
        {
            var asked = Google.Protobuf.ByteString.CopyFrom(incarnation.ToByteArray());
            using var call = new Wire.GameServer.GameServerClient(channel).ReadJournal(
                new Wire.ReadJournalRequest { Region = new Contracts.Space.RegionId(0, 0, 3, 0).Packed, Epoch = 1, Incarnation = asked });
            return await call.ResponseStream.MoveNext(default);
        }

        static async Task<string> LossAsync(Grpc.Core.ChannelBase channel, Guid incarnation)
        {
            var refusal = await Assert.ThrowsAsync<Grpc.Core.RpcException>(() => ReadAsync(channel, incarnation));
            Assert.Equal(Grpc.Core.StatusCode.DataLoss, refusal.StatusCode);
            return refusal.Status.Detail;
        }
    }

    [Fact]
    public async Task A_broken_link_is_made_again_and_both_sides_hear_of_it()
    {
        await using var a = await TestServer.StartAsync("game-server-0", ticks: false);
        await using var b = await TestServer.StartAsync("game-server-1", ticks: false);
        var (fromB, fromA) = await LinkAsync(a, b);

        b.Get<PeerLinks>().CloseAll();

        await fromA.UntilAsync(() => fromA.Story.Count >= 3, "down and up");
        await fromB.UntilAsync(() => fromB.Story.Count >= 3, "down and up");
        Assert.Equal([$"up {a.Incarnation}", $"down {a.Incarnation}", $"up {a.Incarnation}"], fromA.Story);
        Assert.Equal([$"up {b.Incarnation}", $"down {b.Incarnation}", $"up {b.Incarnation}"], fromB.Story);
    }

    [Fact]
    public async Task A_new_incarnation_takes_the_place_of_the_old_one_which_is_refused()
    {
        await using var b = await StartAsync("game-server-1", LinkVersions.Supported.Range);
        await using var old = await TestServer.StartAsync("game-server-0", ticks: false);
        var (_, fromA) = await LinkAsync(old, b);

        await using var young = await TestServer.StartAsync("game-server-0", ticks: false);
        // The old one does not hear of it, and goes on trying.
        Map([young, b], young, b);
        await fromA.UpAsync(young.Incarnation);
        var refusals = Refusals();
        await Wait.UntilAsync(() => Refusals() > refusals, "the old incarnation is refused while the new one is linked");
        fromA.Drain();

        Assert.Equal([$"up {old.Incarnation}", $"down {old.Incarnation}", $"up {young.Incarnation}"], fromA.Story);
        Assert.Equal(young.Incarnation, Assert.Single(b.Get<PeerLinks>().Links).Incarnation);

        int Refusals() => b.Logs.Of("ServerCallHandler")
            .Count(line => line.Text.Contains($"does not list game-server-0 with incarnation {old.Incarnation}"));
    }

    [Fact]
    public async Task A_full_queue_breaks_the_link_instead_of_leaving_a_gap()
    {
        await using var a = await TestServer.StartAsync("game-server-0", ticks: false);
        await using var b = await TestServer.StartAsync("game-server-1", ticks: false);
        var (fromB, fromA) = await LinkAsync(a, b);

        // Nobody flushes: what leaves is what a ping happens to wake.
        var frame = new byte[100_000];
        for (var i = 0; i < 50 * PeerLimits.OutboundBytesMax / frame.Length && a.Get<ServerMetrics>().PacketsDropped(DropReason.PeerQueueFull) == 0; i++)
            a.Get<PeerLinks>().Send("game-server-1", frame);

        Assert.Equal(1, a.Get<ServerMetrics>().PacketsDropped(DropReason.PeerQueueFull));
        await fromB.UntilAsync(() => fromB.Story.Count >= 3, "down and up");
        Assert.Equal($"down {b.Incarnation}", fromB.Story[1]);
        a.Get<PeerLinks>().Send("game-server-1", "after"u8);
        a.Get<PeerLinks>().Flush();
        await fromA.UntilAsync(() => fromA.Frames.Contains("after"), "a frame on the new link");
    }

    [Fact]
    public async Task A_receiver_that_does_not_tick_is_protected_by_breaking_the_link()
    {
        await using var a = await TestServer.StartAsync("game-server-0", ticks: false);
        await using var b = await TestServer.StartAsync("game-server-1", ticks: false);
        var (fromB, fromA) = await LinkAsync(a, b);

        for (var i = 0; i < PeerLimits.InboundFramesMax + 500; i++)
        {
            a.Get<PeerLinks>().Send("game-server-1", "x"u8);
            a.Get<PeerLinks>().Flush();
            if (i % 100 == 0)
                await Task.Delay(5);
        }

        await Wait.UntilAsync(() => b.Get<ServerMetrics>().PacketsDropped(DropReason.PeerQueueFull) > 0, "the link to break");
        await fromA.UntilAsync(() => fromA.Story.Count >= 3, "down and up");
    }

    [Fact]
    public async Task Whoever_does_not_say_who_it_is_or_lacks_the_secret_gets_no_link()
    {
        await using var b = await TestServer.StartAsync("game-server-1", ticks: false);
        foreach (var (secret, frame) in new (string, byte[])[]
        {
            (TestServer.MeshSecret, [1, 2, 3]), (TestServer.MeshSecret, []), (TestServer.MeshSecret, Hello("game-server-0")),
            (TestServer.MeshSecret, Hello("game-server-9")), ("another secret of some length", Hello("game-server-0")),
        })
        {
            using var channel = MeshChannel.Create(b.GrpcAddress, secret);
            using var call = new Wire.GameServer.GameServerClient(channel).Link();
            await Assert.ThrowsAsync<Grpc.Core.RpcException>(async () =>
            {
                await call.RequestStream.WriteAsync(new Wire.PeerFrame { Payload = Google.Protobuf.ByteString.CopyFrom(frame) });
                await call.ResponseStream.MoveNext(default);
            });
        }

        Assert.Empty(b.Get<PeerLinks>().Links);
    }

    [Fact]
    public async Task Nobody_is_located_on_an_empty_server_and_player_0_is_an_error()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var channel = MeshChannel.Create(server.GrpcAddress, TestServer.MeshSecret);
        var client = new Wire.GameServer.GameServerClient(channel);

        var reply = await client.LocateAsync(new Wire.LocateRequest { Player = new PlayerId(5).Value, ReadRecord = true });

        Assert.Equal((Wire.Presence.Absent, false, 0ul), (reply.Presence, reply.RecordRead, reply.Region));
        await Assert.ThrowsAsync<Grpc.Core.RpcException>(async () => await client.LocateAsync(new Wire.LocateRequest()));
    }

    private static Task<TestServer> StartAsync(string name, VersionRange versions) => TestServer.StartAsync(
        name, ticks: false,
        configure: services => services.AddSingleton(new LinkVersions(versions))
            .AddLogging(logging => logging.AddFilter<CapturedLogs>("Grpc.AspNetCore.Server.ServerCallHandler", LogLevel.Information)));

    private static byte[] Hello(string name, Guid? incarnation = null)
    {
        var bytes = new byte[PeerHello.SizeMax];
        return bytes[..new PeerHello(name, incarnation ?? Guid.NewGuid(), LinkVersions.Supported.Range.Max).Write(bytes)];
    }

    /// <summary>Links two servers and returns their inboxes. The story of each begins with the link that both ends have.</summary>
    private async Task<(Inbox AtA, Inbox AtB)> LinkAsync(TestServer a, TestServer b)
    {
        var (atA, atB) = (new Inbox(a), new Inbox(b));
        Map([a, b], a, b);

        // The accepting end is up first, and also reports attempts whose hello timed out at the dialling end.
        await atA.UpAsync(b.Incarnation);
        atB.Drain();
        atB.Story.RemoveRange(0, atB.Story.Count - 1);
        return (atA, atB);
    }

    /// <summary>What a server does when the answer to its hello takes longer than <see cref="PeerLimits.HelloTimeout"/>.</summary>
    private async Task AbandonAttemptAsync(TestServer a, TestServer b)
    {
        Map([a, b], b);
        using var channel = MeshChannel.Create(b.GrpcAddress, TestServer.MeshSecret);
        using var call = new Wire.GameServer.GameServerClient(channel).Link();
        await call.RequestStream.WriteAsync(new Wire.PeerFrame { Payload = Google.Protobuf.ByteString.CopyFrom(Hello(a.Name, a.Incarnation)) });
        Assert.True(await call.ResponseStream.MoveNext(default));
    }

    // A map of these servers, told to those.
    private void Map(TestServer[] servers, params TestServer[] told)
    {
        var map = new MeshView(++_revision, servers.Select(server => server.View), []);
        foreach (var server in told)
            server.Get<MeshInbox>().Add(map, []);
    }

    /// <summary>What one server's tick thread would see.</summary>
    private sealed class Inbox(TestServer server)
    {
        public List<string> Story { get; } = [];

        public List<string> Frames { get; } = [];

        public void Drain()
        {
            while (server.Get<PeerLinks>().TryTake(out var inbound))
            {
                if (inbound.Kind == PeerEventKind.Frame)
                    Frames.Add(Encoding.UTF8.GetString(inbound.Content));
                else
                    Story.Add($"{(inbound.Kind == PeerEventKind.Up ? "up" : "down")} {inbound.Link.Incarnation}");
            }
        }

        public Task UpAsync(Guid incarnation) => UntilAsync(() => Story.Contains($"up {incarnation}"), "the link");

        public Task UntilAsync(Func<bool> condition, string what) => Wait.UntilAsync(
            () =>
            {
                Drain();
                return condition();
            },
            what);
    }
}
