using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Tests.Regions;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Formats;

/// <summary>Journals store log entries, so <c>log-entries.txt</c> may only gain lines.</summary>
public sealed class LogEntryTests
{
    private readonly OwnedRegion _region = OwnedRegionTests.Region();

    [Fact]
    public void Every_kind_of_entry_keeps_its_recorded_bytes_and_a_replica_reads_it()
    {
        using var text = new StreamReader(GetType().Assembly.GetManifestResourceStream("log-entries.txt")!);
        var output = new OutputBuffer();
        var terrain = new TerrainLedger(new VoxelField(_region.Context.Planet, chunksMax: 1));
        _region.Log.BeginJournal();
        _region.Lease.Apply(new LeaseGrant(_region.Id, _region.Epoch, LeaseAnswer.Granted, SentMicroseconds: 0));
        _region.BeginTick(0);
        foreach (var write in Writers())
        {
            var room = RegionLog.CopyBytesPerTick;
            write();
            _region.Log.Flush(_region, region => new RegionCopy(region, terrain), output, tick: 1, ref room, room);
        }

        var records = output.Entries.Select(entry => output.Bytes(entry).ToArray()).ToArray();
        var entries = Array.ConvertAll(records, record => record[JournalRecord.HeaderSize..]);
        Assert.Equal(Enum.GetValues<LogEntryKind>(), entries.Select(entry => (LogEntryKind)entry[0]).Order());
        Assert.Equal(text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries), entries.Select(Convert.ToHexStringLower));
        Assert.Equal(_region.Log.Number, JournalReplay.Run(_region.Id, _region.Epoch, records, _region.Context.Planet)?.Number);
    }

    private Action[] Writers()
    {
        var log = _region.Log;
        var transfers = _region.Transfers;
        var neighbour = _region.Id.Neighbour(1, 0, 0);
        var player = new Player(new PlayerId(5), "ada", session: 2, epoch: 3, _region) { Yaw = 4, Game = { MailNumber = 6 } };
        var drop = EntityRecord.AtRest(new BodyId(7), Material.Stone, 64, _region.Id.Centre);
        var chunk = ChunkId.At(_region.Origin);
        var incoming = new TransferId(neighbour, 8, 9);
        return
        [
            () => { },
            () => player.LogState(),
            () => log.PlayerGone(player.Id),
            () => _region.Remember(new FormerPlayer(player.Record(), WasTransferred: true)),
            () => transfers.Begin(new(Traveller.Of(player.Id, player.Epoch), neighbour), OutgoingTransfer.Plain, tick: 1),
            () => transfers.Close(transfers.Outgoing.Values.Single(), to: null),
            () => transfers.Decide(incoming, new(Arrived: true, Traveller.Of(drop.Body.Id)), tick: 1),
            () => transfers.ForgetBelow(incoming),
            () => log.Chunk(chunk, stamp: 10, isChange: false, isSaved: true, [1, 1, 0, 0, 0, 1, 0, 0, 0x1E, 0xF0, 1, 0]),
            () => log.Append(LogEntryKind.PagedOut, ChunkGroup.Of(chunk)),
            () => log.Entity(drop),
            () => log.Entity(drop with { DroppedBy = player.Id }, isSaved: true),
            () => log.EntityGone(drop.Body.Id),
            () => log.Dependency(new LogPosition(neighbour, 8, 11)),
            () => log.Saved(12),
            () => log.Sealed(),
        ];
    }
}
