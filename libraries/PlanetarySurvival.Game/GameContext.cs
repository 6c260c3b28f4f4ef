using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Game;

/// <summary>
/// What a handler sees and does. A handler is a transaction on one entity, <see cref="Self"/>: when it returns, all its changes take effect and become durable
/// together. If it throws, calls <see cref="Refuse"/> or exceeds a limit, none does. It changes other entities only with messages, so it works the same on
/// whichever server they are.
/// </summary>
/// <remarks>The context, and the references and spans that it returns, are valid until the handler returns.</remarks>
public abstract partial class GameContext
{
    /// <summary>The most calls of this class's methods in one handler.</summary>
    public const int CallsMax = 1000;

    /// <summary>The most messages that one handler sends, and the most entities that it creates.</summary>
    public const int EffectsMax = 32;

    /// <summary>The farthest that a handler looks or spawns, in metres. Within it, region boundaries make no difference.</summary>
    public const int RangeMetresMax = 80;

    private protected GameContext(GameDefinition game) => Game = game;

    /// <summary>The player or entity that the handler runs on.</summary>
    public abstract Entity Self { get; }

    /// <summary>In an action: what the player acts on. Its id is none if the action has no target.</summary>
    public abstract Entity Target { get; }

    /// <summary>
    /// Milliseconds since 1970 by the world's clock, which ignores jumps of the machines' clocks. It can go back slightly.
    /// </summary>
    public abstract long Now { get; }

    /// <summary>The game's items, recipes, technologies and structures.</summary>
    public GameContent Content => Game.Content;

    /// <summary>The entity's velocity in m/s along the world axes.</summary>
    public abstract Vector3 Velocity { get; }

    /// <summary>The direction away from the planet's centre.</summary>
    public Vector3 Up => Self.Place.RelativeTo(default) / (float)Math.Max(1, Self.Place.MetresFromCentre);

    /// <summary>Whether a player or walker stands on the ground or on a structure.</summary>
    public abstract bool IsOnGround { get; }

    /// <summary>The metres of water above <see cref="Entity.Place"/>; 0 above sea level.</summary>
    public abstract double WaterDepthMetres { get; }

    /// <summary>What a player carries, a structure stores or another entity holds.</summary>
    public abstract Stock Items { get; }

    /// <summary>Whether players, walkers and item drops collide with a structure. It is true until a handler changes it.</summary>
    public abstract bool IsSolid { get; set; }

    /// <summary>The encoded action or message.</summary>
    internal abstract ReadOnlySpan<byte> Payload { get; }

    internal abstract float LandingSpeed { get; }

    internal abstract Arrival Arrival { get; }

    internal abstract BuiltInAction BuiltIn { get; }

    internal abstract EntityRemoval Removal { get; }

    internal abstract Cell Cell { get; }

    private protected GameDefinition Game { get; }

    /// <summary>Returns a component of <see cref="Self"/>, to read or change. Throws if its type does not have it.</summary>
    public ref TComponent Get<TComponent>()
        where TComponent : unmanaged => ref MemoryMarshal.AsRef<TComponent>(Open(Layout.Of<TComponent>(Layout.Roles.Component)));

    /// <summary>
    /// Returns a <see cref="Seen.Nearby"/> component of an entity, as it was before this handler. Null if the entity does not have it, or is not near.
    /// A player also reads the named entities that it may <see cref="GameBuilder.Subscribe"/> to; its handler waits for the first copy.
    /// </summary>
    public TComponent? Read<TComponent>(EntityId entity)
        where TComponent : unmanaged
    {
        var layout = Game.LayoutOf<TComponent>(Layout.Roles.Component);
        if (layout.Seen != Seen.Nearby)
            throw new InvalidOperationException($"Only a component that is Seen.Nearby can be read from other entities, and {layout.Name} is not.");

        return TryRead(entity, layout, out var bytes) ? layout.Decode<TComponent>(bytes) : null;
    }

    /// <summary>Returns the other players and awake entities within a distance that have a component: the nearest 32, nearest first.</summary>
    public ReadOnlySpan<Entity> Near<TComponent>(double metres)
        where TComponent : unmanaged => Near(Game.LayoutOf<TComponent>(Layout.Roles.Component), metres);

    /// <summary>Returns the nearest other player within a distance, or null.</summary>
    public abstract Entity? NearestPlayer(double metres);

    /// <summary>Returns a player or awake entity within <see cref="RangeMetresMax"/>, or null.</summary>
    public abstract Entity? Find(EntityId id);

    /// <summary>
    /// Like <see cref="Find"/>, with lag compensation: in one of the game's actions, <see cref="Entity.Place"/> and
    /// <see cref="Entity.Metres"/> are where the player saw the entity when it acted. It is null for a player who has been teleported
    /// since. In other handlers it is <see cref="Find"/>.
    /// </summary>
    public abstract Entity? FindAsSeen(EntityId id);

    /// <summary>
    /// Returns the first terrain, solid structure, piece, plant, player or entity of the game along a ray, other than <see cref="Self"/>; or null.
    /// A walker is a capsule, and any other entity a sphere. A player is a capsule from its feet to its tracked head, and its hands. They
    /// are where the server has them now.
    /// </summary>
    /// <param name="ray">It must begin and end within <see cref="RangeMetresMax"/>.</param>
    /// <param name="metres">Its length.</param>
    public abstract GameRayHit? Raycast(GameRay ray, double metres);

    /// <summary>
    /// Like <see cref="Raycast"/>, with lag compensation: in one of the game's actions, the ray meets players and moving entities where
    /// the player saw them when it acted, in the pose that it saw, also beyond a border. It misses a player who has been teleported since.
    /// Terrain and structures count as they are now, and the hit's <see cref="GameRayHit.Entity"/> has its present place. In other
    /// handlers it is <see cref="Raycast"/>.
    /// </summary>
    /// <remarks>
    /// The rewind is the latency that the server has measured for that client, at most 250 ms, plus its interpolation delay.
    /// </remarks>
    /// <param name="ray">It must begin and end within <see cref="RangeMetresMax"/>.</param>
    /// <param name="metres">Its length.</param>
    public abstract GameRayHit? RaycastAsSeen(GameRay ray, double metres);

    /// <summary>
    /// Whether nothing solid lies between <see cref="Self"/> and another entity. A tracked player looks from its head, and is seen at its
    /// head or chest. Walkers and other players look and are seen at a height of 1.2 m. A player from <see cref="FindAsSeen"/> has the
    /// pose in which it was seen.
    /// </summary>
    public abstract bool Sees(Entity other);

    /// <summary>
    /// Whether the player who acts has built a structure, or is a friend of its builder. If the friend list is still loading, the handler changes nothing and
    /// the client repeats the action.
    /// </summary>
    public abstract bool HasAccess(Entity structure);

    /// <summary>Returns the distance in metres from a place to the nearest spawn point.</summary>
    public abstract double MetresFromSpawn(WorldPosition place);

    /// <summary>Returns a place on dry ground outside all structures, about so far away in a random direction; or null.</summary>
    public abstract WorldPosition? GroundAround(double metres);

    /// <summary>
    /// Returns the ground at the surface above or below a place, with its edits; null if that is beyond <see cref="RangeMetresMax"/>. It
    /// counts as 20 calls.
    /// </summary>
    public abstract Ground? GroundAt(WorldPosition place);

    /// <summary>Returns a field of the planet, such as its biome, at any place. Throws if the planet has no such field.</summary>
    public abstract float FieldAt(string name, WorldPosition place);

    /// <summary>Returns a random number from 0 to <paramref name="count"/> - 1. A simulator seed replays it.</summary>
    public abstract int Random(int count);

    /// <summary>Writes a line to the server's log, even if the handler then fails. Each handler has 20 lines a second.</summary>
    public abstract void Log(string text);

    /// <summary>Creates an entity. Returns its id, which is none if the region has no room for it.</summary>
    /// <param name="type">The name of a static, rigid or walking type.</param>
    /// <param name="place">Its <see cref="Entity.Place"/>, within <see cref="RangeMetresMax"/> and not behind a closed door.</param>
    public EntityId Spawn(string type, WorldPosition place) => Spawn(type, place, null, default);

    /// <summary>Creates an entity, and sets one of its components. Returns its id, which is none if the region has no room for it.</summary>
    /// <param name="type">The name of a static, rigid or walking type.</param>
    /// <param name="place">Its <see cref="Entity.Place"/>, within <see cref="RangeMetresMax"/> and not behind a closed door.</param>
    /// <param name="component">The first value of a component that the type has.</param>
    public EntityId Spawn<TComponent>(string type, WorldPosition place, TComponent component)
        where TComponent : unmanaged
    {
        var layout = Game.LayoutOf<TComponent>(Layout.Roles.Component);
        return Spawn(type, place, layout, layout.Encode(component, stackalloc byte[Layout.ComponentBytesMax]));
    }

    /// <summary>Removes a static, rigid, walking or named entity. It puts down the items that it holds.</summary>
    public abstract void Despawn();

    /// <summary>Restarts the time of <see cref="EntityType.ExpiresAfter"/>. Each change is logged, so do it rarely.</summary>
    public abstract void RenewLifetime();

    /// <summary>
    /// In <see cref="GameBuilder.OnDisconnected"/>: keeps the player in the world and under the rules, so that it can fall, be found and be
    /// hurt. That ends early if the player is teleported to another region, or its region changes servers.
    /// </summary>
    /// <param name="time">At most five minutes.</param>
    public abstract void Linger(TimeSpan time);

    /// <summary>
    /// Creates any number of items. A player carries them, even beyond the carry limit. So does an entity that
    /// <see cref="EntityType.HoldsItems"/>; any other puts them down. What finds no room appears on the ground as soon as there is some.
    /// </summary>
    public abstract void Give(ItemId item, uint units);

    /// <inheritdoc cref="Give(ItemId, uint)"/>
    public void Give(string item, uint units) => Give(Content.ItemNamed(item).Id, units);

    /// <summary>Destroys some of <see cref="Items"/>. Returns false, and takes nothing, if there are fewer.</summary>
    public abstract bool Take(ItemId item, uint units);

    /// <inheritdoc cref="Take(ItemId, uint)"/>
    public bool Take(string item, uint units) => Take(Content.ItemNamed(item).Id, units);

    /// <summary>
    /// Puts down all items that a player carries when the handler returns. It keeps what exceeds its share of the region, and the entities
    /// in its hands: <see cref="Release"/> those.
    /// </summary>
    public abstract void DropInventory();

    /// <summary>
    /// Moves a player or a static, rigid or walking entity to any place on the planet, or onto the ground above it if it is in rock. Until
    /// a player arrives, it cannot act and no handler runs on it; an entity carries on meanwhile. To another region that takes half a
    /// second or more. After ten seconds it is given up; see <see cref="Arrival"/>.
    /// </summary>
    public abstract void Teleport(WorldPosition place);

    /// <summary>Teleports a player to dry, open ground at or near its spawn point.</summary>
    public abstract void Respawn();

    /// <summary>
    /// Destroys the terrain in a ball, shortly after the handler. Like a player's dig, it is left out where something is built on the
    /// ground, or where a handler of <see cref="GameBuilder.BeforeAction"/> refuses it. It counts as one message.
    /// </summary>
    /// <param name="place">The centre, within <see cref="RangeMetresMax"/>.</param>
    /// <param name="radiusMetres">0.5 to 2.</param>
    /// <param name="by">On whose behalf; the default for nobody's.</param>
    public abstract void Dig(WorldPosition place, double radiusMetres, PlayerId by);

    /// <summary>Creates terrain in a ball, around the players who stand there. Otherwise it is like <see cref="Dig"/>.</summary>
    public abstract void Fill(WorldPosition place, double radiusMetres, Material material, PlayerId by);

    /// <summary>Turns a walker towards a place. It keeps that direction and speed until it is told otherwise.</summary>
    /// <param name="place">Where it heads.</param>
    /// <param name="metresPerSecond">0 to 7. Players walk at 4 and run at 7.</param>
    public abstract void WalkTowards(WorldPosition place, double metresPerSecond);

    /// <summary>Stops a walker.</summary>
    public abstract void Stop();

    /// <summary>Makes a walker jump, if it stands or swims.</summary>
    public abstract void Jump();

    /// <summary>Adds to the velocity of a player, or of a rigid or walking entity, in m/s along the world axes.</summary>
    /// <remarks>
    /// A player is pushed by at most 60 m/s, in steps of 1/64 m/s. Its client predicts the push, which therefore begins a round trip later,
    /// and after a second at the latest. The ground brakes at 40 m/s², so a level push of 9 m/s moves it a metre; push upwards for more.
    /// A teleport of any cause cancels the pushes that have not begun.
    /// </remarks>
    public abstract void Push(Vector3 metresPerSecond);

    /// <summary>
    /// Discards all changes of this handler, also later ones. The player is told the reason of a refused action. A refused message is offered again until it
    /// expires.
    /// </summary>
    public abstract void Refuse(ActionRefusal reason);

    private protected abstract Span<byte> Open(Layout component);

    private protected abstract bool TryRead(EntityId entity, Layout component, out ReadOnlySpan<byte> bytes);

    private protected abstract ReadOnlySpan<Entity> Near(Layout component, double metres);

    private protected abstract EntityId Spawn(string type, WorldPosition place, Layout? component, ReadOnlySpan<byte> value);
}
