using System.Numerics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Testing;
using SurvivalGame;

namespace PlanetarySurvival.Native.Tests;

public sealed class PlayingTests
{
    // The SDK's right, up and forward in each engine's axes.
    public static TheoryData<Axes, float[], float[], float[], float> AllAxes => new()
    {
        { Axes.Unity, [1, 0, 0], [0, 1, 0], [0, 0, 1], 1 },
        { Axes.OpenXr, [1, 0, 0], [0, 1, 0], [0, 0, -1], 1 },
        { Axes.Unreal, [0, 1, 0], [0, 0, 1], [1, 0, 0], 100 },
    };

    [Theory]
    [MemberData(nameof(AllAxes))]
    public void A_player_looks_walks_reaches_and_digs_in_the_axes_of_its_engine(Axes axes, float[] x, float[] y, float[] z, float metre)
    {
        using var scene = new Scene(axes: axes);
        var (client, right, up, forward) = (scene.Client, new Vector3(x), new Vector3(y), new Vector3(z));
        scene.Play();
        var start = scene.Server.Acting!.Body.Position;

        scene.Controls = new Controls { Forward = 1, Look = From(right) };
        scene.Run(90);
        scene.Controls = default;
        scene.Run(45);

        var (player, walked) = (client.Player, scene.Server.Acting.Body.Position - start);
        Assert.InRange(walked.X, 3, 5);
        Assert.Equal(walked.X * metre, Vector3.Dot(To(player.Feet), right), 0.05 * metre);
        Assert.Equal(1, Vector3.Dot(Vector3.Transform(forward, To(player.Avatar.Body.Rotation)), right), 0.01);
        Assert.Equal(-8000, Vector3.Dot(To(player.PlanetCentre), up) / metre, 100.0);

        var hand = new Placement { Position = From(To(player.Feet) + metre * (up + right / 2)), Rotation = player.Avatar.Body.Rotation };
        client.Track(new Poses { Head = player.Avatar.Poses.Head, Right = new HandPose { Placement = hand, Index = 1 } });
        scene.Run(1);
        var tracked = client.Player.Avatar.Poses.Right;
        Assert.Equal(0, Vector3.Distance(To(hand.Position), To(tracked.Placement.Position)), 0.02 * metre);
        Assert.Equal(1, Math.Abs(Quaternion.Dot(To(hand.Rotation), To(tracked.Placement.Rotation))), 0.01);
        Assert.Equal((0, 1), (tracked.Thumb, tracked.Index));

        Assert.True(client.Raycast(new TerrainRay { From = hand.Position, Direction = From(-up), Length = 3 * metre }, out var hit));
        Assert.Equal(metre, hit.Distance, 0.3 * metre);
        var number = client.Act(new BuiltInAction { Kind = ActKind.Dig, Place = hit.Position, Radius = metre });
        Assert.Equal(Outcome.Done, scene.Await(EventKind.Action, number).Event.Result.Outcome);
        var dig = scene.Server.Acting.History.Single(input => input.Action.Kind != 0).Action;
        Assert.Equal((16, 0.5, 0.0), ((int)dig.Size, Math.Round(dig.X / 1024.0, 1), Math.Abs(Math.Round(dig.Z / 1024.0, 1))));
        Assert.Equal(0, client.Statistics.Corrections);
    }

    [Fact]
    public void The_network_status_tells_a_busy_server_from_a_full_link()
    {
        using var scene = new Scene();
        scene.Play();
        var message = new byte[ServerStatus.Size];

        new ServerStatus(90, 45, IsLinkLimited: false).Write(message);
        scene.Server.SendRaw(message);
        scene.RunUntil(() => scene.Client.NetworkStatus is { IsServerBusy: 1, InputLagSeconds: > 0, SnapshotsPerSecond: > 0 });
        Assert.Equal(0, scene.Client.NetworkStatus.IsDownloadLimited);

        new ServerStatus(90, 90, IsLinkLimited: true).Write(message);
        scene.Server.SendRaw(message);
        scene.RunUntil(() => scene.Client.NetworkStatus.IsDownloadLimited == 1);
        Assert.Equal(0, scene.Client.NetworkStatus.IsServerBusy);
    }

    [Fact]
    public void A_step_in_the_room_moves_the_body_and_not_the_play_area()
    {
        using var scene = new Scene(axes: Axes.OpenXr);
        scene.Play();
        Track(0);
        var before = scene.Client.Player;

        Track(-1);

        var after = scene.Client.Player;
        Assert.InRange(after.Feet.Z - before.Feet.Z, -1, -0.7);
        Assert.Equal(before.PlayArea.Position.Z, after.PlayArea.Position.Z, 0.05);

        void Track(float z)
        {
            scene.Client.TrackInPlayArea(new Quat(0, 0, 0, 1), new Poses { Head = { Position = new Vec3(0, 1.7f, z) } });
            scene.Run(90);
        }
    }

    [Theory]
    [InlineData(Axes.Unity, Option.None, 1)]
    [InlineData(Axes.OpenXr, Option.None, -1)]
    [InlineData(Axes.Unreal, Option.Counterclockwise, -1)]
    public void Meshes_lie_on_the_terrain_with_the_wanted_winding_and_follow_edits_and_the_origin(Axes axes, Option winding, int sense)
    {
        using var scene = new Scene(options: winding, axes: axes);
        var meshes = new Dictionary<uint, (Vector3 Position, Vertex[] Vertices, int[] Indices)>();
        scene.OnEvent = next =>
        {
            if (next.Kind == EventKind.MeshRemoved)
                Assert.True(meshes.Remove(next.Number));
            if (next.Kind != EventKind.MeshAdded)
                return;

            var mesh = meshes[next.Number] = (To(next.Mesh.Position), new Vertex[next.Mesh.VertexCount], new int[next.Mesh.IndexCount]);
            scene.Client.GetMesh(next.Number, mesh.Item2, mesh.Item3);
        };
        scene.Play();
        scene.RunUntil(() => scene.Client.Player.Flags.HasFlag(Flag.TerrainComplete));
        var shift = To(scene.Client.Recentre());
        foreach (var (number, mesh) in meshes.ToArray())
            meshes[number] = mesh with { Position = mesh.Position + shift };
        var (feet, metre) = (To(scene.Client.Player.Feet), axes == Axes.Unreal ? 100 : 1);
        Assert.InRange(Nearest(), 0, 0.7);

        scene.Server.Dig(WorldPosition.From(scene.Server.Acting!.Region.Origin, scene.Server.Acting.Body.Position), radiusMetres: 2);
        scene.RunUntil(() => Nearest() > 1.4);

        var senses =
            from mesh in meshes.Values
            from corners in mesh.Indices.Chunk(3)
            let at = Array.ConvertAll(corners, i => To(mesh.Vertices[i].Position))
            select Vector3.Dot(Vector3.Cross(at[1] - at[0], at[2] - at[0]), To(mesh.Vertices[corners[0]].Normal));
        Assert.Equal(sense, senses.Average(MathF.Sign), 0.05);

        double Nearest() =>
            meshes.Values.Min(mesh => mesh.Vertices.Min(one => Vector3.Distance(mesh.Position + To(one.Position), feet))) / metre;
    }

    [Fact]
    public void The_generated_structs_read_components_and_perform_actions()
    {
        using var scene = new Scene("\uFEFF" + Scene.Generated("Survival.manifest.json").ReplaceLineEndings("\r\n"));
        scene.Play();
        Assert.False(scene.Client.TryGet(scene.Client.Player.Avatar, out Health _));

        // Health lacks its trailing zeros, and Deaths has a field of a later build.
        scene.SendComponents([1, 1, 30, 2, 6, 3, 0, 0, 0, (byte)Samples.Harm.Fall, 99]);
        scene.Await(EventKind.Action, scene.Client.Perform(new UseDoor { State = (UseDoor.StateKind)1 }, target: 5, hand: Hand.Left));

        Assert.True(scene.Client.TryGet(scene.Client.Player.Avatar, out Health health));
        Assert.True(scene.Client.TryGet(scene.Client.Player.Avatar, out Deaths deaths));
        Assert.Equal((30, 3, Deaths.LastCauseKind.Fall), (health.Damage, deaths.Count, deaths.LastCause));
        var sent = scene.Server.Acting!.History.Single(input => input.Action.Kind != 0).Action;
        Assert.Equal((3, 1, 5UL, Contracts.Players.Hand.Left), (sent.Size, sent.X, sent.Target, sent.Hand));
        Assert.Equal("crawler", scene.Client.GetText(TextKind.EntityType, EntityNumber.Crawler));
        Assert.Equal([new Item { Number = ItemNumber.Soil, Units = 8 }],
            scene.Client.GetItems(ItemsKind.Inputs, RecipeNumber.MakeABandage).ToArray());
    }

    [Fact]
    public void Others_their_names_their_chat_and_the_inventory_arrive()
    {
        using var scene = new Scene();
        scene.Play();
        var message = new byte[ChatLine.SizeMax];

        scene.Server.Acting!.Inventory[3] = 70;
        scene.Server.SendRaw(message[..new ChatLine(new(77), "bea", "grüß dich 👋").Write(message)]);

        var (heard, name, text) = scene.Await(EventKind.Chat);
        Assert.Equal((77UL, "bea", "grüß dich 👋"), (heard.Player, name, text));
        Assert.Equal(77UL, Assert.Single(scene.Client.GetOthers().ToArray()).Id);
        scene.RunUntil(() => scene.Client.GetText(TextKind.Player, 77) == "player-77");
        Assert.Equal([new Item { Number = 3, Units = 70 }], scene.Client.GetItems().ToArray());
    }

    [Fact]
    public void A_crowd_has_its_own_list_so_that_a_released_program_s_array_still_holds_the_others()
    {
        using var scene = new Scene();
        scene.Play();

        scene.Server.FarPlayers = 300;
        scene.RunUntil(() => scene.Client.GetCrowd().Length == 300);

        Assert.Equal(1, scene.Client.GetOthers().Length);
        var feet = scene.Client.Player.Feet;
        Assert.All(scene.Client.GetCrowd().ToArray(), other => Assert.InRange(other.Body.Position.X - feet.X, 19.9, 20.1));
    }

    [Fact]
    public void A_frame_allocates_nothing_in_the_package_or_the_library()
    {
        using var scene = new Scene(Scene.Generated("Survival.manifest.json"));
        scene.Play();
        scene.SendComponents([1, 1, 30]);
        scene.Server.FarPlayers = 20;

        // The client's first sweep of its view creates delegates. It comes two to three seconds after the welcome.
        scene.Run(3 * ProtocolLimits.TickRate);
        Frames();

        Assert.Equal(0, Frames());

        long Frames()
        {
            var (client, bytes) = (scene.Client, 0L);
            for (var i = 0; i < 200; i++)
            {
                scene.TickServer();
                var before = Allocations.SoFar();
                client.TrackInPlayArea(default, default);
                client.Update(new Controls { Forward = 1, Look = new Vec3(1, 0, 1) });
                client.NextEvent(out _);
                client.TryGet(client.Player.Avatar, out Health _);
                client.Raycast(
                    new TerrainRay { From = client.Player.Avatar.Poses.Head.Position, Direction = new(0, -1, 0), Length = 5 }, out _);
                _ = client.GetOthers().Length + client.GetBodies().Length + client.GetItems().Length + client.Statistics.Transfers;
                _ = client.GetCrowd().Length;
                bytes += GC.GetAllocatedBytesForCurrentThread() - before;
            }

            return bytes;
        }
    }

    [Fact]
    public void A_closed_client_says_goodbye()
    {
        using var scene = new Scene();
        scene.Play();

        scene.Client.Dispose();

        Assert.True(SpinWait.SpinUntil(HasSeen, Wait.Limit));

        bool HasSeen()
        {
            scene.Server.Tick();
            return scene.Server.LeaveSeen;
        }
    }

    internal static Vec3 From(Vector3 v) => new(v.X, v.Y, v.Z);

    internal static Vector3 To(Vec3 v) => new(v.X, v.Y, v.Z);

    internal static Quaternion To(Quat q) => new(q.X, q.Y, q.Z, q.W);
}
