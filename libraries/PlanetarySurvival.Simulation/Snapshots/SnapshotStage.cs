using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>Sends each client its snapshot: its own player exactly, and as much of the surroundings as its link allows.</summary>
internal sealed class SnapshotStage(
    TickContext context, OwnedRegions regions, PlayerRoster players, SceneCollector collector, KnownStructures structures,
    IStreamFrames frames)
{
    /// <summary>A tick or two may fall just outside a second.</summary>
    private const int TicksPerSecondMin = ProtocolLimits.TickRate - 3;

    /// <summary>A stall of a wide link holds snapshots back for less of a second.</summary>
    private const int LimitedTicksMax = ProtocolLimits.TickRate / 3;

    /// <summary>
    /// Up to so many players, calm views get their snapshots in the same tick. They then share encodings, bundles and warm caches. More
    /// players take turns, so that all ticks cost the same.
    /// </summary>
    private const int PlayersInOneTurnMax = 48;

    private readonly Scene _scene = collector.Scene;
    private readonly SnapshotBatch _batch = new(context, collector.Scene, frames);

    public ISnapshotWorkers? Workers { get; set; }

    /// <summary>Each hello of a client begins a new feed.</summary>
    public void BeginComponents(Client client) => client.Feed.Components = new ComponentFeed(context.Tick);

    public void OnStructuresHeld(Client client, ReadOnlySpan<byte> message)
    {
        Span<(StructureCell, StructureDigest)> cells = stackalloc (StructureCell, StructureDigest)[StructuresHeld.CellsMax];
        if ((client.Extensions & ProtocolExtensions.Structures) > 0 &&
            StructuresHeld.TryRead(message, out var number, cells, out var count))
            (client.Feed.Structures ??= new StructureFeed(context, structures)).Restart(number, cells[..count]);
    }

    public void Step(bool hasClients)
    {
        collector.Step(hasClients);
        SelectDue();
        if (Workers is not null)
            _batch.BuildOn(Workers);
        for (var index = 0; index < _batch.Count; index++)
            Send(index);
        _batch.Clear();
    }

    private void SelectDue()
    {
        foreach (var region in regions.Due)
        {
            if (!region.IsAuthoritative)
                continue;

            foreach (var player in region.Players)
            {
                if (player is not { IsShown: true, Client: { Welcomed: true } client })
                    continue;

                var budget = TerrainUpdates.BudgetLeft(client, context.Options.SnapshotBytesPerSecondMax);
                var share = SnapshotShare.Of(client.Path, budget, IntervalOf(client));
                var turn = players.Count <= PlayersInOneTurnMax && share.Interval == 1 ? 0 : client.Connection;
                if (client.Feed.View?.IsDue(context.Tick, turn, share) != false && !players.IsHeld(player.Id))
                    _batch.Add(player, share);
            }
        }
    }

    private void Send(int index)
    {
        var (player, share) = _batch[index];
        using var visit = context.Trail.Enter(player.Region.Id, player.Id);
        var client = player.Client!;
        var length = _batch.Take(index, context.Output.Reserve(ProtocolLimits.DatagramBytesMax));
        context.Output.CommitSnapshot(client.Connection, length, player.Region.Lease.Deadline);
        client.Feed.IsInCrowd = client.Feed.View!.PlayersInRange >= context.Options.HalfRatePlayers * (client.Feed.IsInCrowd ? 0.9 : 1);

        // A calm view has fewer snapshots, but as many turns for components.
        var ticks = client.Feed.View!.IsCalm ? Math.Max(share.Interval, Urgency.CalmTicks) : share.Interval;
        if (context.Game is not null && (context.Tick + client.Connection) % (SceneComponents.TicksPerUpdate * share.Interval) < ticks)
            client.Feed.Components?.Step(context, player, _scene, collector.Components);
        client.Feed.Structures?.Step(player);
        if (share.IsLinkLimited && (client.Feed.View!.IsStretched || share.Interval > IntervalOf(client)))
            client.Feed.LimitedTicks += (uint)ticks;
        if (context.Tick >= client.Feed.StatusTick && (client.Extensions & ProtocolExtensions.ServerStatus) > 0)
            SendStatus(client);
        if (context.Tick >= client.Feed.TimeTick && (client.Extensions & ProtocolExtensions.ServerTime) > 0)
            SendTime(client);
    }

    private void SendTime(Client client)
    {
        var length = new ServerTime(context.Date.ToUnixTimeMilliseconds()).Write(context.Output.Reserve(ServerTime.Size));
        context.Output.CommitClient(client.Connection, length, Delivery.Reliable);
        client.Feed.TimeTick = context.Tick + 10 * ProtocolLimits.TickRate;
    }

    private int IntervalOf(Client client) => client.Feed.IsInCrowd ? Math.Max(context.SnapshotInterval, 2) : context.SnapshotInterval;

    private void SendStatus(Client client)
    {
        var ticks = context.Tick < ProtocolLimits.TickRate ? ProtocolLimits.TickRate : context.TickTimes.CountSince(context.Now - 1_000_000);
        ticks = ticks < TicksPerSecondMin ? ticks : ProtocolLimits.TickRate;
        var status = new ServerStatus((byte)ticks, (byte)(ticks / context.SnapshotInterval), client.Feed.LimitedTicks > LimitedTicksMax);
        if (status != client.Feed.Status)
            context.Output.CommitClient(client.Connection, status.Write(context.Output.Reserve(ServerStatus.Size)), Delivery.Reliable);
        client.Feed.Status = status;
        client.Feed.LimitedTicks = 0;
        client.Feed.StatusTick = context.Tick + ProtocolLimits.TickRate;
    }
}
