using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>Sends each client what it is to see of this tick: its own player exactly, and what is around it as far as the way to it bears.</summary>
internal sealed class SnapshotStage(ServerWorld world, SceneCollector collector)
{
    private const uint TicksPerComponents = 3;

    private readonly Scene _scene = collector.Scene;

    /// <summary>Ticks between two snapshots to a client. The clients take turns, so that all ticks cost the same.</summary>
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
                if (player is { IsVisible: true, HasLeft: false, Client: { Welcomed: true } client } && (world.Tick + client.Connection) % Interval == 0)
                    Send(player);
            }
        }
    }

    private void Send(Player player)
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
        var view = client.View ??= new ClientView(world.Options.SnapshotBytesPerSecondMax);
        if (view.IsLookDue(world.Tick, player.Id))
            view.Look(_scene, Viewer.Of(player.Id, player.Place, player.Yaw, player.Pose) with { KnowsGame = client.KnowsGame }, Interval);
        var length = view.Write(buffer, _scene, own, client.Seen, client.Path);
        world.Output.CommitSnapshot(client.Connection, length, region.Lease.Deadline);
        if (world.Game is not null && (world.Tick + client.Connection) / Interval % TicksPerComponents == 0)
            client.Components?.Step(world, player, _scene, collector.Components);
    }
}
