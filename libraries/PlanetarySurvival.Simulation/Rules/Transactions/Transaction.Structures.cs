using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

// What a handler reads of structures, and what it orders for them.
internal sealed partial class Transaction
{
    public override ReadOnlySpan<Entity> StructuresNear(double metres) => StructuresNear(metres, type: null, owner: null);

    public override ReadOnlySpan<Entity> StructuresNear(double metres, string? type, PlayerId? owner = null)
    {
        CountRange(metres);
        Count(CallsPerSearch - 1);
        var kind = type is null ? null : StructureNamed(type);

        // A timer may have woken this region alone.
        AwaitSurroundings(_self.Place, metres);
        structures.Update();
        var near = BeginResults();
        var count = 0;
        foreach (var structure in structures.Near(_self.Place, metres))
        {
            if ((kind is null || structure.Kind?.Item == kind.Item) && (owner is null || structure.Owner == owner))
                Insert(near, new Entity { Id = structure.Id, Place = structure.Place, Owner = structure.Owner }, metres, ref count);
        }

        _foundCount += count;
        return near[..count];
    }

    private void AwaitSurroundings(WorldPosition place, double metres)
    {
        if (surroundings.AreKnown(place, metres, _region))
            return;

        _log.KeepsWaiting(_last!.Name, _self.Id, "the regions around it are open, and their servers can be reached");
        Refuse(ActionRefusal.TooSoon);
    }

    private StructureKind StructureNamed(string type) => Content.Structures.FirstOrDefault(kind => kind.Name == type) ??
        throw new ArgumentException($"The content has no structure '{type}'.", nameof(type));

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

    public override void Damage(Entity structure, uint points, PlayerId by) =>
        Order(StructureChange.Damage, structure, points, by, default);

    public override void Mend(Entity structure, uint points, PlayerId by) => Order(StructureChange.Mend, structure, points, by, default);

    public override void Remove(Entity structure, PlayerId by) => Order(StructureChange.Remove, structure, 0, by, default);

    private protected override void Order(StructureChange change, in Entity structure, uint points, PlayerId by, Reply reply)
    {
        if (structure.Id is { IsNone: true } or { IsPlayer: true })
            throw new ArgumentException($"{change} needs a structure.", nameof(structure));

        CountRange(structure.Place.DistanceMetres(_self.Place));
        var purpose = change == StructureChange.Damage ? MessagePurpose.Damage
            : change == StructureChange.Mend ? MessagePurpose.Mend
            : MessagePurpose.Remove;
        Order(purpose, structure, new StructureOrder(points, by), default, reply);
    }

    private protected override bool Build(
        string type, WorldPosition place, double degrees, PlayerId owner, (ItemId Item, uint Units) price, Reply reply)
    {
        CountRange(place.DistanceMetres(_self.Place));
        var kind = StructureNamed(type);
        if (!double.IsFinite(degrees))
            throw new ArgumentOutOfRangeException(nameof(degrees), $"The heading must be finite, but is {degrees}.");
        if (IsFirstVisit && !MayPopulate(place, RegionEntities.CountMax - _region.Entities.StructureCount))
            return true;
        if (!TryRemove(price.Item, price.Units))
            return false;

        // The order goes to the region of the structure's centre.
        var yaw = Blueprint.YawOf(degrees);
        var body = BuildRules.Site(terrain.Field, solids, kind, default, place, yaw) ?? BuildRules.Standing(kind, default, place, yaw);
        var site = new Entity { Place = body.Place };
        Order(MessagePurpose.Build, site, new StructureOrder(kind.Item.Number, owner, yaw, place), price, reply);
        return true;
    }

    private void Order(MessagePurpose purpose, in Entity structure, in StructureOrder order, (ItemId Item, uint Units) price, Reply reply)
    {
        var message = Order(purpose, structure, order.Write(stackalloc byte[StructureOrder.Bytes]), reply);
        Send(message with { Item = price.Item, Units = price.Units }, "an order for a structure");
    }
}
