using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Borders;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>Sends each client what it is to see of this tick: its own player exactly, and what is around it as far as the way to it bears.</summary>
internal sealed class SnapshotStage(ServerWorld world, GhostExchange ghosts, LumpCopies lumps)
{
    private readonly Scene _scene = new();

    private RestingBodies Resting => field ??= new(_scene);

    /// <summary>Ticks between two snapshots to a client. The clients take turns, so that all ticks cost the same.</summary>
    public int Interval { get; set; } = 1;

    public void Step(bool hasClients)
    {
        _scene.Begin(world.Tick);
        Resting.Begin();
        if (hasClients)
            Collect();
        _scene.End();
        foreach (var region in world.Regions)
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

    private void Collect()
    {
        foreach (var region in world.Regions)
        {
            if (!region.IsAuthoritative)
                continue;

            foreach (var player in region.Players)
            {
                if (player is { IsVisible: true, HasLeft: false })
                    _scene.Show(
                        EntityTraits.Avatar(player.Id), new EntityFrame(GridPlace.Of(player.Place), EntityFrame.Yaw(player.Yaw), false, player.Pose));
            }

            for (var row = 0; row < region.Bodies.FreeCount; row++)
                Show(region.Bodies[row], isCopy: false);
        }

        ShowLumpsOfOthers();

        foreach (var ghost in ghosts.Ghosts)
        {
            if (!world.Hosts(ghost.Id))
                _scene.Show(EntityTraits.Avatar(ghost.Id), ghost.Frame);
        }
    }

    /// <summary>A lump that changes its region is in both for a moment: it is shown where it moves.</summary>
    private void ShowLumpsOfOthers()
    {
        foreach (var copy in lumps.Copies)
            Show(copy.Lump, isCopy: true);

        foreach (var region in world.Regions)
        {
            for (var row = region.Bodies.FreeCount; region.IsAuthoritative && row < region.Bodies.Count; row++)
            {
                var lump = region.Bodies[row];
                if (!region.Bodies.IsParcel(lump))
                    Show(lump, isCopy: true);
            }
        }
    }

    private void Show(in Lump lump, bool isCopy)
    {
        var (body, shape) = (lump.Body, lump.Body.Shape);
        if (Resting.TryKeep(body) || (isCopy && _scene.Shows(body.Id)))
            return;

        var kind = shape.Kind == BodyShapeKind.Sphere ? EntityKind.Ball : EntityKind.Box;
        EntityTraits traits = new(kind, body.Id.Value, lump.Item, Half(shape.HalfX), Half(shape.HalfY), Half(shape.HalfZ), lump.Structure?.Owner ?? default);
        if (_scene.Show(traits, lump.Frame()) is { } row)
            Resting.Shown(body, row);
    }

    private static byte Half(float metres) => (byte)MathF.Round(metres * EntityTraits.HalfStepsPerMetre);

    private void Send(Player player)
    {
        var client = player.Client!;
        var region = player.Region;
        var own = new Snapshot(
            world.Tick, region.Id, region.Epoch, player.Epoch, player.Inputs.Applied, player.SafeInput, player.Body, player.Inventory,
            player.Progress);
        var buffer = world.Output.Reserve(ProtocolLimits.DatagramBytesMax);
        var view = client.View ??= new ClientView(world.Options.SnapshotBytesPerSecondMax);
        if (view.IsLookDue(world.Tick, player.Id))
            view.Look(_scene, Viewer.Of(player.Id, player.Place, player.Yaw, player.Pose), Interval);
        var length = view.Write(buffer, _scene, own, client.Seen, client.Path);
        world.Output.CommitClient(client.Connection, length, Delivery.Unreliable, region.Lease.Deadline);
    }
}
