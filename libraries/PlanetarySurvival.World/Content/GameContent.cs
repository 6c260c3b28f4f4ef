using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.World.Content;

/// <summary>
/// The definitions of all items, recipes, technologies, structures, pieces and plants, identical on every server and client.
/// Immutable and thread-safe.
/// </summary>
public sealed class GameContent
{
    private readonly ItemKind?[] _items = new ItemKind?[Inventory.ItemCount];
    private readonly Technology?[] _technologies = new Technology?[Progress.TechnologiesMax];
    private readonly PieceKind?[] _pieces = new PieceKind?[byte.MaxValue + 1];
    private readonly Dictionary<ItemId, ItemKind> _bagItems;
    private readonly Dictionary<string, ItemKind> _itemsByName;
    private readonly Dictionary<string, Technology> _technologiesByName;
    private readonly Dictionary<ulong, Recipe> _recipes;
    private readonly Dictionary<ulong, StructureKind> _structures;

    internal GameContent(
        uint carriedGramsMax, uint carriedStacksMax, ItemKind[] items, Technology[] technologies, Recipe[] recipes, StructureKind[] structures)
    {
        (CarriedGramsMax, CarriedStacksMax) = (carriedGramsMax, carriedStacksMax);
        (Items, Technologies, Recipes, Structures) = (items, technologies, recipes, structures);
        foreach (var item in items.Where(item => !item.Id.IsInBag))
            _items[item.Item.Number] = item;
        _bagItems = items.Where(item => item.Id.IsInBag).ToDictionary(item => item.Id);
        _itemsByName = items.ToDictionary(item => item.Name, StringComparer.Ordinal);
        foreach (var technology in technologies)
            _technologies[technology.Number] = technology;
        _technologiesByName = technologies.ToDictionary(technology => technology.Name, StringComparer.Ordinal);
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

    /// <summary>All kinds of pieces. The standard content has none.</summary>
    public IReadOnlyList<PieceKind> Pieces
    {
        get;
        internal init
        {
            field = value;
            foreach (var kind in value)
                _pieces[kind.Number] = kind;
        }
    } = [];

    /// <summary>All kinds of plants, by number. The standard content has none.</summary>
    public IReadOnlyList<PlantKind> Plants { get; internal init; } = [];

    internal bool HasScenery => Pieces.Count + Plants.Count > 0;

    /// <summary>Bit i is set for the plant with the number i.</summary>
    internal ulong AllPlants => Plants.Aggregate(0UL, (all, kind) => all | 1UL << kind.Number);

    internal IReadOnlyList<NameFlaw> NameFlaws { get; init; } = [];

    /// <summary>The texts that it was read from: a complete one, then each extension.</summary>
    internal IReadOnlyList<string> Sources { get; init; } = [];

    /// <summary>Every entry, as a world records it.</summary>
    internal IEnumerable<(string Kind, int Number, string Name)> Names =>
    [
        .. Items.Select(item => ("item", (int)item.Id.Number, item.Name)),
        .. Structures.Select(structure => ("structure", (int)structure.Item.Number, structure.Name)),
        .. Recipes.Select(recipe => ("recipe", recipe.Number, recipe.Name)),
        .. Technologies.Select(technology => ("technology", technology.Number, technology.Name)),
        .. Pieces.Select(kind => ("piece", (int)kind.Number, kind.Name)),
        .. Pieces.Select(kind => ("piece slot", (int)kind.Number, kind.Slot.ToString())),
        .. Plants.Select(kind => ("plant", (int)kind.Number, kind.Name)),
        .. Plants.Select(kind => ("plant habitat", (int)kind.Number, kind.Habitat)),
    ];

    /// <summary>
    /// Parses content. Throws a <see cref="FormatException"/> that names the invalid entry for unknown names, numbers out of range,
    /// duplicates, and
    /// cyclic technology prerequisites.
    /// </summary>
    /// <param name="json">JSON in the format of <c>Content/items.json</c>. Comments and trailing commas are allowed.</param>
    public static GameContent Parse(string json) => ContentReader.Read(json, basis: null);

    /// <summary>
    /// Returns this content with further entries, which may refer to the present ones. New materials have the numbers 8 to 15, and
    /// other items those from 256 on. Throws like <see cref="Parse"/>.
    /// </summary>
    /// <param name="json">In the format of <see cref="Parse"/>, but every section is optional.</param>
    public GameContent Extend(string json) => ContentReader.Read(json, basis: this);

    /// <summary>Returns the definition of an item, or null if there is none.</summary>
    public ItemKind? Find(Item item) => item.Number < Inventory.ItemCount ? _items[item.Number] : null;

    /// <summary>Returns the definition of an item of any type, or null if there is none.</summary>
    public ItemKind? FindItem(ItemId item) => item.Number < Inventory.ItemCount ? _items[item.Number] : _bagItems.GetValueOrDefault(item);

    /// <summary>Returns the item with exactly this name.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public ItemKind ItemNamed(string name) => _itemsByName.GetValueOrDefault(name) ?? throw new KeyNotFoundException($"The content has no item '{name}'.");

    /// <summary>Returns the terrain material with exactly this name.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public Material MaterialNamed(string name) => _itemsByName.GetValueOrDefault(name) is { Id.IsMaterial: true } kind
        ? (Material)kind.Id.Number
        : throw new KeyNotFoundException($"The content has no material '{name}'. A game's materials are items with the numbers 8 to 15.");

    /// <summary>Returns the weight of items in grams, and the stacks that they fill, including partial ones. Unknown items count as nothing.</summary>
    public (ulong Grams, ulong Stacks) Measure(in Stock items)
    {
        var (grams, stacks) = (0UL, 0UL);
        foreach (var (item, units) in items)
        {
            if (FindItem(item) is not { } kind)
                continue;

            grams += (ulong)units * kind.Grams;
            stacks += ((ulong)units + kind.Stack - 1) / kind.Stack;
        }

        return (grams, stacks);
    }

    /// <summary>Whether a player with these items is over the carry limit, and must drop something before picking up more.</summary>
    public bool IsOverloaded(in Stock items) =>
        Measure(items) is var (grams, stacks) && (grams > CarriedGramsMax || stacks > CarriedStacksMax || items.Bag.Entries.Length > Bag.TypesMax);

    /// <summary>Returns the raw materials that items consist of.</summary>
    public MaterialAmounts MaterialsOf(in Stock items)
    {
        var sum = new MaterialAmounts();
        foreach (var (item, units) in items)
        {
            var materials = FindItem(item)?.Materials ?? default;
            for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
                sum[i] += (long)materials[i] * units;
        }

        return sum;
    }

    /// <summary>Returns the technology with a number, or null.</summary>
    public Technology? FindTechnology(ulong number) => number < Progress.TechnologiesMax ? _technologies[number] : null;

    /// <summary>Returns the technology with exactly this name.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public Technology TechnologyNamed(string name) =>
        _technologiesByName.GetValueOrDefault(name) ?? throw new KeyNotFoundException($"The content has no technology '{name}'.");

    /// <summary>Returns the recipe with a number, or null.</summary>
    public Recipe? FindRecipe(ulong number) => _recipes.GetValueOrDefault(number);

    /// <summary>Returns the structure type with a number, or null.</summary>
    public StructureKind? FindStructure(ulong number) => _structures.GetValueOrDefault(number);

    /// <summary>Returns the kind of piece with a number, or null.</summary>
    public PieceKind? FindPiece(byte number) => _pieces[number];

    /// <summary>Returns the kind of piece with exactly this name.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public PieceKind PieceNamed(string name) =>
        Pieces.FirstOrDefault(kind => kind.Name == name) ?? throw new KeyNotFoundException($"The content has no piece '{name}'.");

    /// <summary>Adds the raw materials that items consist of to a sum.</summary>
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
