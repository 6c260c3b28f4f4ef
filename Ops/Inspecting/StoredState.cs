using PlanetarySurvival.Game;
using PlanetarySurvival.Ops.Structures;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Inspecting;

/// <summary>A player or a body, with names in place of numbers.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Name">The player's name, or the body's type.</param>
/// <param name="Place">Null for a player whose place was never saved.</param>
/// <param name="Items">Units by item.</param>
/// <param name="Components">The fields of each component. One that is all zeros is not stored.</param>
internal sealed record StoredState(
    string Id, string Name, PlayerPlace? Place, Dictionary<string, uint> Items, Dictionary<string, Dictionary<string, string>> Components)
{
    public static StoredState Of(PlayerFile file, PlayerState state, WorldLookup world) => new(
        file.Player, file.Name, state.Place, state.Inventory.ToDictionary(item => world.ContentName(item.Item), item => item.Units),
        world.Schema.Describe(state.Components));

    public static StoredState Of(StoredBody body, WorldLookup world)
    {
        var entity = body.Decode();
        var components = entity.Components;
        var items = new Dictionary<string, uint>();
        if (entity.IsDrop)
            items[world.ContentName(body.Type)] = entity.Units;
        foreach (var (item, units) in entity.Structure?.State.Items ?? HeldItems.In(components.Bytes))
            items[world.ContentName(item.Number)] = units;

        var name = world.ContentName(body.Type, isEntity: body.Kind == BodyKind.Entities);
        return new StoredState($"{body.Id:x16}", name, body.Place, items, world.Schema.Describe(components.Bytes));
    }
}
