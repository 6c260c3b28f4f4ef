using System.Numerics;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

// What a handler reads.
internal sealed partial class Transaction
{
    private const int NearMax = 32;
    private const int CallsPerSearch = 20;
    private const double GroundSearchMetres = 20;

    private readonly DoubleVector[] _spawnPoints = [.. context.Options.SpawnPositions().DefaultIfEmpty().Select(DirectionOf)];

    // The results of all of a handler's calls of Near. When it is full, they stay in it and a larger one takes its place.
    private Entity[] _found = new Entity[4 * NearMax];
    private int _foundCount;

    // Keeps the random numbers of two handlers apart, when they run on one entity in one tick.
    private ulong _randomCount;

    public override Entity Self => _self;

    public override Entity Target => _trigger.Target;

    public override long Now => context.Date.ToUnixTimeMilliseconds();

    public override Vector3 Velocity => _player?.Body.Velocity ?? _entity.Body.Velocity;

    public override bool IsOnGround => ((_player?.Body.Flags ?? _entity.Gait.Flags) & BodyFlags.OnGround) != 0;

    public override double WaterDepthMetres => Math.Max(0, context.Planet.WaterMetres - _self.Place.MetresFromCentre);

    internal override ReadOnlySpan<byte> Payload => _payload.AsSpan(0, _payloadLength);

    internal override float LandingSpeed => _trigger.LandingSpeed;

    internal override Arrival Arrival => _trigger.Arrival;

    internal override BuiltInAction BuiltIn => _trigger.BuiltIn;

    internal override EntityRemoval Removal => _trigger.Removal;

    /// <summary>The player whose action of the game is being handled; null in any other handler.</summary>
    private Player? Actor => _trigger.IsAction ? _player : null;

    public override Entity? NearestPlayer(double metres)
    {
        CountRange(metres);
        var nearest = default(Entity?);
        foreach (var player in surroundings.Players)
        {
            if (player.Place.DistanceMetres(_self.Place) is var distance && distance <= metres && player.Id != _self.Id)
                (nearest, metres) = (player with { Metres = distance }, distance);
        }

        return nearest;
    }

    public override Entity? Find(EntityId id)
    {
        Count();
        if (id.IsPlayer)
        {
            foreach (var player in surroundings.Players)
            {
                if (player.Id == id)
                    return InRange(player);
            }
        }

        return !id.IsPlayer && surroundings.TryFind(id, out var found) && !found.IsAsleep ? InRange(found.Entity) : null;
    }

    public override Entity? FindAsSeen(EntityId id) =>
        Find(id) is { } entity && surroundings.AsSeen(entity, Actor) is { } seen ? InRange(seen) : null;

    public override GameRayHit? Raycast(GameRay ray, double metres) => Raycast(ray, metres, seenBy: null);

    public override GameRayHit? RaycastAsSeen(GameRay ray, double metres) => Raycast(ray, metres, Actor);

    public override bool Sees(Entity other)
    {
        Count();
        var from = _self.IsUpright && FigureOf(_self) is { } own ? own.Eyes ?? own.Chest : DoubleVector.From(_self.Place);
        var except = _entity.Structure is not null ? _entity.Body.Id : new BodyId(other.Id.IsPlayer ? 0 : other.Id.Value);
        if (!other.IsUpright)
            return IsInSight(from, DoubleVector.From(other.Place), except);

        return FigureOf(other) is { } figure &&
            (IsInSight(from, figure.Chest, except) || (figure.Eyes is { } eyes && IsInSight(from, eyes, except)));
    }

    public override double MetresFromSpawn(WorldPosition place)
    {
        Count();
        var nearest = double.MaxValue;
        foreach (var point in _spawnPoints)
            nearest = Math.Min(nearest, (point - DirectionOf(place)).Length);
        return nearest * context.Planet.RadiusMetres;
    }

    public override WorldPosition? GroundAround(double metres)
    {
        CountRange(metres);
        var place = OpenGround.Beside(_self.Place, Random(ushort.MaxValue + 1), metres);
        return GroundQueries.TryFloor(terrain.Field, place, GroundSearchMetres, out var floor) && floor.MetresFromCentre > context.Planet.WaterMetres &&
            floor.DistanceMetres(_self.Place) <= RangeMetresMax && !solids.IsOccupied(floor) ? floor : null;
    }

    public override int Random(int count)
    {
        Count();
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        var bits = IsFirstVisit ? RandomOfCell() : BodyIds.Mix(_self.Id.Value, _region.Log.Number ^ (ulong)Now << 20, ++_randomCount).Value;
        return (int)(bits % (ulong)count);
    }

    private protected override Span<byte> Open(Layout component)
    {
        Count();
        AwaitReplacement(component);
        return _type?.Has(component) == true
            ? _components.Open(component)
            : throw new InvalidOperationException($"'{SelfName}' is not declared With<{component.Name}>().");
    }

    private protected override bool TryRead(EntityId entity, Layout component, out ReadOnlySpan<byte> bytes)
    {
        Count();
        AwaitReplacement(component);
        if (IsSubscribed(entity))
            return TryReadCopy(entity, component, out bytes);

        var isFound = surroundings.TryFind(entity, out var found);
        bytes = ComponentBlock.Find(found.Components, component.Number);
        return isFound && found.Type?.Has(component) == true && (!found.IsAsleep || entity == _self.Id) &&
            InRange(found.Entity) is not null;
    }

    private protected override ReadOnlySpan<Entity> Near(Layout component, double metres)
    {
        CountRange(metres);

        // A claim beyond a border must hold while its server is silent.
        if (_trigger.Event == PlayerEvent.BeforeAction && !surroundings.AreKnown(_self.Place, metres, _region))
            Refuse(ActionRefusal.TooSoon);

        var near = BeginResults();
        var count = 0;
        if (Game.Players.Has(component))
        {
            foreach (var player in surroundings.Players)
                Insert(near, player, metres, ref count);
        }

        foreach (var (entity, type) in surroundings.EntitiesAround(_self.Place))
        {
            if (type.Has(component))
                Insert(near, entity, metres, ref count);
        }

        _foundCount += count;
        return near[..count];
    }

    // As it was before this handler.
    private bool IsSubscribed(EntityId entity)
    {
        if (_player is null || entity.IsNone || _trigger.Event == PlayerEvent.ReadsCopy)
            return false;

        foreach (var field in Game.Subscriptions)
        {
            if (Subscriptions.AddressOf(_player, field).Id == entity)
                return true;
        }

        return false;
    }

    private bool TryReadCopy(EntityId entity, Layout component, out ReadOnlySpan<byte> bytes)
    {
        bytes = default;
        foreach (var subscription in _player!.Subscriptions)
        {
            if (subscription.Id != entity)
                continue;

            bytes = ComponentBlock.Find(subscription.Visible.Bytes, component.Number);
            return !subscription.Visible.Bytes.IsEmpty && subscription.Type!.Has(component);
        }

        Refuse(ActionRefusal.TooSoon);
        return false;
    }

    private Span<Entity> BeginResults()
    {
        if (_foundCount + NearMax > _found.Length)
            _found = new Entity[2 * _found.Length];
        return _found.AsSpan(_foundCount, NearMax);
    }

    private GameRayHit? Raycast(GameRay ray, double metres, Player? seenBy)
    {
        CountRange(metres);
        if (!DoubleVector.From(ray.Direction).IsFinite || ray.Direction == default)
            throw new ArgumentOutOfRangeException(nameof(ray), $"{ray.Direction} is no direction.");

        var end = WorldPosition.From(ray.From, (DoubleVector.From(ray.Direction).NormalizedOr(default) * metres).ToSingle());
        CountRange(Math.Max(ray.From.DistanceMetres(_self.Place), end.DistanceMetres(_self.Place)));
        return Rays.Cast(terrain, solids, surroundings, _self, ray, metres, seenBy);
    }

    private Figure? FigureOf(in Entity entity) => surroundings.FigureOf(entity, entity.IsAsSeen ? Actor : null);

    private bool IsInSight(DoubleVector from, DoubleVector to, BodyId except) => (to - from).Length is <= RangeMetresMax and var metres &&
        !GroundRay.TryCast(terrain.Field, from, to - from, metres, out _) && !solids.IsBetween(from, to, except, wallsOnly: false);

    private static DoubleVector DirectionOf(WorldPosition place) => DoubleVector.From(place).NormalizedOr(new DoubleVector(0, 1, 0));

    private Entity? InRange(in Entity entity) =>
        entity.Place.DistanceMetres(_self.Place) is <= RangeMetresMax and var metres ? entity with { Metres = metres } : null;

    // An entity that changes its region is listed twice.
    private void Insert(Span<Entity> near, in Entity entity, double metresMax, ref int count)
    {
        var metres = entity.Place.DistanceMetres(_self.Place);
        if (metres > metresMax || entity.Id == _self.Id || (count == NearMax && metres >= near[^1].Metres))
            return;

        foreach (ref readonly var known in near[..count])
        {
            if (known.Id == entity.Id)
                return;
        }

        count = Math.Min(count + 1, NearMax);
        var row = count - 1;
        for (; row > 0 && near[row - 1].Metres > metres; row--)
            near[row] = near[row - 1];
        near[row] = entity with { Metres = metres };
    }

    private void CountRange(double metres)
    {
        Count();
        if (metres is not (>= 0 and <= RangeMetresMax))
            throw Exceeded($"reaches {metres:0.#} m: the limit is {RangeMetresMax} m");
    }
}
