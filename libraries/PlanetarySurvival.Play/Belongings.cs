using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;

namespace PlanetarySurvival.Play;

/// <summary>
/// What a player carries and knows, and so can craft, learn, build and give. The server's rules decide; this only words their refusals.
/// A problem is null if there is none.
/// </summary>
internal sealed record Belongings(GameContent Content, Stock Items, Progress Progress)
{
    private uint Experience => CraftRules.ExperienceLeft(Content, Progress);

    /// <summary>The message from which the page draws the belt and the crafting panel.</summary>
    public object Describe() => new
    {
        Type = "belongings",
        Experience,
        Items = Entries(Items).Select(entry => new
        {
            entry.Item.Number,
            Name = NameOf(entry.Item),
            entry.Units,
            entry.Item.IsMaterial,
            TradeSizeMax = TradeRules.SizeMax(Items, entry.Item),
        }),
        Technologies = Content.Technologies.Select(technology => new
        {
            technology.Number,
            technology.Name,
            Note = NoteOf(technology),
            Problem = ProblemOf(technology),
        }),
        Recipes = Content.Recipes.Select(recipe => new
        {
            recipe.Number,
            recipe.Name,
            Note = List(recipe.Inputs),
            Problem = ProblemOf(recipe),
            Unlearned = Unlearned(recipe),
        }),
        Structures = Content.Structures.Select(kind => Buildable(kind.Item.Number, kind.Name, kind.Cost)),
        Pieces = Content.Pieces.Select(kind => Buildable(kind.Number, kind.Name, kind.Cost)),
    };

    public string? ProblemOf(Recipe recipe) => Try(PlayerActionKind.Craft, recipe.Number) switch
    {
        ActionRefusal.None => null,
        ActionRefusal.Unlearned => Unlearned(recipe),
        ActionRefusal.NotCarried => Lack(recipe.Inputs),
        var refusal => Refusals.Explain(PlayerActionKind.Craft, refusal),
    };

    public string? ProblemOf(Technology technology) => Try(PlayerActionKind.Learn, technology.Number) switch
    {
        ActionRefusal.None => null,
        ActionRefusal.Unlearned when technology.IsTaught => "only the game can teach it",
        ActionRefusal.Unlearned => $"needs {string.Join(" and ", NeedsOf(technology).Select(needed => needed.Name))}",
        ActionRefusal.Inexperienced => $"needs {technology.Experience} experience, you have {Experience} (dig or craft)",
        var refusal => Refusals.Explain(PlayerActionKind.Learn, refusal),
    };

    /// <summary>What is missing of a cost, and where to get it.</summary>
    public string? Lack(Stock cost) => Items.Covers(cost) ? null : "needs " + string.Join(
        "; ",
        from entry in Entries(cost)
        where Items[entry.Item] < entry.Units
        select $"{entry.Units} {NameOf(entry.Item)}, you have {Items[entry.Item]}{SourceOf(entry.Item)}");

    public string? Lack(Goods goods) => Lack(new Stock { [goods.Id] = goods.Units });

    public string List(Stock items) => string.Join(", ", Entries(items).Select(entry => $"{entry.Units} {NameOf(entry.Item)}"));

    public string List(Goods goods) => goods.Size == 0 ? "nothing" : $"{goods.Units} {NameOf(goods.Id)}";

    public static IEnumerable<(ItemId Item, uint Units)> Entries(Stock items)
    {
        foreach (var entry in items)
            yield return entry;
    }

    private ActionRefusal Try(PlayerActionKind kind, int number)
    {
        var (items, progress) = (Items, Progress);
        return CraftRules.Apply(Content, new PlayerAction { Kind = kind, Size = 1, Target = (ulong)number }, ref items, ref progress);
    }

    private string? Unlearned(Recipe recipe) =>
        Try(PlayerActionKind.Craft, recipe.Number) == ActionRefusal.Unlearned ? $"needs {recipe.Technology!.Name}" : null;

    private object Buildable(int number, string name, Stock cost) =>
        new { Number = number, Name = name, Note = List(cost), Problem = Lack(cost) };

    private string NoteOf(Technology technology)
    {
        string[] unlocked =
        [
            .. Content.Recipes.Where(recipe => recipe.Technology == technology).Select(recipe => recipe.Name),
            .. Content.Technologies.Where(later => (later.Needs >> technology.Number & 1) != 0).Select(later => later.Name),
        ];
        var cost = technology.IsTaught ? "taught" : $"{technology.Experience} experience";
        return unlocked is [] ? cost : $"{cost}; unlocks {string.Join(", ", unlocked)}";
    }

    private IEnumerable<Technology> NeedsOf(Technology technology) =>
        Content.Technologies.Where(needed => (technology.Needs >> needed.Number & 1) != 0 && !Progress.Knows(needed.Number));

    private string SourceOf(ItemId item) =>
        Content.Plants.FirstOrDefault(plant => plant.Gives[item] > 0) is { } source ? $" (harvest {source.Name})"
        : Content.Recipes.Any(recipe => recipe.Outputs[item] > 0) ? " (craft it)"
        : item.IsMaterial ? " (dig for it)"
        : "";

    // A newer build of the game may have items that this one does not know.
    private string NameOf(ItemId item) => Content.FindItem(item)?.Name ?? $"item {item}";
}
