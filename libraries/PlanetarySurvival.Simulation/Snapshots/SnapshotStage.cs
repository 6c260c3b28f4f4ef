using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// Sends each client what it is to see of this tick: its own player exactly, and what is around it as far as its link bears.
/// </summary>
internal sealed class SnapshotStage(ServerWorld world, SceneCollector collector)
{
    private const uint TicksPerComponents = 3;

    /// <summary>A tick or two may fall just outside a second.</summary>
    private const int TicksPerSecondMin = ProtocolLimits.TickRate - 3;

    /// <summary>A stall of a wide link holds snapshots back for less of a second.</summary>
    private const int LimitedTicksMax = ProtocolLimits.TickRate / 3;

    private readonly Scene _scene = collector.Scene;
    private readonly SnapshotBatch _batch = new(world, collector.Scene);

    public ISnapshotWorkers? Workers { get; set; }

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
        foreach (var region in world.DueRegions)
        {
            if (!region.IsAuthoritative)
                continue;

            foreach (var player in region.Players)
            {
                if (player is not { IsVisible: true, HasLeft: false, Client: { Welcomed: true } client })
                    continue;

                var budget = GroundStage.BudgetLeft(client, world.Options.SnapshotBytesPerSecondMax);
                var share = SnapshotShare.Of(client.Path, budget, IntervalOf(client));

                // The clients take turns, so that all ticks cost the same.
                if ((world.Tick + client.Connection) % share.Interval == 0 && !world.HeldPlayers.Contains(player.Id))
                    _batch.Add(player, share);
            }
        }
    }

    private void Send(int index)
    {
        var (player, share) = _batch[index];
        using var visit = world.Trail.Enter(player.Region.Id, player.Id);
        var client = player.Client!;
        var length = _batch.Take(index, world.Output.Reserve(ProtocolLimits.DatagramBytesMax));
        world.Output.CommitSnapshot(client.Connection, length, player.Region.Lease.Deadline);
        client.IsInCrowd = client.View!.PlayersInRange >= world.Options.HalfRatePlayers * (client.IsInCrowd ? 0.9 : 1);
        if (world.Game is not null && (world.Tick + client.Connection) / share.Interval % TicksPerComponents == 0)
            client.Components?.Step(world, player, _scene, collector.Components);
        if (share.IsLinkLimited && (client.View.IsStretched || share.Interval > IntervalOf(client)))
            client.LimitedTicks += (uint)share.Interval;
        if (world.Tick >= client.StatusTick && (client.Extensions & ProtocolExtensions.ServerStatus) > 0)
            SendStatus(client);
    }

    private int IntervalOf(Client client) => client.IsInCrowd ? Math.Max(world.SnapshotInterval, 2) : world.SnapshotInterval;

    private void SendStatus(Client client)
    {
        var ticks = world.Tick < ProtocolLimits.TickRate ? ProtocolLimits.TickRate : world.TickTimes.CountSince(world.Now - 1_000_000);
        ticks = ticks < TicksPerSecondMin ? ticks : ProtocolLimits.TickRate;
        var status = new ServerStatus((byte)ticks, (byte)(ticks / world.SnapshotInterval), client.LimitedTicks > LimitedTicksMax);
        if (status != client.Status)
            world.Output.CommitClient(client.Connection, status.Write(world.Output.Reserve(ServerStatus.Size)), Delivery.Reliable);
        client.Status = status;
        client.LimitedTicks = 0;
        client.StatusTick = world.Tick + ProtocolLimits.TickRate;
    }
}
