using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>How stored rows refer to an entry of the content: the key of <c>world_content</c>.</summary>
internal readonly record struct ContentId(string Kind, int Number)
{
    public static ContentId Item(int number) => new("item", number);

    public static ContentId Structure(int number) => new("structure", number);

    public static ContentId Recipe(int number) => new("recipe", number);

    public static ContentId Technology(int number) => new("technology", number);

    public static ContentId Piece(int number) => new("piece", number);

    public static ContentId Plant(int number) => new("plant", number);

    public static ContentId EntityType(int number) => new("entity type", number);

    public static ContentId Message(int number) => new("message", number);

    /// <summary>Whether a content file defines it, and not the game's code.</summary>
    public bool IsInFile => Kind is "item" or "structure" or "recipe" or "technology" || IsOfScenery;

    /// <summary>Whether it is or describes a kind of piece or plant. No player, entity or mail refers to those.</summary>
    public bool IsOfScenery => Kind is "piece" or "plant" || TraitOf is not null;

    /// <summary>The piece whose slot or the plant whose habitat it records in place of a name; null for any other entry.</summary>
    public ContentId? TraitOf => Kind switch { "piece slot" => Piece(Number), "plant habitat" => Plant(Number), _ => null };

    /// <summary>Whether it is a member of an enum in one of the game's fields.</summary>
    public bool IsMember => Kind.EndsWith(" member", StringComparison.Ordinal);

    /// <summary>A game's content, entity types, components, actions and messages, and their fields.</summary>
    public static Dictionary<ContentId, string> NamesIn(GameDefinition game) =>
        NamesIn(game.Content).Concat(game.Schema.Select(entry => KeyValuePair.Create(new ContentId(entry.Kind, entry.Number), entry.Name))).ToDictionary();

    /// <summary>Every entry of the content, with its name.</summary>
    public static Dictionary<ContentId, string> NamesIn(GameContent content) =>
        content.Names.ToDictionary(entry => new ContentId(entry.Kind, entry.Number), entry => entry.Name);

    public override string ToString() => $"{Kind} {Number}";
}
