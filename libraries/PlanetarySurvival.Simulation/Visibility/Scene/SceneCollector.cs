using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>
/// Fills the <see cref="Scene"/> with all that a client may see in this tick. Most ticks skip the bodies at rest, which the scene keeps.
/// A tick visits them too if one of them may have changed or gone, or while a body is known from two regions.
/// </summary>
internal sealed class SceneCollector(
    TickContext context, OwnedRegions regions, PlayerRoster players, GhostExchange ghosts, EntityCopies copies, Vicinity vicinity)
{
    private readonly byte[] _visible = new byte[ComponentBlock.PlayerBytesMax];

    // The regions whose bodies the scene may keep.
    private readonly List<RegionEntities> _sources = [];
    private bool _isOutdated;
    private bool _skipsKept;

    public Scene Scene { get; } = new();

    public SceneComponents Components => field ??= new();

    public void Step(bool hasClients)
    {
        if (hasClients)
            Select();

        _skipsKept = hasClients && !_isOutdated;
        _isOutdated = !hasClients;
        Scene.Begin(context.Tick, _skipsKept);
        if (hasClients)
            Collect();

        Scene.End();
    }

    private void Select()
    {
        vicinity.Update();
        var count = 0;
        foreach (var region in regions.Due)
        {
            if (!region.IsAuthoritative)
                continue;

            var own = region.Entities;
            Select(region, region.Shown.Free, own.Arrangement, first: 0, own.FreeCount);

            // A frozen body can share its row with its copy from the region that it has gone to, which must then keep the row.
            _isOutdated |= region.Shown.Frozen.Versions?.Arrangement != own.FrozenArrangement;
            Select(region, region.Shown.Frozen, own.FrozenArrangement, own.FreeCount, own.Frozen.Length);
            if (region.Shown.Free.Bodies.Count + region.Shown.Frozen.Bodies.Count > 0)
                NoteSource(count++, own);
        }

        _isOutdated |= count < _sources.Count;
        CollectionsMarshal.SetCount(_sources, count);
        copies.FollowVicinity();
        _isOutdated |= copies.IsSceneOutdated;
        copies.IsSceneOutdated = false;
    }

    private void Select(OwnedRegion region, ShownBodies shown, uint arrangement, int first, int count)
    {
        _isOutdated |= shown.IsOutdated;
        shown.IsOutdated = false;
        if (shown.Versions == (arrangement, vicinity.Version))
            return;

        foreach (var (_, resting) in shown.Bodies)
            Scene.Release(resting);

        shown.Versions = (arrangement, vicinity.Version);
        shown.KeptCount = 0;
        shown.Bodies.Clear();
        shown.Bodies.EnsureCapacity(count);
        for (var index = vicinity.Touches(region.Id) ? 0 : count; index < count; index++)
        {
            if (vicinity.Contains(region.Entities.PlaceOf(first + index)) && !region.Entities.IsParcel(first + index))
                shown.Bodies.Add((index, default));
        }
    }

    private void NoteSource(int index, RegionEntities own)
    {
        if (index == _sources.Count)
            _sources.Add(own);
        else if (_sources[index] != own)
            _sources[index] = own;
        else
            return;

        _isOutdated = true;
    }

    private void Collect()
    {
        foreach (var region in regions.Due)
        {
            if (region.IsAuthoritative)
                ShowMovable(region);
            else if (region.Lifecycle.IsLogClosed)
                ShowMigrating(region);
        }

        // An entity that changes its region is in both for a moment: it is shown where it moves.
        ShowCopies();
        foreach (var region in regions.Due)
        {
            if (region.IsAuthoritative)
                ShowFrozen(region);
        }

        foreach (var ghost in ghosts.Ghosts)
        {
            if (players.Shows(ghost.Id))
                continue;

            if (Scene.ShowGhost(EntityTraits.Avatar(ghost.Id), ghost.Frame, ghost.Tick) is { } row && context.Game is { } game &&
                AreComponentsDue(row))
                ShowComponents(game, row, ghosts.Components.Of(ghost.Id), isPassable: false);
        }

        if (context.Game is { HasHoldables: true })
            ShowHeld();
    }

    // Last, because a copy of an entity may still be shown where it was grabbed.
    private void ShowHeld()
    {
        foreach (var player in players.All)
        {
            if (player is { IsShown: true, Region.IsAuthoritative: true })
                ShowHeld(player.Game.Components, player.Pose, player.Place, player.Yaw);
        }

        foreach (var (id, _, place, frame, _) in ghosts.Ghosts)
        {
            if (!players.Shows(id))
                ShowHeld(ghosts.Components.Of(id), frame.Pose, place, (ushort)(frame.Turn * (65536 / EntityFrame.YawSteps)));
        }
    }

    private void ShowHeld(ReadOnlySpan<byte> block, in QuantisedPose pose, WorldPosition feet, ushort yaw)
    {
        if (!HeldEntity.IsAnyIn(block))
            return;

        Span<byte> buffer = stackalloc byte[HeldEntity.PlayerBytes];
        foreach (var hand in (ReadOnlySpan<Hand>)[Hand.Left, Hand.Right])
        {
            var held = HeldEntity.In(block, hand, buffer);
            if (context.Game!.TypeOf(held.Type) is not { } type)
                continue;

            var tracked = pose.ToPose().Of(hand);
            var entity = EntityRecord.Of(held, type, Poses.InWorld(tracked, feet, yaw).From);
            Show(entity with { Body = entity.Body with { Rotation = Poses.RotationOf(tracked, feet, yaw) } }, isCopy: true);
        }
    }

    private void ShowMovable(OwnedRegion region)
    {
        foreach (var player in region.Players)
        {
            if (player is { IsShown: true })
                Show(player);
        }

        var own = region.Entities;
        if (!own.IsAtRest)
            region.Shown.Free.FindWoken(own);

        Show(own, region.Shown.Free, first: 0, isFrozen: false);
        foreach (var entity in own.Game.Awake)
        {
            if (!entity.IsFrozen)
                Show(entity.Record, isCopy: false);
        }
    }

    // Players of the neighbouring regions see them standing until their next server sends ghosts.
    private void ShowMigrating(OwnedRegion region)
    {
        foreach (var player in region.Players)
        {
            if (player is { IsShown: true } && !ghosts.TryGet(player.Id, out _))
                Show(player);
        }
    }

    private void Show(Player player)
    {
        if (Scene.Show(EntityTraits.Avatar(player.Id), player.Frame(isGhost: false)) is { } row && context.Game is { } game &&
            AreComponentsDue(row))
            ShowComponents(game, row, player.Game.Components, isPassable: false);
    }

    private bool AreComponentsDue(int row) => context.Tick % SceneComponents.TicksPerUpdate == 0 || Components.VersionOf(Scene, row) == 0;

    private void ShowCopies()
    {
        var near = copies.InVicinity;
        copies.KeptCount = _skipsKept ? copies.KeptCount : 0;
        for (var i = copies.KeptCount; i < near.Length; i++)
        {
            if (!Scene.TryKeep(near[i].Resting))
                near[i].Resting = Show(near[i].Copy.Entity, isCopy: true);
            else if (Scene.IsKept(near[i].Resting))
                copies.NoteKept(i);
        }
    }

    private void ShowFrozen(OwnedRegion region)
    {
        var own = region.Entities;
        Show(own, region.Shown.Frozen, own.FreeCount, isFrozen: true);
        foreach (var entity in own.Game.Awake)
        {
            if (entity.IsFrozen)
                Show(entity.Record, isCopy: true);
        }
    }

    private void Show(RegionEntities own, ShownBodies shown, int first, bool isFrozen)
    {
        var bodies = CollectionsMarshal.AsSpan(shown.Bodies);
        shown.KeptCount = _skipsKept ? shown.KeptCount : 0;
        for (var i = shown.KeptCount; i < bodies.Length; i++)
        {
            ref var body = ref bodies[i];
            var isMoving = !isFrozen && own.IsMoving(body.Index);
            if (isMoving || !Scene.TryKeep(body.Resting))
                body.Resting = Show(own[first + body.Index], isCopy: isFrozen) is var row && !isMoving ? row : default;
            else if (Scene.IsKept(body.Resting))
                shown.NoteKept(i);
        }
    }

    // Returns the row in which it can rest. The game's entities have none, and neither has a structure whose game is not active yet.
    private SceneRow Show(in EntityRecord entity, bool isCopy)
    {
        if (isCopy && Scene.Shows(entity.Body.Id))
        {
            _isOutdated = true;
            return default;
        }

        if (Scene.Show(TraitsOf(entity), entity.Frame()) is not { } row)
            return default;

        var resting = entity.Motion == EntityMotion.None ? new SceneRow(row, Scene.Entities[row].Serial) : default;
        if (entity.Motion == EntityMotion.None && (context.BuiltGame is not { } built || entity.TypeIn(built) is null))
            return resting;

        if (context.Game is not { } game)
            return default;

        var components = entity.Components;
        ShowComponents(game, row, components.Bytes, entity.IsPassable);
        return resting;
    }

    private void ShowComponents(GameDefinition game, int row, ReadOnlySpan<byte> components, bool isPassable) =>
        Components.Set(Scene, row, game.Visible(components, Seen.Nearby, _visible), isPassable);

    public static EntityTraits TraitsOf(in EntityRecord entity)
    {
        var shape = entity.Body.Shape;
        var (kind, number) = entity.Motion != EntityMotion.None ? (EntityKind.GameEntity, entity.Type)
            : entity.Item.IsInBag ? (EntityKind.BagDrop, entity.Item.Number)
            : (shape.Kind == BodyShapeKind.Sphere ? EntityKind.Ball : EntityKind.Box, default);
        var item = new Item(entity.Item.IsInBag ? default : (byte)entity.Item.Number);
        var owner = entity.Structure?.Owner ?? default;
        return new EntityTraits(kind, entity.Body.Id.Value, item, Half(shape.HalfX), Half(shape.HalfY), Half(shape.HalfZ), owner)
        {
            Number = number,
        };
    }

    private static byte Half(float metres) => (byte)MathF.Round(metres * EntityTraits.HalfStepsPerMetre);
}
