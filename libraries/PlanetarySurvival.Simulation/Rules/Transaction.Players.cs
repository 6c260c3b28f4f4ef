using System.Numerics;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

// A player's body, and the entities in its hands.
internal sealed partial class Transaction
{
    private readonly HandState[] _hands = [new(), new()];

    // The entity that leaves the region for a hand.
    private BodyId? _grabbed;
    private bool _isReleased;

    public override GameRay Head => Poses.InWorld(Player(nameof(Head)).Pose.ToPose().Head, _self.Place, _player!.Yaw);

    public override Hand ActingHand => _trigger.Hand;

    public override GameRay HandOf(Hand hand) => Poses.InWorld(Player(nameof(HandOf)).Pose.ToPose().Of(hand), _self.Place, _player!.Yaw);

    public override string? HeldType(Hand hand) =>
        Read(hand, nameof(HeldType)) is { IsEmpty: false } held ? Game.TypeOf(held.Type)?.Name ?? $"#{held.Type}" : null;

    public override void Grab(Hand hand)
    {
        var held = Read(hand, nameof(Grab));
        var id = new BodyId(_trigger.Target.Id.IsPlayer || _trigger.Event is not null ? 0 : _trigger.Target.Id.Value);
        if (!held.IsEmpty || _grabbed is not null)
        {
            Refuse(ActionRefusal.Full);
        }
        else if (!surroundings.TryFind(id, out var found) || found.Type is not { IsHoldable: true })
        {
            Refuse(ActionRefusal.Impossible);
        }
        else if (!_region.TryGetResident(id, out var entity))
        {
            // An entity and a player change together only within one region. The client repeats the action there.
            _player!.Crossing.DrawnTo = found.Region == _region.Id ? default : found.Region;
            Refuse(ActionRefusal.Elsewhere);
        }
        else
        {
            var components = entity.Components;
            Hold(held, new HeldEntity(id, entity.Type, entity.Revision + 1, components.Bytes));
            _grabbed = id;
            _player!.Crossing.Visit();
        }
    }

    public override void Release(Hand hand, Vector3 metresPerSecond)
    {
        var held = Read(hand, nameof(Release));
        if (!DoubleVector.From(metresPerSecond).IsFinite)
            throw new ArgumentOutOfRangeException(nameof(metresPerSecond), $"The velocity must be finite, but is {metresPerSecond}.");

        var place = HandOf(hand).From;
        if (!Ruins.IsWayClear(Middle, place, solids) || GroundQueries.Depth(terrain.Field, place, default) > 0)
            place = Middle;
        if (held.IsEmpty || Game.TypeOf(held.Type) is not { } type)
            Refuse(ActionRefusal.NotCarried);
        else if (held.Id != _grabbed && _region.Entities.Contains(held.Id))
            Refuse(ActionRefusal.TooSoon);
        else if (!HasRoom(held.Id == _grabbed ? int.MaxValue : _region.Entities.RoomForDrops, place))
            Refuse(ActionRefusal.Full);
        else
            Release(held, type, place, Propulsion.Bounded(DoubleVector.From(metresPerSecond)).ToSingle());
    }

    public override EntityId SpawnHeld(string type, Hand hand)
    {
        var held = Read(hand, nameof(SpawnHeld));
        if (Game.TypeNamed(type) is not { IsHoldable: true } kind)
            throw new ArgumentException($"{Game.Name} has no entity type '{type}' that CanBeHeld.", nameof(type));
        if (!held.IsEmpty)
            return default;

        Hold(held, new HeldEntity(_region.NextBody(), kind.Number, 0, []));
        _effects.Spawned++;
        return held.Id;
    }

    public override void DespawnHeld(Hand hand)
    {
        if (Read(hand, nameof(DespawnHeld)) is not { IsEmpty: false } held)
            return;

        Hold(held, default);
        _effects.Despawned++;
    }

    private protected override Span<byte> OpenHeld(Hand hand, Layout component)
    {
        AwaitReplacement(component);
        return Read(hand, nameof(GetHeld)) is { IsEmpty: false } held && Game.TypeOf(held.Type)?.Has(component) == true
            ? held.Components.Open(component)
            : throw new InvalidOperationException($"The {hand} hand holds nothing that is declared With<{component.Name}>().");
    }

    private void BeginHands()
    {
        _grabbed = null;
        _isReleased = false;
        _hands[0].IsRead = _hands[1].IsRead = false;
    }

    private HandState Read(Hand hand, string member)
    {
        var held = _hands[hand == Hand.Left ? 0 : 1];
        var player = Player(member);
        if (!held.IsRead)
            Hold(held, HeldEntity.In(player.Game.Components, hand, stackalloc byte[HeldEntity.PlayerBytes]));
        return held;
    }

    private void Hold(HandState held, in HeldEntity entity)
    {
        held.IsRead = true;
        held.Id = entity.Id;
        held.Type = entity.Type;
        held.Revision = entity.Revision;
        held.Components.Begin(entity.Components);
        held.Components.Upgrade(Changes, Game.TypeOf(entity.Type));
    }

    // Its lifetime begins again, because it does not expire in a hand.
    private void Release(HandState held, EntityType type, WorldPosition place, Vector3 velocity)
    {
        held.Components.SetExpiry(Expiry.After(type.Lifetime, context.RunningTime));
        held.Components.Close(ComponentBlock.EntityBytesMax);
        var entity = EntityRecord.Of(new HeldEntity(held.Id, held.Type, held.Revision + 1, held.Components.Block), type, place);
        _created.Add(entity with { Body = entity.Body with { Velocity = velocity } });
        _isReleased |= held.Id == _grabbed;
        Hold(held, default);
    }

    private void CloseHands()
    {
        if (!_hands[0].IsRead && !_hands[1].IsRead)
            return;

        Span<byte> bytes = stackalloc byte[HeldEntity.PlayerBytes];
        HeldEntity.In(_components.Block, Hand.Left, bytes);
        for (var i = 0; i < _hands.Length; i++)
        {
            if (_hands[i] is not { IsRead: true } held)
                continue;

            held.Components.Close(ComponentBlock.EntityBytesMax);
            if (held.Components.Block.Length > HeldEntity.ComponentBytesMax)
                throw Exceeded($"holds an entity with more than {HeldEntity.ComponentBytesMax} bytes of components");
            new HeldEntity(held.Id, held.Type, held.Revision, held.Components.Block).Write(bytes, i == 0 ? Hand.Left : Hand.Right);
        }

        _components.SetReserved(bytes);
    }

    /// <summary>What a hand holds while a handler runs.</summary>
    private sealed class HandState
    {
        public bool IsRead { get; set; }

        public BodyId Id { get; set; }

        public ushort Type { get; set; }

        public uint Revision { get; set; }

        public ComponentScratch Components { get; } = new();

        public bool IsEmpty => Id == default;
    }
}
