using System.Text.Json;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.World.Content;

/// <summary>Parses and validates content.</summary>
/// <param name="basis">The content that the text extends; null if the text is complete.</param>
/// <param name="file">The text.</param>
internal sealed partial class ContentReader(GameContent? basis, string file)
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

    private const uint StructureStacksMax = 1000;
    private const uint StructureReachMetresMax = 100;

    // An hour, a megawatt, and as much as a full storage.
    private const uint MachineTicksMax = 36_000;
    private const uint MachineWattsMax = 1_000_000;
    private const uint MachineHoldsMax = 1000;

    private static readonly JsonDocumentOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    private readonly Dictionary<string, ItemKind> _items = (basis?.Items ?? []).ToDictionary(kind => kind.Name);
    private readonly Dictionary<string, Technology> _technologies = (basis?.Technologies ?? []).ToDictionary(technology => technology.Name);
    private readonly Dictionary<string, Recipe> _recipes = (basis?.Recipes ?? []).ToDictionary(recipe => recipe.Name);
    private readonly Dictionary<string, StructureKind> _structures = (basis?.Structures ?? []).ToDictionary(kind => kind.Name);

    private readonly List<NameFlaw> _flaws = [.. basis?.NameFlaws ?? []];

    public static GameContent ReadStandard()
    {
        // A byte order mark selects the encoding, as it does for "ops content check".
        using var text = new StreamReader(typeof(ContentReader).Assembly.GetManifestResourceStream("items.json")!);
        return Read(text.ReadToEnd(), basis: null);
    }

    public static GameContent Read(string json, GameContent? basis)
    {
        if (json.Contains('\0'))
            throw new FormatException("The content has zero bytes, as UTF-16 without a byte order mark has: save the file as UTF-8.");

        var file = json.TrimStart('\uFEFF');
        try
        {
            using var document = JsonDocument.Parse(file, Lenient);
            return new ContentReader(basis, file).Read(document.RootElement);
        }
        catch (JsonException exception)
        {
            // The parser counts lines from 0.
            var line = (int)(exception.LineNumber ?? 0);
            var cause = json.Split('\n').ElementAtOrDefault(line)?.Contains('\uFFFD') == true
                ? "it has bytes that are not UTF-8. Save the file as UTF-8."
                : exception.Message.Split(" LineNumber:")[0];
            throw new FormatException($"Line {line + 1}: The content is not valid JSON: {cause}", exception);
        }
        catch (InvalidOperationException exception)
        {
            throw new FormatException($"The content has a text that cannot be read: {exception.Message}", exception);
        }
    }

    private GameContent Read(JsonElement root)
    {
        var all = new ContentEntry("The content", root, file, 0);
        var (grams, stacks) = basis is null || all.Has("carried") ? ReadCarried(all) : (basis.CarriedGramsMax, basis.CarriedStacksMax);

        Read(all, "items", "Item", _items, ReadItem, kind => kind.Id.Number);
        for (byte i = 0; i < Inventory.MaterialCount; i++)
        {
            if (!_items.Values.Any(kind => kind.Item.Number == i))
                throw new FormatException($"Item {i} is missing: every terrain material (0 to {Inventory.MaterialCount - 1}) must be defined.");
        }

        Read(all, "technologies", "Technology", _technologies, ReadTechnology, technology => technology.Number);
        Read(all, "recipes", "Recipe", _recipes, ReadRecipe, recipe => recipe.Number);
        Read(all, "structures", "Structure", _structures, ReadStructure, kind => kind.Item.Number);
        if (all.Has("pieces"))
            Read(all, "pieces", "Piece", _pieces, ReadPiece, kind => kind.Number);
        if (all.Has("plants"))
            Read(all, "plants", "Plant", _plants, ReadPlant, kind => kind.Number);
        all.End();
        return new GameContent(grams, stacks, [.. _items.Values], [.. _technologies.Values], [.. _recipes.Values], [.. _structures.Values])
        {
            Pieces = [.. _pieces.Values],
            Plants = [.. _plants.Values.OrderBy(kind => kind.Number)],
            NameFlaws = _flaws,
            Sources = [.. basis?.Sources ?? [], file],
        };
    }

    private void Read<T>(ContentEntry all, string section, string kind, Dictionary<string, T> known, Func<ContentEntry, T> read, Func<T, int> number)
    {
        var numbers = known.Values.Select(number).ToHashSet();
        ContentEntry[] entries = basis is null || all.Has(section) ? [.. all.Entries(section, kind)] : [];
        foreach (var entry in entries)
        {
            var one = read(entry);
            entry.End();
            if (!numbers.Add(number(one)))
                throw entry.Wrong($"has the number {number(one)}, which is already in use");
            if (!known.TryAdd(entry.Name, one))
                throw entry.Wrong("is defined twice");
        }

        var twins = known.Keys.ToLookup(name => name, StringComparer.OrdinalIgnoreCase);
        foreach (var entry in entries)
        {
            if (NameFlaw.CauseIn(entry.Name, twins[entry.Name]) is { } cause)
                _flaws.Add(new NameFlaw(kind.ToLowerInvariant(), number(known[entry.Name]), entry.Wrong(cause).Message));
        }
    }

    private (uint Grams, uint Stacks) ReadCarried(ContentEntry all)
    {
        var carried = new ContentEntry("carried", all.Take("carried"), file, 0);
        var limits = (carried.Number("kilograms", 1, 100_000) * 1000, carried.Number("stacks", 1, 10_000));
        carried.End();
        return limits;
    }

    private ItemKind ReadItem(ContentEntry entry)
    {
        var id = new ItemId((ushort)entry.Number("number", 0, ushort.MaxValue));
        if (!id.IsInBag &&
            (basis is null ? id.Number >= Inventory.ItemCount : id.Number is < Inventory.MaterialCount or >= Item.MaterialsMax))
        {
            var low = basis is null ? $"0 to {Inventory.ItemCount - 1}"
                : $"{Inventory.MaterialCount} to {Item.MaterialsMax - 1} for a material";
            throw entry.Wrong($"has {id} as 'number': expected {low}, or {ItemId.BagMin} to {ushort.MaxValue}", "number");
        }

        var stack = entry.Number("stack", 1, StackMax);
        var (grams, materials) = id.IsMaterial || (id.IsInBag && entry.Has("grams") && !entry.Has("of"))
            ? (entry.Number("grams", 1, GramsMax / id.UnitsPerSize), default)
            : ReadComposition(entry);
        if (id.IsMaterial)
            materials[id.Number] = 1;
        var kind = new ItemKind(Goods.Of(id, 0).Item, entry.Name, grams, stack, materials) { BagItem = id.IsInBag ? id : (ItemId?)null };
        return !id.IsMaterial ? kind : kind with
        {
            Hardness = entry.Has("hardness") ? (int)entry.Number("hardness", 1, byte.MaxValue) : Standard().Hardness,
            Colour = entry.Has("colour") ? entry.Colour("colour") : Standard().Colour,
        };

        ItemKind Standard() => GameContent.Standard.FindItem(id) ?? GameContent.Standard.FindItem(Material.Stone)!;
    }

    // The weight follows from the materials.
    private (uint Grams, Inventory Materials) ReadComposition(ContentEntry entry)
    {
        var (grams, materials) = (0u, new Inventory());
        foreach (var (kind, units) in ReadAmounts(entry, "of"))
        {
            if (!kind.Id.IsMaterial)
                throw entry.Wrong("lists a crafted item in 'of': only terrain materials are allowed");

            materials[kind.Item.Number] = units;
            grams += units * kind.Grams;
        }

        return grams <= GramsMax ? (grams, materials) : throw entry.Wrong($"weighs {grams} g: the maximum is {GramsMax} g");
    }

    /// <summary>A technology can only need those before it, so none can need each other.</summary>
    private Technology ReadTechnology(ContentEntry entry)
    {
        var needs = 0UL;
        foreach (var name in entry.Names("needs"))
            needs |= 1UL << Find(_technologies, entry, "previously defined technology", name).Number;
        var number = (int)entry.Number("number", 0, Progress.TechnologiesMax - 1);
        return entry.Flag("taught")
            ? new Technology(number, entry.Name, Experience: 0, needs) { IsTaught = true }
            : new Technology(number, entry.Name, entry.Number("experience", 0, ExperienceMax), needs);
    }

    private Recipe ReadRecipe(ContentEntry entry)
    {
        var (inputs, outputs) = (ReadAmounts(entry, "takes"), ReadAmounts(entry, "gives"));
        var (takes, gives) = (StockOf(inputs), StockOf(outputs));
        var technology = entry.OptionalName("technology") is { } name ? Find(_technologies, entry, "technology", name) : null;
        var number = (int)entry.Number("number", 0, ushort.MaxValue);
        return new Recipe(number, entry.Name, takes.Inventory, gives.Inventory, technology, entry.Number("experience", 0, ExperienceMax))
        {
            TakesBag = takes.Bag,
            GivesBag = gives.Bag,
        };
    }

    private StructureKind ReadStructure(ContentEntry entry)
    {
        var shape = BodyShape.Box(HalfMetres("width"), HalfMetres("height"), HalfMetres("depth"));
        var machine = entry.OptionalEntry("machine") is { } work ? ReadMachine(work) : null;
        var walls = entry.OptionalNumber("walls", CentimetresMin, WallCentimetresMax) / 100f;
        if (walls > 0 && (2 * shape.HalfX < SolidPart.DoorWidthMetres + 2 * walls || 2 * shape.HalfY < SolidPart.DoorHeightMetres + walls))
            throw entry.Wrong("is too small for a doorway: increase 'width' or 'height', or reduce 'walls'");

        var cost = StockOf(ReadAmounts(entry, "takes"));
        return new StructureKind(
            new Item((byte)entry.Number("number", Inventory.ItemCount, byte.MaxValue)), entry.Name, cost.Inventory, shape,
            entry.Number("stacks", 0, machine is null ? StructureStacksMax : 0), machine,
            machine is null ? entry.OptionalNumber("reach", 1, StructureReachMetresMax) : 0, walls,
            entry.OptionalNumber("strength", 1, StructureStrengthMax))
        {
            TakesBag = cost.Bag,
        };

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
        var fuel = work == MachineWork.Burn ? Find(_items, entry, "item", entry.Word("fuel")) : null;
        var kind = new MachineKind(
            work,
            work == MachineWork.Charge ? 0 : entry.Number("ticks", 1, MachineTicksMax),
            work is MachineWork.Carry or MachineWork.Charge ? 0 : entry.Number("power", 1, MachineWattsMax),
            entry.Number("holds", 1, work == MachineWork.Charge ? uint.MaxValue : MachineHoldsMax),
            fuel?.Item,
            work == MachineWork.Make ? [.. entry.Names("recipes").Select(name => Find(_recipes, entry, "recipe", name))] : [])
        {
            BagFuel = fuel?.BagItem,
        };
        entry.End();
        if (work == MachineWork.Make && kind.Recipes.Count == 0)
            throw entry.Wrong("must list at least one recipe in 'recipes'");

        // A conveyor would carry away what the machine is about to use.
        foreach (var recipe in kind.Recipes)
        {
            foreach (var (item, _) in recipe.Inputs)
            {
                if (recipe.Outputs[item] > 0)
                    throw entry.Wrong($"cannot run recipe '{recipe.Name}': an item is both its input and its output");
            }
        }

        return kind;
    }

    private (ItemKind Kind, uint Units)[] ReadAmounts(ContentEntry entry, string field) => entry.Amounts(field, UnitsMax) is { Count: <= Bag.TypesMax } amounts
        ? [.. amounts.Select(amount => (Find(_items, entry, "item", amount.Name), amount.Units))]
        : throw entry.Wrong($"lists more than {Bag.TypesMax} items in '{field}'");

    private static Stock StockOf((ItemKind Kind, uint Units)[] amounts)
    {
        var items = new Stock();
        foreach (var (kind, units) in amounts)
            items[kind.Id] = units;
        return items;
    }

    private static T Find<T>(Dictionary<string, T> all, ContentEntry entry, string what, string name) =>
        all.TryGetValue(name, out var found) ? found : throw entry.Wrong($"refers to '{name}', but there is no {what} with that name");
}
