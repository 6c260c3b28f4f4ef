using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Tests.Ground;

public sealed class GroundTests
{
    [Fact]
    public async Task A_hole_under_the_feet_is_fallen_into_on_both_sides_alike()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        var changed = new HashSet<ChunkId>();
        stage.Client.GroundChanged += chunk => changed.Add(chunk);
        stage.Run(90, stepping: false);
        var before = stage.Client.Feet;

        server.Dig(stage.Client.Position.Offset(0, -1024, 0), 2);
        stage.RunUntil(() => changed.Count > 0, stepping: false);
        for (var tick = 0; tick < 180; tick++)
            stage.Stand();

        Assert.InRange(stage.Client.Feet.Y, before.Y - 4, before.Y - 1);
        stage.Settle(server);
        stage.Run(5, stepping: false);
        Assert.Equal(server.Acting!.Body, stage.Client.Body);
        Assert.Contains(ChunkId.At(stage.Client.Position), changed);
        AssertSameGround(server, stage);
    }

    [Fact]
    public async Task The_next_server_is_told_which_edits_are_known()
    {
        using var stage = new Stage();
        var first = await stage.PlayAsync();

        // The player stands still, in the chunk that is dug.
        stage.Run(5, stepping: false);
        Assert.Empty(Assert.Single(first.GroundTold));
        var second = stage.Server("game-server-1");
        first.Offer(second);
        stage.RunUntil(() => second.Peer is not null, stepping: false);
        var changed = 0;
        stage.Client.GroundChanged += _ => changed++;
        first.Dig(stage.Client.Position, 1.5f);
        stage.RunUntil(() => changed > 0, stepping: false);
        stage.Run(10, stepping: false);

        var player = first.Acting!.Copy();
        player.PlayerEpoch++;
        first.Acting = null;
        second.TakeOver(player);
        stage.RunUntil(() => second.GroundTold.Count > 0, stepping: false);
        Assert.Contains(ChunkId.At(stage.Client.Position), Assert.Single(second.GroundTold).Select(held => held.Chunk));
    }

    [Fact]
    public async Task A_change_on_top_of_an_ignored_update_is_not_listed_as_the_servers_state()
    {
        using var stage = new Stage();
        var first = await stage.PlayAsync();
        var second = stage.Server("game-server-1");
        first.Offer(second);
        stage.RunUntil(() => second.Peer is not null, stepping: false);
        second.Dig(stage.Client.Position, 1.5f);
        stage.RunUntil(() => second.Peer!.BulkBytesWaiting == 0, stepping: false);
        Move(first, second);

        Assert.True(GroundDelta.TryRead(second.Sent[MessageKind.GroundDelta], out var ignored));
        var change = new byte[GroundDelta.SizeMax];
        var length = new GroundDelta(ignored.Chunk, stamp: 99, isChange: true, ignored.Delta).Write(change);
        second.SendRaw(change[..length], Delivery.Bulk);
        stage.RunUntil(() => second.Peer!.BulkBytesWaiting == 0, stepping: false);
        Move(second, first);

        Assert.Equal(GroundStamp.InDoubt, Assert.Single(first.GroundTold[^1]).Stamp);

        void Move(TestGameServer from, TestGameServer to)
        {
            var lists = to.GroundTold.Count;
            var player = from.Acting!.Copy();
            player.PlayerEpoch++;
            from.Acting = null;
            to.TakeOver(player);
            stage.RunUntil(() => to.GroundTold.Count > lists, stepping: false);
        }
    }

    [Fact]
    public async Task A_server_that_gets_the_player_back_is_told_again_which_edits_are_known()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Run(10);

        var player = server.Acting!.Copy();
        player.RegionEpoch++;
        server.TakeOver(player);
        stage.Run(10);

        Assert.Equal(2, server.GroundTold.Count);
    }

    private static void AssertSameGround(TestGameServer server, Stage stage)
    {
        var feet = stage.Client.Position;
        var (x, y, z) = ((int)(feet.X / ChunkId.VoxelUnits), (int)(feet.Y / ChunkId.VoxelUnits), (int)(feet.Z / ChunkId.VoxelUnits));
        for (var i = 0; i < 1000; i++)
        {
            var (dx, dy, dz) = (i % 10 - 5, i / 10 % 10 - 5, i / 100 - 5);
            Assert.Equal(server.Field.DensityOfVoxel(x + dx, y + dy, z + dz), stage.Client.Field!.DensityOfVoxel(x + dx, y + dy, z + dz));
        }
    }
}
