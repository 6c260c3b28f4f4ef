using System.Numerics;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

// The entities that a handler creates, and what it does to its own.
internal sealed partial class Transaction
{
    /// <summary>Further outside its region, a new body would have no physics.</summary>
    private const double OutsideMetresMax = BodyWorld.MarginMetres - 10;

    private readonly SpawnEffect _spawns = new();

    public override bool IsSolid
    {
        get => _entity is { Structure: not null, IsPassable: false };
        set => _entity = Require(_entity.Structure is not null, nameof(IsSolid), "a structure") with { IsPassable = !value };
    }

    private WorldPosition Middle => _self.IsUpright ? Vertical.Above(_self.Place, 1) : _self.Place;

    private bool IsFree => _entity.IsOfGame && _self.NamedType == 0;

    private string SelfName => _type?.Name ?? (IsFirstVisit ? "a cell" : "an undelivered message");

    public override void Despawn()
    {
        Require(_entity.IsOfGame, nameof(Despawn), "a static, rigid or walking entity");
        if (_trigger.Event != PlayerEvent.Removed)
            _tally.Despawned = 1;
    }

    public override void Log(string text)
    {
        Count();
        _log.Write(Running!, _self.Id, text ?? "");
    }

    public override void RenewLifetime()
    {
        Require(_type?.Lifetime is not null, nameof(RenewLifetime), "a type that is declared with ExpiresAfter");
        _components.SetExpiry(Expiry.After(_type!.Lifetime, context.RunningTime));
    }

    public override void Linger(TimeSpan time)
    {
        Count();
        if (_trigger.Event != PlayerEvent.Disconnected)
            throw new InvalidOperationException($"{nameof(Linger)} works only in {nameof(GameBuilder.OnDisconnected)}.");
        if (time.TotalMinutes is < 0 or > 5)
            throw new ArgumentOutOfRangeException(nameof(time), $"A player can linger for up to five minutes, not for {time}.");

        _subject.LingerTicks = Math.Max(_subject.LingerTicks, (uint)(time.TotalSeconds * ProtocolLimits.TickRate));
    }

    public override void DropInventory()
    {
        Player(nameof(DropInventory));
        _items.DropsInventory = true;
    }

    public override void Teleport(WorldPosition place)
    {
        Require(_player is not null || IsFree, nameof(Teleport), "a player or a static, rigid or walking entity");
        if (place.MetresFromCentre < 1 || place.MetresFromCentre > context.Planet.RadiusMetres + 1000)
            throw new ArgumentOutOfRangeException(
                nameof(place), $"{place} is the planet's centre, or more than 1000 m above its mean surface.");

        if (_player is not null)
            _motion.Destination = new Teleport(0, place, IsToSpawn: false);
        else
            Send(Order(MessagePurpose.Move, _self, new PlaceOrder(place).Write(stackalloc byte[PlaceOrder.Bytes]), default), "a teleport");
    }

    public override void Respawn() =>
        _motion.Destination = new Teleport(0, context.Options.SpawnPlace(context.Planet, Player(nameof(Respawn)).Id), IsToSpawn: true);

    public override void Jump() => _entity = _entity with { Gait = Walker(nameof(Jump)) with { Jumps = true } };

    public override void Push(Vector3 metresPerSecond)
    {
        if (_player is not null)
        {
            PushPlayer(metresPerSecond);
            return;
        }

        var body = Require(_entity.Motion is EntityMotion.Rigid or EntityMotion.Walking, nameof(Push), "a rigid or walking entity").Body;
        var velocity = DoubleVector.From(body.Velocity) + DoubleVector.From(metresPerSecond);
        if (!velocity.IsFinite)
            throw new ArgumentOutOfRangeException(nameof(metresPerSecond), $"The velocity must be finite, but is {metresPerSecond}.");

        _entity = _entity with
        {
            Body = body with { Velocity = Propulsion.Bounded(velocity).ToSingle(), IsAsleep = false },
            Gait = _entity.Gait with { Flags = BodyFlags.None },
        };
    }

    public override void Refuse(ActionRefusal reason)
    {
        Count();
        if (reason is ActionRefusal.None or > ActionRefusal.Unsupported)
            throw new ArgumentOutOfRangeException(nameof(reason), $"{reason} is no reason to refuse something.");
        if (_refusal == ActionRefusal.None)
            _refusal = reason;
    }

    private protected override EntityId Spawn(string type, WorldPosition place, Layout? component, ReadOnlySpan<byte> value)
    {
        CountRange(place.DistanceMetres(_self.Place));
        RequirePlace(nameof(Spawn));
        var kind = Game.TypeNamed(type) is { IsNamed: false } found
            ? found
            : throw new ArgumentException($"{Game.Name} has no static, rigid or walking entity type '{type}'.", nameof(type));
        if (component is not null && !kind.Has(component))
            throw new ArgumentException($"'{type}' is not declared With<{component.Name}>().", nameof(component));
        if (component is not null)
            AwaitReplacement(component);

        var room = kind.Motion == EntityMotion.Rigid ? _region.Entities.RoomForDrops : _region.Entities.RoomForEntities;
        if (IsFirstVisit && !MayPopulate(place, room - _spawns.Created.Count))
            return default;

        var centre = DoubleVector.From(kind.Motion == EntityMotion.Walking ? Vertical.Above(place, 1) : place);
        if (!HasRoom(room, place) || solids.ClosedRoomAround(centre, DoubleVector.From(Middle)) is not null)
            return default;

        Span<byte> block = stackalloc byte[ComponentBlock.EntityBytesMax];
        var length = 0;
        ComponentBlock.TrySet(block, ref length, component?.Number ?? 0, value);
        Expiry.TrySet(block, ref length, Expiry.After(kind.Lifetime, context.RunningTime));
        _spawns.Created.Add(EntityRecord.Spawned(_region.NextBody(), kind, place) with { Components = new EntityComponents(block[..length]) });
        _tally.Spawned++;
        return _spawns.Created[^1].Body.Id;
    }

    private WorldPosition LootPlace()
    {
        var above = _self.IsUpright ? Middle : Vertical.Above(Middle, _entity.Body.Shape.HalfY + 0.5);
        return Ruins.IsWayClear(Middle, above, solids, _entity.Body.Id) ? above : Middle;
    }

    private bool HasRoom(int room, WorldPosition place) => _spawns.Created.Count < EffectsMax
        ? room > _spawns.Created.Count && _region.Id.DistanceMetres(place) < OutsideMetresMax
        : throw Exceeded($"creates more than {EffectsMax} entities");

    private Player Player(string method)
    {
        Require(_player is not null, method, "a player");
        return _player!;
    }

    private void RequirePlace(string member)
    {
        if (_self.NamedType != 0)
            throw new InvalidOperationException(
                $"{member} needs a place, but '{_type!.Name}' is a named entity. It can hold items and Post.");
    }

    private Gait Walker(string method) => Require(_entity.Motion == EntityMotion.Walking, method, "a walker").Gait;

    private ref readonly EntityRecord Require(bool isMet, string member, string subject)
    {
        Count();
        if (!isMet)
            throw new InvalidOperationException($"{member} needs {subject}, but the handler runs on '{SelfName}'.");
        return ref _entity;
    }

    private sealed class SpawnEffect : Effect
    {
        public List<EntityRecord> Created { get; } = [];

        public override void Reset() => Created.Clear();

        // Only adding an entity shows whether the region can hold it. If one fails, the earlier ones are removed again.
        public override void Check(Transaction run)
        {
            var entities = run._region.Entities;
            var grabbed = run._hands.Grabbed;

            // An entity that was grabbed and released again is still in the region. Replacing it cannot be undone, so it goes last.
            for (var i = 0; i < Created.Count - 1 && run._hands.IsReleased; i++)
            {
                if (Created[i].Body.Id == grabbed)
                    (Created[i], Created[^1]) = (Created[^1], Created[i]);
            }

            for (var i = 0; i < Created.Count && run._refusal == ActionRefusal.None; i++)
            {
                var id = Created[i].Body.Id;
                if (id == grabbed ? entities.TryReplace(id, Created[i]) : entities.Add(Created[i]) == BodyRefusal.None)
                    continue;

                foreach (var added in Created[..i])
                    entities.Remove(added.Body.Id);
                throw run.Exceeded($"creates something at {Created[i].Body.Place}, where the region cannot hold it");
            }
        }
    }
}
