using System.Numerics;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

// A player's body, and the entities in its hands.
internal sealed partial class Transaction
{
    private readonly HandEffect _hands = new();

    public override GameRay Head => InWorld(OwnFigure(nameof(Head)).Head);

    public override Hand ActingHand => _trigger.Hand;

    public override GameRay HandOf(Hand hand) => InWorld(OwnFigure(nameof(HandOf)).HandOf(hand));

    public override string? HeldType(Hand hand) =>
        Read(hand, nameof(HeldType)) is { IsEmpty: false } held ? Game.TypeOf(held.Type)?.Name ?? $"#{held.Type}" : null;

    public override void Grab(Hand hand)
    {
        var held = Read(hand, nameof(Grab));
        var id = new BodyId(_trigger.Target.Id.IsPlayer || _trigger.Event is not null ? 0 : _trigger.Target.Id.Value);
        if (!held.IsEmpty || _hands.Grabbed is not null)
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
            _hands.Grabbed = id;
            _player!.Crossing.Visit();
        }
    }

    public override void Release(Hand hand, Vector3 metresPerSecond)
    {
        var held = Read(hand, nameof(Release));
        if (!DoubleVector.From(metresPerSecond).IsFinite)
            throw new ArgumentOutOfRangeException(nameof(metresPerSecond), $"The velocity must be finite, but is {metresPerSecond}.");

        // A hand that is stopped at a wall leaves no room for what it holds.
        var place = InWorld(_player!.Pose.ToPose().Of(hand)).From;
        if (!Ruins.IsWayClear(Middle, place, solids) || GroundQueries.Depth(terrain.Field, place, default) > 0)
            place = Middle;
        if (held.IsEmpty || Game.TypeOf(held.Type) is not { } type)
            Refuse(ActionRefusal.NotCarried);
        else if (held.Id != _hands.Grabbed && _region.Entities.Contains(held.Id))
            Refuse(ActionRefusal.TooSoon);
        else if (!HasRoom(held.Id == _hands.Grabbed ? int.MaxValue : _region.Entities.RoomForDrops, place))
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
        _tally.Spawned++;
        return held.Id;
    }

    public override void DespawnHeld(Hand hand)
    {
        if (Read(hand, nameof(DespawnHeld)) is not { IsEmpty: false } held)
            return;

        Hold(held, default);
        _tally.Despawned++;
    }

    private protected override Span<byte> OpenHeld(Hand hand, Layout component)
    {
        AwaitReplacement(component);
        return Read(hand, nameof(GetHeld)) is { IsEmpty: false } held && Game.TypeOf(held.Type)?.Has(component) == true
            ? held.Components.Open(component)
            : throw new InvalidOperationException($"The {hand} hand holds nothing that is declared With<{component.Name}>().");
    }

    private Figure OwnFigure(string member) => surroundings.FigureOf(Appearance.Of(Player(member)));

    private GameRay InWorld(in TrackedPose pose) => Poses.InWorld(pose, _self.Place, _player!.Yaw);

    private HandState Read(Hand hand, string member)
    {
        var held = hand == Hand.Left ? _hands.Left : _hands.Right;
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
        _spawns.Created.Add(entity with { Body = entity.Body with { Velocity = velocity } });
        _hands.IsReleased |= held.Id == _hands.Grabbed;
        Hold(held, default);
    }

    private sealed class HandEffect : Effect
    {
        public HandState Left { get; } = new();

        public HandState Right { get; } = new();

        /// <summary>The entity that leaves the region for a hand.</summary>
        public BodyId? Grabbed { get; set; }

        /// <summary>Whether the same transaction has released it again.</summary>
        public bool IsReleased { get; set; }

        public override void Reset()
        {
            Grabbed = null;
            IsReleased = Left.IsRead = Right.IsRead = false;
        }

        public override void Check(Transaction run)
        {
            if (!Left.IsRead && !Right.IsRead)
                return;

            Span<byte> bytes = stackalloc byte[HeldEntity.PlayerBytes];
            HeldEntity.In(run._components.Block, Hand.Left, bytes);
            foreach (var held in (ReadOnlySpan<HandState>)[Left, Right])
            {
                if (!held.IsRead)
                    continue;

                held.Components.Close(ComponentBlock.EntityBytesMax);
                if (held.Components.Block.Length > HeldEntity.ComponentBytesMax)
                    throw run.Exceeded($"holds an entity with more than {HeldEntity.ComponentBytesMax} bytes of components");
                new HeldEntity(held.Id, held.Type, held.Revision, held.Components.Block).Write(bytes, held == Left ? Hand.Left : Hand.Right);
            }

            run._components.SetReserved(bytes);
        }

        public override void Commit(Transaction run)
        {
            if (Grabbed is { } grabbed && !IsReleased)
                run._region.Entities.Remove(grabbed);
            if (run._player is not null && (Grabbed is not null || run._messages.Timers.Count > 0))
                run.DepositTimersOfHands();
        }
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
