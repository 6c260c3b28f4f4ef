using System.Numerics;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Client.Views;

/// <summary>Other players and bodies around: what was heard of each, and how they are drawn at one moment.</summary>
internal sealed class Surroundings(KnownComponents components)
{
    private readonly OtherPlayers _players = new();
    private readonly TrailSet<BodyId, BodyState> _bodies = new(parts: 1);
    private BodyView[] _bodyViews = new BodyView[16];
    private int _bodyCount;
    private Func<BodyId, bool>? _isInSight;
    private GameContent? _content;

    /// <summary>What the views of the listed structures were made for. They are the first of <see cref="Bodies"/>.</summary>
    private (uint Version, WorldPosition Origin, int Count) _listedViews;

    /// <summary>As they were placed last.</summary>
    public ReadOnlySpan<AvatarView> Avatars => _players.Exact;

    /// <summary>As they were placed last.</summary>
    public ReadOnlySpan<AvatarView> FarAvatars => _players.Far;

    /// <summary>As they were placed last.</summary>
    public ReadOnlySpan<BodyView> Bodies => _bodyViews.AsSpan(0, _bodyCount);

    /// <summary>Those of the bodies that the player runs into.</summary>
    public SolidStructures Structures { get; } = new();

    /// <summary>The terrain and <see cref="Structures"/>; null until the planet is known.</summary>
    public Obstacles? Obstacles { get; set; }

    /// <summary>The structures that came outside the snapshots. Call <see cref="FollowListed"/> after changing them.</summary>
    public ListedStructures Listed { get; } = new(components);

    /// <summary>Takes in what the last snapshot said. True if that changes what is in the player's way.</summary>
    /// <param name="world">The primary's.</param>
    /// <param name="time">Of the snapshot.</param>
    /// <param name="listsStructures">
    /// Whether the server has accepted that extension. The structures of its first snapshots then lose their slots before they are listed,
    /// so they stay until the next sweep.
    /// </param>
    public bool Hear(SeenWorld world, double time, bool listsStructures = false)
    {
        foreach (ref readonly var avatar in world.AvatarsMoved)
            Hear(avatar, time);
        foreach (ref readonly var avatar in world.Far.Moved)
            _players.HearFar(avatar, time, Obstacles);
        foreach (var player in world.AvatarsGone)
            Forget(player);
        foreach (var player in world.Far.Gone)
            _players.Forget(player, isFar: true);

        var isBuilt = FollowListed();
        foreach (ref readonly var body in world.BodiesMoved)
            isBuilt |= Hear(body, time);
        foreach (var body in world.BodiesGone)
        {
            if (!listsStructures || Listed.Contains(body) || Find(body) is not { Item.IsStructure: true })
                isBuilt |= Forget(body);
        }

        return isBuilt;
    }

    /// <summary>Makes the listed structures solid or not, as they and the content say. True if that changes what is in the way.</summary>
    public bool FollowListed()
    {
        if (_content != components.Content)
        {
            _content = components.Content;
            foreach (var listed in Listed.All)
            {
                Structures.Remove(listed.Body.Id);
                Listed.Changed.Add(listed.Body.Id);
            }
        }

        var isBuilt = false;
        foreach (var id in Listed.Changed)
        {
            if (Listed.Contains(id))
                _bodies.Forget(id);
            isBuilt |= Toggle(id);
        }

        Listed.Changed.Clear();
        return isBuilt;
    }

    /// <summary>How a player was at a time.</summary>
    public void Hear(in AvatarState avatar, double time) => _players.Hear(avatar, time);

    /// <summary>How a body was at a time. True if that puts a structure in the player's way.</summary>
    public bool Hear(in BodyState body, double time)
    {
        var rotation = new Quaternion(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W);
        var trail = _bodies.TrailOf(body.Id, body);

        // Snapshots do not say which bodies are another server's.
        trail.PlaceBehindMax = Trail.GhostTicks;
        trail.Add(time, body.Place, [new Placement(Vector3.Zero, rotation)]);
        return Stand(body);
    }

    /// <summary>A structure has come, gone, or become passable or solid. True if that changes what is in the player's way.</summary>
    public bool Toggle(BodyId structure) =>
        !components.IsPassable(structure) && Find(structure) is { } body ? Stand(body) : Structures.Remove(structure);

    /// <summary>False for a player of the far tier.</summary>
    public bool IsInView(EntityId id) => TrailOf(id) is not null || (!id.IsPlayer && Listed.Contains(new BodyId(id.Value)));

    /// <summary>The type of a body in view; null if the game gives it no components.</summary>
    public EntityType? TypeOf(BodyId id, GameDefinition game) => Find(id) is not { } body ? null
        : body.Type == 0 ? game.StructureOf(body.Item.Number)
        : game.TypeOf(body.Type);

    /// <summary>A player is out of sight, or gone.</summary>
    public void Forget(PlayerId player) => _players.Forget(player, isFar: false);

    /// <summary>A body is out of sight, or no more. True if that takes a structure out of the player's way.</summary>
    public bool Forget(BodyId body)
    {
        _bodies.Forget(body);
        return !Listed.Contains(body) && Structures.Remove(body);
    }

    /// <summary>Forgets whom the acting server does not show: former servers may have. True if a structure was among that.</summary>
    public bool KeepOnly(ReadOnlySpan<AvatarState> avatars, ReadOnlySpan<BodyState> bodies)
    {
        _players.KeepOnly(avatars);
        foreach (ref readonly var body in bodies)
            _bodies.Keep(body.Id);
        _bodies.ForgetOthers();
        return FollowListed() | Structures.KeepOnly(_isInSight ??= id => Listed.Contains(id) || _bodies.Trails.ContainsKey(id));
    }

    /// <summary>Places everyone and everything.</summary>
    public void Place(double moment, double passed, WorldPosition origin)
    {
        _players.Place(moment, passed, origin, Obstacles);
        if (_bodyViews.Length < Listed.All.Count + _bodies.Trails.Count)
            Array.Resize(ref _bodyViews, 2 * (Listed.All.Count + _bodies.Trails.Count));

        PlaceListed(origin);
        Span<Placement> parts = stackalloc Placement[1];
        foreach (var (id, (body, trail)) in _bodies.Trails)
        {
            // A structure has a slot as well around a change between servers with and without the extension.
            if (Listed.Contains(id))
                continue;

            trail.Show(moment, passed, origin, parts, out _);

            // Snapshots encode every entity of the game as a box.
            var type = body.Type == 0 ? null : components.Game?.TypeOf(body.Type);
            _bodyViews[_bodyCount++] = new BodyView(id, parts[0], type?.Shape ?? body.Shape, body.Item, body.Owner)
            {
                ItemId = body.ItemId,
                Type = body.Type == 0 ? null : type?.Name ?? "",
            };
        }
    }

    /// <summary>
    /// Adds the delays of what an action may be meant for, as it was placed last: its target, and what moves nearest to where the player
    /// looks or points.
    /// </summary>
    public ActionView Describe(ActionView view, EntityId target, in Placement head, in Placement hand)
    {
        for (var i = 0; i < ActionView.EntitiesMax; i++)
        {
            var best = (Id: target, Cosine: i == 0 && TrailOf(target) is not null ? 2f : -2f);
            foreach (ref readonly var avatar in Avatars)
                Consider(avatar.Id, avatar.Head.Position, head, hand, ref best);
            foreach (ref readonly var body in Bodies[_listedViews.Count..])
                Consider(body.Id, body.Centre.Position, head, hand, ref best);
            if (best.Cosine < -1)
                break;

            view = view.With(best.Id.Value, TrailOf(best.Id)!.PlaceBehind);
        }

        return view;

        void Consider(EntityId id, Vector3 place, in Placement head, in Placement hand, ref (EntityId Id, float Cosine) best)
        {
            var cosine = Math.Max(CosineTo(place, head), CosineTo(place, hand));
            if (cosine > best.Cosine && view.DelayOf(id.Value) is null && TrailOf(id) is { IsMoving: true })
                best = (id, cosine);
        }
    }

    private void PlaceListed(WorldPosition origin)
    {
        _bodyCount = Listed.All.Count;
        if (_listedViews == (Listed.Version, origin, _bodyCount))
            return;

        _listedViews = (Listed.Version, origin, _bodyCount);
        var index = 0;
        foreach (var (body, _, _, _) in Listed.All)
        {
            var rotation = new Quaternion(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W);
            var centre = new Placement(body.Place.RelativeTo(origin), rotation);
            _bodyViews[index++] = new BodyView(body.Id, centre, body.Shape, body.Item, body.Owner) { ItemId = body.ItemId };
        }
    }

    private BodyState? Find(BodyId id) => Listed.Find(id) ?? (_bodies.Trails.TryGetValue(id, out var known) ? known.Traits : null);

    private static float CosineTo(Vector3 place, in Placement from) =>
        Vector3.Dot(Vector3.Normalize(place - from.Position), Vector3.Transform(Vector3.UnitZ, from.Rotation));

    private Trail? TrailOf(EntityId id) => id.IsPlayer
        ? _players.TrailOf(new PlayerId(id.Value))
        : _bodies.Trails.GetValueOrDefault(new BodyId(id.Value)).Trail;

    private bool Stand(in BodyState body) => components.Content.FindStructure(body.Item.Number) is { } kind && !components.IsPassable(body.Id) &&
        Structures.Stand(body.Id, kind, body.Place, body.Rotation);
}
