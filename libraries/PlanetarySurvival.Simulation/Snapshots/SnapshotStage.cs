using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Borders;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>Sends each client what it is to see of this tick: its own player exactly, and what is around it as far as the way to it bears.</summary>
internal sealed class SnapshotStage(ServerWorld world, GhostExchange ghosts, EntityCopies entities, Vicinity vicinity)
{
    private const uint TicksPerComponents = 3;

    private readonly Scene _scene = new();
    private readonly byte[] _visible = new byte[ComponentBlock.PlayerBytesMax];

    private SceneComponents Components => field ??= new();

    /// <summary>Ticks between two snapshots to a client. The clients take turns, so that all ticks cost the same.</summary>
    public int Interval { get; set; } = 1;

    public void Step(bool hasClients)
    {
        _scene.Begin(world.Tick);
        if (hasClients)
            Collect();
        _scene.End();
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

    private void Collect()
    {
        vicinity.Update();
        foreach (var region in world.DueRegions)
        {
            if (!region.IsAuthoritative)
                continue;

            foreach (var player in region.Players)
            {
                if (player is { IsVisible: true, HasLeft: false })
                    Show(player.Id, new EntityFrame(GridPlace.Of(player.Place), EntityFrame.Yaw(player.Yaw), false, player.Pose), player.Game.Components);
            }

            Select(region);
            Show(region.Entities, region.Entities.Shown.Free, isCopy: false);

            foreach (var entity in region.Entities.Game.Awake)
            {
                if (!entity.IsFrozen)
                    Show(entity.Record, isCopy: false);
            }
        }

        ShowEntitiesOfOthers();

        foreach (var ghost in ghosts.Ghosts)
        {
            if (!world.Hosts(ghost.Id))
                Show(ghost.Id, ghost.Frame, ghosts.Components.Of(ghost.Id));
        }
    }

    /// <summary>An entity that changes its region is in both for a moment: it is shown where it moves.</summary>
    private void ShowEntitiesOfOthers()
    {
        foreach (ref var near in entities.InVicinity())
        {
            if (!_scene.TryKeep(near.Resting))
                near.Resting = Show(near.Copy.Entity, isCopy: true);
        }

        foreach (var region in world.DueRegions)
        {
            if (region.IsAuthoritative)
                ShowFrozen(region.Entities);
        }
    }

    private void Select(OwnedRegion region)
    {
        var (own, shown) = (region.Entities, region.Entities.Shown);
        if (shown.Versions == (own.Arrangement, vicinity.Version))
            return;

        shown.Versions = (own.Arrangement, vicinity.Version);
        shown.Free.Clear();
        shown.Frozen.Clear();
        shown.Free.EnsureCapacity(own.FreeCount);
        shown.Frozen.EnsureCapacity(own.Frozen.Length);
        for (var row = vicinity.Touches(region.Id) ? 0 : own.BodyCount; row < own.BodyCount; row++)
        {
            if (vicinity.Contains(own.PlaceOf(row)) && !own.IsParcel(row))
                (row < own.FreeCount ? shown.Free : shown.Frozen).Add((row, default));
        }
    }

    private void Show(RegionEntities own, List<(int Row, SceneRow Resting)> bodies, bool isCopy)
    {
        foreach (ref var body in CollectionsMarshal.AsSpan(bodies))
        {
            var isMoving = !isCopy && own.IsMoving(body.Row);
            if (isMoving || !_scene.TryKeep(body.Resting))
                body.Resting = Show(own[body.Row], isCopy) is var shown && !isMoving ? shown : default;
        }
    }

    private void ShowFrozen(RegionEntities own)
    {
        Show(own, own.Shown.Frozen, isCopy: true);

        foreach (var entity in own.Game.Awake)
        {
            if (entity.IsFrozen)
                Show(entity.Record, isCopy: true);
        }
    }

    private void Show(PlayerId player, in EntityFrame frame, ReadOnlySpan<byte> components)
    {
        if (_scene.Show(EntityTraits.Avatar(player), frame) is { } row && world.Game is { } game)
            ShowComponents(game, row, components, isPassable: false);
    }

    // Returns the row in which it can rest. The game's entities have none, and neither has a structure whose game is not active yet.
    private SceneRow Show(in EntityRecord entity, bool isCopy)
    {
        if ((isCopy && _scene.Shows(entity.Body.Id)) || _scene.Show(TraitsOf(entity), entity.Frame()) is not { } row)
            return default;
        var resting = entity.Motion == EntityMotion.None ? new SceneRow(row, _scene.Entities[row].Serial) : default;
        if (entity.Motion == EntityMotion.None && (world.BuiltGame is not { } built || entity.TypeIn(built) is null))
            return resting;

        if (world.Game is not { } game)
            return default;

        var components = entity.Components;
        ShowComponents(game, row, components.Bytes, entity.IsPassable);
        return resting;
    }

    private void ShowComponents(GameDefinition game, int row, ReadOnlySpan<byte> components, bool isPassable) =>
        Components.Set(_scene, row, game.Visible(components, Seen.Nearby, _visible), isPassable);

    private static EntityTraits TraitsOf(in EntityRecord entity)
    {
        var shape = entity.Body.Shape;
        var (kind, number) = entity.Motion != EntityMotion.None ? (EntityKind.GameEntity, entity.Type)
            : entity.Item.IsInBag ? (EntityKind.BagDrop, entity.Item.Number)
            : (shape.Kind == BodyShapeKind.Sphere ? EntityKind.Ball : EntityKind.Box, default);
        var item = new Item(entity.Item.IsInBag ? default : (byte)entity.Item.Number);
        return new EntityTraits(kind, entity.Body.Id.Value, item, Half(shape.HalfX), Half(shape.HalfY), Half(shape.HalfZ), entity.Structure?.Owner ?? default)
        {
            Number = number,
        };
    }

    private static byte Half(float metres) => (byte)MathF.Round(metres * EntityTraits.HalfStepsPerMetre);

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
            client.Components?.Step(world, player, _scene, Components);
    }
}
