using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Finds players and entities for the game's handlers, whether they are in this server's regions or copies from beyond a border.</summary>
internal sealed class Surroundings(
    TickContext context, OwnedRegions regions, PlayerRoster players, GhostExchange ghosts, EntityCopies copies, LagCompensation past)
{
    public const int Corners = 8;

    private readonly List<Entity> _players = [];
    private readonly List<(Entity Entity, EntityType Type)> _entities = [];
    private readonly HashSet<RegionId> _listed = [];
    private uint _playersTick;
    private uint _entitiesTick;
    private EntityComponents _found;

    /// <summary>The players that the game's rules apply to, as of this tick's first call.</summary>
    public List<Entity> Players
    {
        get
        {
            if (_playersTick != context.Tick)
                ListPlayers();
            return _players;
        }
    }

    /// <summary>
    /// The awake entities that have a type in the game: all that a handler at this place can reach, and some more. Each region is listed
    /// when a tick first needs it.
    /// </summary>
    public List<(Entity Entity, EntityType Type)> EntitiesAround(WorldPosition place)
    {
        if (_entitiesTick != context.Tick)
            BeginEntities();
        foreach (var region in regions)
        {
            if (region.Id.DistanceMetres(place) <= GameContext.RangeMetresMax + BodyWorld.MarginMetres && _listed.Add(region.Id))
                List(region.Entities);
        }

        return _entities;
    }

    /// <summary>
    /// An entity at the place where a player saw it when it acted; as it is now without a player. Null for a player who has been teleported
    /// since.
    /// </summary>
    public Entity? AsSeen(in Entity entity, Player? by) => by is null ? entity
        : !entity.Id.IsPlayer ? entity with { Place = past.PlaceOf(entity, by) }
        : AppearanceOf(entity, by) is { } seen ? entity with { Place = seen.Place, IsAsSeen = true }
        : null;

    /// <summary>The same for a player or walker, with its pose. With a ray, it is exact only where that may meet it.</summary>
    public Appearance? AppearanceOf(in Entity entity, Player? by, in Beam? ray = null)
    {
        if (!entity.Id.IsPlayer)
            return Appearance.Standing(by is null ? entity.Place : past.PlaceOf(entity, by));

        var now = (Present(entity.Id) ?? Appearance.Standing(default)) with { Place = entity.Place };
        return by is null || entity.Id == by.Id ? now : past.Rewind(entity.Id, now, by, ray);
    }

    public Figure? FigureOf(in Entity entity, Player? by) => AppearanceOf(entity, by) is { } seen ? FigureOf(seen) : null;

    public Figure FigureOf(in Appearance appearance) => new(appearance, past.Obstacles);

    /// <summary>The newest known state of a player; null for any other id.</summary>
    public Appearance? Present(EntityId id) => !id.IsPlayer ? null
        : players.Find(new PlayerId(id.Value)) is { HasLeft: false } player ? Appearance.Of(player)
        : ghosts.TryGet(new PlayerId(id.Value), out var ghost) ? Appearance.Of(ghost.Place, ghost.Frame)
        : null;

    /// <summary>Lists the entities anew. Between two ticks, lists can arrive and regions can open.</summary>
    public void Refresh() => BeginEntities();

    /// <summary>A corner of a cube around a place. Regions are larger, so each one that the cube touches has a corner.</summary>
    public static WorldPosition Corner(WorldPosition place, double metres, int index)
    {
        var reach = (long)(metres * WorldPosition.UnitsPerMetre);
        return place.Offset((index & 1) == 0 ? reach : -reach, (index & 2) == 0 ? reach : -reach, (index & 4) == 0 ? reach : -reach);
    }

    /// <summary>Whether this server knows the structures within a distance. It asks for the regions that it lacks.</summary>
    public bool AreKnown(WorldPosition place, double metres, OwnedRegion region)
    {
        var areKnown = true;
        for (var i = 0; i < Corners; i++)
        {
            if (copies.IsComplete(Corner(place, metres, i), region.Id))
                continue;

            regions.Destinations.Want(Corner(place, metres, i), region);
            areKnown = false;
        }

        return areKnown;
    }

    public static Entity Of(PlayerId player, WorldPosition place) => new() { Id = player, Place = place, IsUpright = true };

    public static Entity Of(in EntityRecord entity) => new()
    {
        Id = entity.Body.Id,
        Place = entity.Body.Place,
        Owner = entity.Structure?.Owner ?? default,
        IsUpright = entity.Motion == EntityMotion.Walking,
    };

    /// <summary>Finds the newest known state of a player or entity. Its components are valid until the next call.</summary>
    public bool TryFind(EntityId id, out Found found) => id.IsPlayer ? TryFind(new PlayerId(id.Value), out found) : TryFind(new BodyId(id.Value), out found);

    private bool TryFind(PlayerId id, out Found found)
    {
        if (players.Find(id) is { } player && !player.HasLeft)
            found = new Found(Of(id, player.Place), player.Region.Id, context.Game?.Players, player.Game.Components);
        else if (ghosts.TryGet(id, out var ghost))
            found = new Found(Of(id, ghost.Place), ghost.Region, context.Game?.Players, ghosts.Components.Of(id));
        else
            found = default;
        return !found.Region.IsNone;
    }

    // An entity that changes its region is in both for a moment. The higher revision is where it has arrived.
    public bool TryFind(BodyId id, out Found found)
    {
        var (newest, holder) = copies.TryGet(id, out var copy) ? (copy.Entity, copy.Region) : default;
        foreach (var region in regions)
        {
            if (region.Entities.TryGet(id, out var own) && own.HasBody && (holder.IsNone || own.Revision >= newest.Revision))
                (newest, holder) = (own, region.Id);
        }

        _found = newest.Components;
        found = new Found(Of(newest), holder, context.Game is { } game ? newest.TypeIn(game) : null, _found.Bytes)
        {
            Item = !holder.IsNone && newest.Motion == EntityMotion.None ? newest.Item : null,
            IsAsleep = newest.IsOutsidePhysics && regions.Of(holder)?.Entities.Game is { } all && all.Find(id)?.Row >= all.AwakeCount,
        };
        return !holder.IsNone;
    }

    private void ListPlayers()
    {
        _playersTick = context.Tick;
        _players.Clear();
        foreach (var player in players.All)
        {
            if (player.IsInGame)
                _players.Add(Of(player.Id, player.Place));
        }

        foreach (var ghost in ghosts.Ghosts)
        {
            if (ghosts.Components.IsInGame(ghost.Id) && !players.Hosts(ghost.Id))
                _players.Add(Of(ghost.Id, ghost.Place));
        }
    }

    private void BeginEntities()
    {
        _entitiesTick = context.Tick;
        _entities.Clear();
        _listed.Clear();
        foreach (var copy in copies.Copies)
            List(copy.Entity);
    }

    private void List(RegionEntities own)
    {
        for (var row = 0; row < own.VisibleCount; row++)
            List(own[row]);
    }

    private void List(in EntityRecord entity)
    {
        if (entity.TypeIn(context.Game!) is { } type)
            _entities.Add((Of(entity), type));
    }
}

/// <summary>A player or entity, the region that holds it, its type if the game knows it, and its components.</summary>
internal readonly ref struct Found(Entity entity, RegionId region, EntityType? type, ReadOnlySpan<byte> components)
{
    public Entity Entity { get; } = entity;

    public RegionId Region { get; } = region;

    public EntityType? Type { get; } = type;

    public ReadOnlySpan<byte> Components { get; } = components;

    /// <summary>The item of an item drop, or the type of a structure.</summary>
    public ItemId? Item { get; init; }

    /// <summary>Only its own server knows a sleeping entity, so no handler may see it.</summary>
    public bool IsAsleep { get; init; }
}
