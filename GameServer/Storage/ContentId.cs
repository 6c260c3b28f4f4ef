using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>How stored rows refer to a piece of content: the key of <c>world_content</c>.</summary>
internal readonly record struct ContentId(string Kind, int Number)
{
    public static ContentId Item(int number) => new("item", number);

    public static ContentId Structure(int number) => new("structure", number);

    public static ContentId Recipe(int number) => new("recipe", number);

    public static ContentId Technology(int number) => new("technology", number);

    public static ContentId Plant(int number) => new("plant", number);

    public static ContentId EntityType(int number) => new("entity type", number);

    public static ContentId Message(int number) => new("message", number);

    /// <summary>Whether a content file defines it, and not the game's code.</summary>
    public bool IsInFile => Kind is "item" or "structure" or "recipe" or "technology";

    /// <summary>Whether it is a member of an enum in one of the game's fields.</summary>
    public bool IsMember => Kind.EndsWith(" member", StringComparison.Ordinal);

    /// <summary>A game's content, entity types, components, actions and messages, and their fields.</summary>
    public static Dictionary<ContentId, string> NamesIn(GameDefinition game) =>
        NamesIn(game.Content).Concat(game.Schema.Select(entry => KeyValuePair.Create(new ContentId(entry.Kind, entry.Number), entry.Name))).ToDictionary();

    /// <summary>Every piece of the content, with its name.</summary>
    public static Dictionary<ContentId, string> NamesIn(GameContent content) =>
        content.Names.ToDictionary(entry => new ContentId(entry.Kind, entry.Number), entry => entry.Name);

    public override string ToString() => $"{Kind} {Number}";
}
