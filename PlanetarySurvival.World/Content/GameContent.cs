using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.World.Content;

/// <summary>The definitions of all items, recipes, technologies and structures, identical on every server and client. Immutable and thread-safe.</summary>
public sealed class GameContent
{
    private readonly ItemKind?[] _items = new ItemKind?[Inventory.ItemCount];
    private readonly Technology?[] _technologies = new Technology?[Progress.TechnologiesMax];
    private readonly Dictionary<ulong, Recipe> _recipes;
    private readonly Dictionary<ulong, StructureKind> _structures;

    internal GameContent(
        uint carriedGramsMax, uint carriedStacksMax, ItemKind[] items, Technology[] technologies, Recipe[] recipes, StructureKind[] structures)
    {
        (CarriedGramsMax, CarriedStacksMax) = (carriedGramsMax, carriedStacksMax);
        (Items, Technologies, Recipes, Structures) = (items, technologies, recipes, structures);
        foreach (var item in items)
            _items[item.Item.Number] = item;
        foreach (var technology in technologies)
            _technologies[technology.Number] = technology;
        _recipes = recipes.ToDictionary(recipe => (ulong)recipe.Number);
        _structures = structures.ToDictionary(kind => (ulong)kind.Item.Number);
    }

    /// <summary>The game's built-in content, from <c>Content/items.json</c>.</summary>
    public static GameContent Standard { get; } = ContentReader.ReadStandard();

    /// <summary>The carry limit by weight. A player above it cannot pick anything up.</summary>
    public uint CarriedGramsMax { get; }

    /// <summary>The carry limit in stacks. A player above it cannot pick anything up.</summary>
    public uint CarriedStacksMax { get; }

    /// <summary>All items.</summary>
    public IReadOnlyList<ItemKind> Items { get; }

    /// <summary>All technologies.</summary>
    public IReadOnlyList<Technology> Technologies { get; }

    /// <summary>All recipes.</summary>
    public IReadOnlyList<Recipe> Recipes { get; }

    /// <summary>All structure types.</summary>
    public IReadOnlyList<StructureKind> Structures { get; }

    /// <summary>
    /// Parses content. Throws a <see cref="FormatException"/> that names the invalid entry for unknown names, numbers out of range, duplicates, cyclic
    /// technology prerequisites, and recipes that do not conserve materials.
    /// </summary>
    /// <param name="json">JSON in the format of <c>Content/items.json</c>.</param>
    public static GameContent Parse(string json) => ContentReader.Read(json);

    /// <summary>Returns the definition of an item, or null if there is none.</summary>
    public ItemKind? Find(Item item) => item.Number < Inventory.ItemCount ? _items[item.Number] : null;

    /// <summary>Returns the technology with a number, or null.</summary>
    public Technology? FindTechnology(ulong number) => number < Progress.TechnologiesMax ? _technologies[number] : null;

    /// <summary>Returns the recipe with a number, or null.</summary>
    public Recipe? FindRecipe(ulong number) => _recipes.GetValueOrDefault(number);

    /// <summary>Returns the structure type with a number, or null.</summary>
    public StructureKind? FindStructure(ulong number) => _structures.GetValueOrDefault(number);

    /// <summary>Adds the raw materials that items consist of to a sum. Crafting conserves that sum, so checking it detects lost or duplicated items.</summary>
    public void AddMaterials(ref MaterialAmounts sum, Item item, long units)
    {
        if (Find(item) is not { } kind)
            return;

        for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
            sum[i] += kind.Materials[i] * units;
    }

    /// <inheritdoc cref="AddMaterials(ref MaterialAmounts, Item, long)"/>
    public void AddMaterials(ref MaterialAmounts sum, in Inventory inventory)
    {
        for (byte i = 0; i < Inventory.ItemCount; i++)
        {
            if (inventory[i] > 0)
                AddMaterials(ref sum, new Item(i), inventory[i]);
        }
    }
}
