using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

// What a handler reads of structures, and what it orders for them.
internal sealed partial class Transaction
{
    public override ReadOnlySpan<Entity> StructuresNear(double metres)
    {
        CountRange(metres);
        Count(CallsPerSearch - 1);

        // A timer may have woken this region alone.
        if (!surroundings.AreKnown(_self.Place, metres, _region))
            Refuse(ActionRefusal.TooSoon);

        structures.Update();
        var near = BeginResults();
        var count = 0;
        foreach (var structure in structures.Near(_self.Place, metres))
            Insert(near, new Entity { Id = structure.Id, Place = structure.Place, Owner = structure.Owner }, metres, ref count);
        _foundCount += count;
        return near[..count];
    }

    public override StructureCondition? ConditionOf(EntityId structure)
    {
        Count();
        structures.Update();
        return !structure.IsPlayer && structures.Current(new BodyId(structure.Value)) is { } entity && entity.KindIn(Content) is { } kind &&
            entity.Body.Place.DistanceMetres(_self.Place) <= RangeMetresMax
            ? new StructureCondition(kind.Name, entity.Blows, (uint)kind.Strength)
            : null;
    }

    public override bool HasAccess(Entity structure) =>
        HasAccess(structure, _trigger.BuiltIn.IsByRule ? _trigger.BuiltIn.By : Player(nameof(HasAccess)).Id);

    public override bool HasAccess(Entity structure, PlayerId player)
    {
        Count();
        var isAllowed = structure.Owner.IsNone || player.IsNone ? false : access.Allows(structure.Owner, player);
        if (isAllowed is null)
            Refuse(ActionRefusal.TooSoon);
        return isAllowed == true;
    }

    public override void Damage(Entity structure, uint points, PlayerId by) => Order(LetterKind.Damage, structure, new(points, by));

    public override void Mend(Entity structure, uint points, PlayerId by) => Order(LetterKind.Mend, structure, new(points, by));

    public override void Remove(Entity structure, PlayerId by) => Order(LetterKind.Remove, structure, new(0, by));

    private protected override bool Build(string type, WorldPosition place, double degrees, PlayerId owner, (ItemId Item, uint Units) price)
    {
        CountRange(place.DistanceMetres(_self.Place));
        var kind = Content.Structures.FirstOrDefault(kind => kind.Name == type) ??
            throw new ArgumentException($"The content has no structure '{type}'.", nameof(type));
        if (!double.IsFinite(degrees))
            throw new ArgumentOutOfRangeException(nameof(degrees), $"The heading must be finite, but is {degrees}.");
        if (IsFirstVisit && !MayPopulate(place, RegionEntities.CountMax - _region.Entities.StructureCount))
            return true;
        if (!TryRemove(price.Item, price.Units))
            return false;

        // The order goes to the region of the structure's centre.
        var yaw = (ushort)(long)Math.Round(degrees % 360 / 360 * 65536);
        var foot = GroundQueries.TryFloor(world.Field, place, BuildRules.FloorMetresMax, out var floor) ? floor : place;
        var site = new Entity { Place = BuildRules.Standing(kind, default, foot, yaw).Place };
        Order(LetterKind.Build, site, new StructureOrder(kind.Item.Number, owner, yaw, foot), price);
        return true;
    }

    private void Order(LetterKind kind, in Entity structure, in StructureOrder order, (ItemId Item, uint Units) price = default)
    {
        RequirePlace(kind.ToString());
        if (kind != LetterKind.Build)
        {
            if (structure.Id is { IsNone: true } or { IsPlayer: true })
                throw new ArgumentException($"{kind} needs a structure.", nameof(structure));
            CountRange(structure.Place.DistanceMetres(_self.Place));
        }

        var letter = new Letter(kind, 0, structure, _self, PostedExpiry) { Item = price.Item, Units = price.Units };
        Send(letter, order.Write(stackalloc byte[StructureOrder.Bytes]), "an order for a structure");
    }
}
