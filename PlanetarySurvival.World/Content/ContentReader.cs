using System.Numerics;
using System.Text.Json;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.World.Content;

/// <summary>Makes content of its text, or says what is wrong with it.</summary>
internal sealed class ContentReader
{
    private const uint UnitsMax = 1000;

    // For a Size of 1 of a PlayerAction: the most that can be laid down at once is then a cube of 3.2 m, and no body may be larger than 4 m.
    private const uint GramsMax = 250_000;
    private const uint StackMax = 1 << 20;

    // What a body can measure.
    private const uint CentimetresMin = (uint)(200 * BodyShape.HalfMetresMin);
    private const uint CentimetresMax = (uint)(200 * BodyShape.BoxHalfMetresMax);

    private const uint WallCentimetresMax = 50;

    // Half an hour of one player's blows.
    private const uint StructureStrengthMax = 10_000;

    private const uint ExperienceMax = 1_000_000;

    // A machine is told its recipe in a byte.
    private const int RecipesMax = 256;

    private const uint StructureStacksMax = 1000;
    private const uint StructureReachMetresMax = 100;

    // An hour, a megawatt, and as much as a full storage.
    private const uint MachineTicksMax = 36_000;
    private const uint MachineWattsMax = 1_000_000;
    private const uint MachineHoldsMax = 1000;

    private readonly Dictionary<string, ItemKind> _items = [];
    private readonly Dictionary<string, Technology> _technologies = [];
    private readonly Dictionary<string, Recipe> _recipes = [];
    private readonly Dictionary<string, StructureKind> _structures = [];

    public static GameContent ReadStandard()
    {
        // A byte order mark selects the encoding, as it does for "ops content check".
        using var text = new StreamReader(typeof(ContentReader).Assembly.GetManifestResourceStream("items.json")!);
        return Read(text.ReadToEnd());
    }

    public static GameContent Read(string json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            return new ContentReader().Read(document.RootElement);
        }
        catch (JsonException exception)
        {
            throw new FormatException($"The content is not valid JSON: {exception.Message}", exception);
        }
    }

    private GameContent Read(JsonElement root)
    {
        var all = new ContentEntry("The content", root);
        var carried = new ContentEntry("carried", all.Take("carried"));
        var (kilograms, stacks) = (carried.Number("kilograms", 1, 100_000), carried.Number("stacks", 1, 10_000));
        carried.End();

        // What is made consists of materials, so they come first.
        var items = all.Entries("items", "Item");
        foreach (var entry in items)
            Add(_items, entry, ReadItem(entry), kind => kind.Item.Number);
        for (byte i = 0; i < Inventory.MaterialCount; i++)
        {
            if (!_items.Values.Any(kind => kind.Item.Number == i))
                throw new FormatException($"Item {i} is missing: every terrain material (0 to {Inventory.MaterialCount - 1}) must be defined.");
        }

        foreach (var entry in all.Entries("technologies", "Technology"))
            Add(_technologies, entry, ReadTechnology(entry), technology => technology.Number);
        foreach (var entry in all.Entries("recipes", "Recipe"))
            Add(_recipes, entry, ReadRecipe(entry), recipe => recipe.Number);
        foreach (var entry in all.Entries("structures", "Structure"))
            Add(_structures, entry, ReadStructure(entry), kind => kind.Item.Number);
        all.End();
        return new GameContent(
            kilograms * 1000, stacks, [.. _items.Values], [.. _technologies.Values], [.. _recipes.Values], [.. _structures.Values]);
    }

    private ItemKind ReadItem(ContentEntry entry)
    {
        var item = new Item((byte)entry.Number("number", 0, Inventory.ItemCount - 1));
        var stack = entry.Number("stack", 1, StackMax);
        var materials = new Inventory();
        if (item.IsMaterial)
        {
            materials[item.Number] = 1;
            return new ItemKind(item, entry.Name, entry.Number("grams", 1, GramsMax / item.UnitsPerSize), stack, materials);
        }

        // Its weight follows from what it consists of, so that nobody gets lighter or heavier by making things.
        var grams = 0u;
        materials = ReadItems(entry, "of");
        foreach (var material in _items.Values)
            grams += material.Item.IsMaterial ? materials[material.Item.Number] * material.Grams : 0;
        for (var i = Item.MaterialsMax; i < Inventory.ItemCount; i++)
        {
            if (materials[i] > 0)
                throw entry.Wrong("lists a crafted item in 'of': only terrain materials are allowed");
        }

        return grams <= GramsMax
            ? new ItemKind(item, entry.Name, grams, stack, materials)
            : throw entry.Wrong($"weighs {grams} g: the maximum is {GramsMax} g");
    }

    /// <summary>A technology can only need those before it, so none can need each other.</summary>
    private Technology ReadTechnology(ContentEntry entry)
    {
        var needs = 0UL;
        foreach (var name in entry.Names("needs"))
            needs |= 1UL << Find(_technologies, entry, "previously defined technology", name).Number;
        return new Technology(
            (int)entry.Number("number", 0, Progress.TechnologiesMax - 1), entry.Name, entry.Number("experience", 0, ExperienceMax), needs);
    }

    private Recipe ReadRecipe(ContentEntry entry)
    {
        var (takes, gives) = (ReadItems(entry, "takes"), ReadItems(entry, "gives"));
        var (before, after) = (Materials(takes), Materials(gives));
        foreach (var material in _items.Values.Where(kind => kind.Item.IsMaterial))
        {
            var (had, has) = (before[material.Item.Number], after[material.Item.Number]);
            if (had != has)
                throw entry.Wrong($"does not conserve {material.Name}: its inputs contain {had} units and its outputs {has}");
        }

        var technology = entry.OptionalName("technology") is { } name ? Find(_technologies, entry, "technology", name) : null;
        return new Recipe(
            (int)entry.Number("number", 0, RecipesMax - 1), entry.Name, takes, gives, technology, entry.Number("experience", 0, ExperienceMax));
    }

    private StructureKind ReadStructure(ContentEntry entry)
    {
        var shape = BodyShape.Box(HalfMetres("width"), HalfMetres("height"), HalfMetres("depth"));
        var machine = entry.OptionalEntry("machine") is { } work ? ReadMachine(work) : null;
        var walls = entry.OptionalNumber("walls", CentimetresMin, WallCentimetresMax) / 100f;
        if (walls > 0 && (2 * shape.HalfX < SolidPart.DoorWidthMetres + 2 * walls || 2 * shape.HalfY < SolidPart.DoorHeightMetres + walls))
            throw entry.Wrong("is too small for a doorway: increase 'width' or 'height', or reduce 'walls'");

        return new StructureKind(
            new Item((byte)entry.Number("number", Inventory.ItemCount, byte.MaxValue)), entry.Name, ReadItems(entry, "takes"), shape,
            entry.Number("stacks", 0, machine is null ? StructureStacksMax : 0), machine,
            machine is null ? entry.OptionalNumber("reach", 1, StructureReachMetresMax) : 0, walls,
            entry.OptionalNumber("strength", 1, StructureStrengthMax));

        float HalfMetres(string field) => entry.Number(field, CentimetresMin, CentimetresMax) / 200f;
    }

    /// <summary>Which fields there are depends on what the machine does.</summary>
    private MachineKind ReadMachine(ContentEntry entry)
    {
        var work = entry.Word("work") switch
        {
            "mine" => MachineWork.Mine,
            "make" => MachineWork.Make,
            "burn" => MachineWork.Burn,
            "carry" => MachineWork.Carry,
            "charge" => MachineWork.Charge,
            var other => throw entry.Wrong($"has '{other}' as 'work': expected mine, make, burn, carry or charge"),
        };
        var kind = new MachineKind(
            work,
            work == MachineWork.Charge ? 0 : entry.Number("ticks", 1, MachineTicksMax),
            work is MachineWork.Carry or MachineWork.Charge ? 0 : entry.Number("power", 1, MachineWattsMax),
            entry.Number("holds", 1, work == MachineWork.Charge ? uint.MaxValue : MachineHoldsMax),
            work == MachineWork.Burn ? Find(_items, entry, "item", entry.Word("fuel")).Item : null,
            work == MachineWork.Make ? [.. entry.Names("recipes").Select(name => Find(_recipes, entry, "recipe", name))] : []);
        entry.End();
        if (work == MachineWork.Make && kind.Recipes.Count == 0)
            throw entry.Wrong("must list at least one recipe in 'recipes'");

        // A conveyor would carry away what the machine is about to use.
        foreach (var recipe in kind.Recipes)
        {
            for (var i = 0; i < Inventory.ItemCount; i++)
            {
                if (recipe.Takes[i] > 0 && recipe.Gives[i] > 0)
                    throw entry.Wrong($"cannot run recipe '{recipe.Name}': an item is both its input and its output");
            }
        }

        return kind;
    }

    private Inventory ReadItems(ContentEntry entry, string field)
    {
        var items = new Inventory();
        foreach (var (name, units) in entry.Amounts(field, UnitsMax))
            items[Find(_items, entry, "item", name).Item.Number] = units;
        return items;
    }

    private MaterialAmounts Materials(in Inventory items)
    {
        var sum = new MaterialAmounts();
        foreach (var kind in _items.Values)
        {
            for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
                sum[i] += (long)kind.Materials[i] * items[kind.Item.Number];
        }

        return sum;
    }

    private static T Find<T>(Dictionary<string, T> all, ContentEntry entry, string what, string name) =>
        all.TryGetValue(name, out var found) ? found : throw entry.Wrong($"refers to '{name}', but there is no {what} with that name");

    private static void Add<T, TNumber>(Dictionary<string, T> all, ContentEntry entry, T one, Func<T, TNumber> number)
        where TNumber : INumber<TNumber>
    {
        entry.End();
        if (all.Values.Any(other => number(other) == number(one)))
            throw entry.Wrong($"has the number {number(one)}, which is already in use");
        if (!all.TryAdd(entry.Name, one))
            throw entry.Wrong("is defined twice");
    }
}
