using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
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
    private readonly SceneEncoder _encoder = new(collector.Scene);

    /// <summary>
    /// The ticks between two snapshots that the server's load allows. The clients take turns, so that all ticks cost the same.
    /// </summary>
    public int Interval { get; set; } = 1;

    public void Step(bool hasClients)
    {
        collector.Step(hasClients);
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
                if ((world.Tick + client.Connection) % share.Interval == 0)
                    Send(player, share);
            }
        }
    }

    private void Send(Player player, in SnapshotShare share)
    {
        if (world.HeldPlayers.Contains(player.Id))
            return;

        using var visit = world.Trail.Enter(player.Region.Id, player.Id);
        var client = player.Client!;
        var region = player.Region;
        var own = new Snapshot(
            world.Tick, region.Id, region.Epoch, player.Epoch, player.Inputs.Applied, player.SafeInput, player.Body, player.Inventory,
            player.Progress);
        var buffer = world.Output.Reserve(ProtocolLimits.DatagramBytesMax);
        var view = client.View ??= new ClientView();
        if (view.IsLookDue(world.Tick, player.Id))
            view.Look(_encoder, ViewerOf(player, client), share);
        var length = view.Write(buffer, _encoder, own, client.Seen, share);
        world.Output.CommitSnapshot(client.Connection, length, region.Lease.Deadline);
        if (world.Game is not null && (world.Tick + client.Connection) / share.Interval % TicksPerComponents == 0)
            client.Components?.Step(world, player, _scene, collector.Components);
        if (share.IsLinkLimited && (view.IsStretched || share.Interval > IntervalOf(client)))
            client.LimitedTicks += (uint)share.Interval;
        if (world.Tick >= client.StatusTick && (client.Extensions & ProtocolExtensions.ServerStatus) > 0)
            SendStatus(client);
    }

    private int IntervalOf(Client client) => client.View is { IsInThrong: true } ? Math.Max(Interval, 2) : Interval;

    private static Viewer ViewerOf(Player player, Client client) => Viewer.Of(player.Id, player.Place, player.Yaw, player.Pose) with
    {
        KnowsGame = client.KnowsGame,
        HasFarTier = (client.Extensions & ProtocolExtensions.FarTier) > 0,
    };

    private void SendStatus(Client client)
    {
        var ticks = world.Tick < ProtocolLimits.TickRate ? ProtocolLimits.TickRate : world.TickTimes.CountSince(world.Now - 1_000_000);
        ticks = ticks < TicksPerSecondMin ? ticks : ProtocolLimits.TickRate;
        var status = new ServerStatus((byte)ticks, (byte)(ticks / Interval), client.LimitedTicks > LimitedTicksMax);
        if (status != client.Status)
            world.Output.CommitClient(client.Connection, status.Write(world.Output.Reserve(ServerStatus.Size)), Delivery.Reliable);
        client.Status = status;
        client.LimitedTicks = 0;
        client.StatusTick = world.Tick + ProtocolLimits.TickRate;
    }
}
