using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Regions;

/// <summary>Both sides of what decides whether a region acts, and what of it is safe.</summary>
public class OwnedRegionTests
{
    private static readonly RegionId Id = new(0, 0, 4, 0);
    private static readonly Guid Backup = Guid.NewGuid();

    [Fact]
    public void It_acts_until_the_last_microsecond_of_its_permission_and_not_in_the_next()
    {
        var region = Region();
        Assert.False(region.Lease.WasGranted);

        region.Lease.Apply(new LeaseGrant(Id, 1, LeaseAnswer.Granted, SentMicroseconds: 1000));
        Assert.True(region.Lease.WasGranted);
        region.BeginTick(region.Lease.Deadline.Microseconds - 1);
        Assert.True(region.IsAuthoritative);
        region.BeginTick(region.Lease.Deadline.Microseconds);
        Assert.False(region.IsAuthoritative);
    }

    [Fact]
    public void Item_drops_and_structures_have_separate_limits()
    {
        var region = Region();
        EntityRecord Drop() => EntityRecord.AtRest(region.NextBody(), Material.Stone, 64, Id.Centre);
        EntityRecord Wall() => Drop() with { Item = GameContent.Standard.Structures[0].Item, Units = 1, Structure = new Structure(new PlayerId(1)) };

        for (var i = 0; i < RegionEntities.CountMax; i++)
            Assert.Equal(BodyRefusal.None, region.Entities.Add(Drop()));
        Assert.Equal(BodyRefusal.RegionFull, region.Entities.Add(Drop()));
        for (var i = 0; i < RegionEntities.CountMax; i++)
            Assert.Equal(BodyRefusal.None, region.Entities.Add(Wall()));
        Assert.Equal(BodyRefusal.RegionFull, region.Entities.Add(Wall()));

        region.Entities.Freeze(region.Entities[0].Body.Id);
        region.Entities.Remove(region.Entities[RegionEntities.CountMax].Body.Id);
        Assert.Equal((BodyRefusal.RegionFull, BodyRefusal.None), (region.Entities.Add(Drop()), region.Entities.Add(Wall())));
    }

    [Fact]
    public void An_answer_for_another_epoch_changes_nothing_and_a_refusal_ends_it()
    {
        var region = Region();
        region.Lease.Apply(new LeaseGrant(Id, 2, LeaseAnswer.Granted, SentMicroseconds: 1000));
        region.Lease.Apply(new LeaseGrant(Id, 2, LeaseAnswer.Refused, SentMicroseconds: 1000));
        region.Lease.Apply(new LeaseGrant(Id, 1, LeaseAnswer.NotYet, SentMicroseconds: 1000));
        Assert.Equal((false, false), (region.Lease.WasGranted, region.Lease.HasEnded));

        region.Lease.Apply(new LeaseGrant(Id, 1, LeaseAnswer.Refused, SentMicroseconds: 1000));
        Assert.True(region.Lease.HasEnded);
    }

    [Fact]
    public void Nothing_is_safe_by_the_journal_unless_recovery_is_sure_to_read_it()
    {
        var region = Of(Region().View);
        region.Log.SendTo(new Heir("game-server-1", Backup));
        region.Log.BeginJournal();
        Flush(region, new TerrainLedger(new VoxelField(new Planet(7, 8000), chunksMax: 1)), tick: 1);
        var number = region.Log.Number;
        region.Log.Answered(region.Log.Replica!, number);
        region.Log.Written(number);
        Assert.True(region.Durability.HasInSyncReplica);
        Assert.Equal(0UL, region.Durability.DurableNumber);

        region.Durability.IsDatabaseSlow = true;
        Assert.Equal(0UL, region.Durability.DurableNumber);
        region.Durability.IsHeir = true;
        Assert.Equal(number, region.Durability.DurableNumber);
        region.Durability.IsHeir = false;

        region.Durability.Committed(new SaveRegion(Id, 1, 0, []) { Journal = JournalUse.Helps });
        Assert.Equal(0UL, region.Durability.DurableNumber);
        region.Durability.Committed(new SaveRegion(Id, 1, 0, []) { Journal = JournalUse.Needed });
        Assert.Equal(number, region.Durability.DurableNumber);

        region.Durability.Prepared(new SaveRegion(Id, 1, number, []) { Journal = JournalUse.None });
        Assert.Equal(0UL, region.Durability.DurableNumber);
    }

    [Fact]
    public void A_copy_to_a_replica_waits_for_a_slow_link_and_does_not_start_again()
    {
        var region = Region();
        var ground = new TerrainLedger(new VoxelField(new Planet(7, 8000), chunksMax: 1));
        Assert.True(ground.TryTake(ChunkId.At(Id.Origin), 1, isChange: false, [1, 1, 0, 0, 0, 1, 0, 0, 0x1E, 0xF0, 1, 0]));
        region.Players.Add(new Player(new PlayerId(5), "x", 1, 3, region));
        region.Log.SendTo(new Heir("game-server-1", Backup));
        Flush(region, ground, tick: 1, room: 0);

        for (var tick = 2u; tick < 300; tick++)
            Assert.Equal(0, Flush(region, ground, tick, room: 0));

        Assert.True(Flush(region, ground, tick: 300) > 0);
        region.Log.Answered(region.Log.Replica!, region.Log.Number);
        Assert.True(region.Log.Replica!.IsCaughtUp);
    }

    [Fact]
    public void An_action_is_acknowledged_however_many_states_await_their_answers()
    {
        var player = new Player(new PlayerId(5), "x", 1, 3, Region());
        for (var input = 1u; input <= 20; input++)
        {
            player.Inputs.Reset(input, QuantisedPose.Standing);
            player.LogExchange();
        }

        player.NoteSafe(20);

        Assert.Equal(20u, player.SafeInput);
    }

    [Fact]
    public void Chunk_versions_of_two_generations_differ() =>
        Assert.NotEqual(Region().Log.NextStamp((1ul << 40) + 1), Region().Log.NextStamp((2ul << 40) + 1));

    [Fact]
    public void Whoever_left_for_another_region_of_this_server_is_told_of_until_it_is_here_again()
    {
        var region = Region();
        var player = new Player(new PlayerId(5), "x", 1, 3, region);
        region.Players.Add(player);
        var transfer = new OutgoingTransfer(
            new TransferId(Id, 1, 1), new TransferIntent(Traveller.Of(player.Id, player.Epoch), Id), TransferState.Committed)
        { Committed = player.Record() };
        region.Transfers.Outgoing.Add(transfer.Id, transfer);

        Assert.Single(region.Records());
        region.Players.Clear();
        Assert.Single(region.Records());
        region.Transfers.Outgoing.Clear();
        Assert.Empty(region.Records());
    }

    [Fact]
    public void A_journal_position_or_checkpoint_outside_the_order_of_the_log_breaks_an_invariant()
    {
        var region = Region();
        var first = region.Log.Saved(0);
        Commit(region.Log.Saved(0));
        var beyond = region.Log.Number + 1;

        Assert.Contains("the journal holds only", Assert.Throws<InvalidOperationException>(() => region.Log.Written(beyond)).Message);
        Assert.Contains("a checkpoint holds only", Assert.Throws<InvalidOperationException>(() => Commit(beyond)).Message);
        Assert.Contains("in the order of the log", Assert.Throws<InvalidOperationException>(() => Commit(first)).Message);

        void Commit(ulong number) => region.Durability.Committed(new SaveRegion(Id, region.Epoch, number, []));
    }

    internal static OwnedRegion Region() => Of(new RegionView(
        Id, 1, "game-server-0", Guid.NewGuid(), "game-server-1", Backup, IsReplicaSynced: true, Open: true, Moving: false));

    /// <summary>A loaded region on a server that has nothing else.</summary>
    internal static OwnedRegion Of(RegionView view)
    {
        var region = new OwnedRegion(view, new TickContext(view.Owner!, view.OwnerIncarnation, new Planet(7, 8000), new()));
        region.Lifecycle.Enter(RegionPhase.Open);
        return region;
    }

    private static int Flush(OwnedRegion region, TerrainLedger ground, uint tick, int room = RegionLog.CopyBytesPerTick)
    {
        var entityRoom = RegionLog.CopyBytesPerTick;
        return region.Log.Flush(region, _ => new RegionCopy(region, ground), new OutputBuffer(), tick, ref entityRoom, room);
    }
}
