using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Borders;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>Sends each client what it is to see of this tick: its own player exactly, and what is around it as far as the way to it bears.</summary>
internal sealed class SnapshotStage(ServerWorld world, GhostExchange ghosts, EntityCopies entities)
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

            for (var row = 0; row < region.Entities.FreeCount; row++)
                Show(region.Entities[row], isCopy: false);
        }

        ShowEntitiesOfOthers();

        foreach (var ghost in ghosts.Ghosts)
        {
            if (!world.Hosts(ghost.Id))
                _scene.Show(EntityTraits.Avatar(ghost.Id), ghost.Frame);
        }
    }

    /// <summary>An entity that changes its region is in both for a moment: it is shown where it moves.</summary>
    private void ShowEntitiesOfOthers()
    {
        foreach (var copy in entities.Copies)
            Show(copy.Entity, isCopy: true);

        foreach (var region in world.Regions)
        {
            for (var row = region.Entities.FreeCount; region.IsAuthoritative && row < region.Entities.Count; row++)
            {
                var entity = region.Entities[row];
                if (!region.Entities.IsParcel(entity))
                    Show(entity, isCopy: true);
            }
        }
    }

    private void Show(in EntityRecord entity, bool isCopy)
    {
        var (body, shape) = (entity.Body, entity.Body.Shape);
        if (Resting.TryKeep(body) || (isCopy && _scene.Shows(body.Id)))
            return;

        var kind = shape.Kind == BodyShapeKind.Sphere ? EntityKind.Ball : EntityKind.Box;
        EntityTraits traits = new(kind, body.Id.Value, entity.Item, Half(shape.HalfX), Half(shape.HalfY), Half(shape.HalfZ),
            entity.Structure?.Owner ?? default);
        if (_scene.Show(traits, entity.Frame()) is { } row)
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
