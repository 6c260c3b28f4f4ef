using System.Text.Json;
using System.Text.Json.Serialization;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Native.Manifests;

/// <summary>All that a client needs of a game, as data. It has no rules, messages or components that stay on the servers.</summary>
/// <param name="Format">Raised only if an older library could misread it.</param>
/// <param name="Game">The game's name.</param>
/// <param name="Components">Those that clients are sent.</param>
/// <param name="Actions">All of the game's.</param>
/// <param name="Players">The numbers of the players' components.</param>
/// <param name="Structures">Those of the components of structure types, by name.</param>
/// <param name="EntityTypes">Those that have a place.</param>
/// <param name="Content">The complete content file, then each extension.</param>
/// <param name="Streams">Null if the game has none.</param>
internal sealed record GameManifest(
    int Format, string Game, ManifestStruct[] Components, ManifestStruct[] Actions, int[] Players, Dictionary<string, int[]> Structures,
    ManifestType[] EntityTypes, JsonElement[] Content, ManifestStream[]? Streams = null) : IGame
{
    private const int CurrentFormat = 1;

    private static readonly JsonDocumentOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    string IGame.Name => Game;

    public static GameManifest Of(GameDefinition game) => new(
        CurrentFormat, game.Name, StructsOf(game, Layout.Roles.Component), StructsOf(game, Layout.Roles.Action), Sent(game.Players),
        game.Content.Structures.Select(kind => game.StructureOf(kind.Item.Number)).OfType<EntityType>()
            .ToDictionary(type => type.Name, Sent),
        [
            .. game.ClientTypes.Select(type => new ManifestType(
                type.Number, type.Name, type.Motion, type.Shape.Kind, type.Shape.HalfX, type.Shape.HalfY, type.Shape.HalfZ, Sent(type))),
        ],
        [.. game.Content.Sources.Select(source => JsonElement.Parse(source, Lenient))],
        game.Streams is [] ? null : Array.ConvertAll(game.Streams, stream => new ManifestStream(
            stream.Number, stream.BytesPerSecond, stream.Metres, stream.Nearest, stream.Kind, stream.FramesPerSecond)));

    /// <exception cref="ArgumentException">The text is no manifest. The message says why.</exception>
    public static GameDefinition Read(string json)
    {
        try
        {
            var root = JsonElement.Parse(json.TrimStart('\uFEFF'), Lenient);
            if (root.ValueKind != JsonValueKind.Object || !root.TryGetProperty("format", out var format))
                throw new FormatException("It has no 'format'.");
            if (format.GetInt32() != CurrentFormat)
                throw new FormatException($"It has format {format}, but this library reads {CurrentFormat}.");

            return new GameDefinition(root.Deserialize(ManifestJson.Default.GameManifest)!);
        }
        catch (Exception problem) when (problem is JsonException or FormatException or InvalidOperationException)
        {
            throw new ArgumentException($"manifest must be the text of the file that 'ops game export' writes. {problem.Message}", problem);
        }
    }

    public string ToJson() => JsonSerializer.Serialize(this, ManifestJson.Default.GameManifest) + "\n";

    void IGame.Define(GameBuilder game)
    {
        if (Content is not [var complete, .. var extensions])
            throw new FormatException("It has no content.");

        game.Content(extensions.Aggregate(GameContent.Parse(complete.GetRawText()), (content, more) => content.Extend(more.GetRawText())));
        var components = Components.Select(component => component.ToLayout(Layout.Roles.Component)).ToLookup(layout => (int)layout.Number);
        Give(game.Players, Players);
        foreach (var (name, numbers) in Structures)
            Give(game.Structure(name), numbers);
        foreach (var type in EntityTypes)
        {
            var shape = new BodyShape(type.Shape, type.HalfX, type.HalfY, type.HalfZ);
            Give(game.Add(new EntityType(type.Number, type.Name, type.Motion, shape)), type.Components);
        }

        // The other components are those of named entities, which a client reads without knowing their types.
        var placed = Players.Concat(Structures.Values.Concat(EntityTypes.Select(type => type.Components)).SelectMany(numbers => numbers));
        var unused = Enumerable.Range(1, ushort.MaxValue).Except(EntityTypes.Select(type => (int)type.Number));
        foreach (var (component, type) in components.Select(same => same.Key).Except(placed).Zip(unused))
            Give(game.Named((ushort)type, $"#{type}"), [component]);

        foreach (var stream in Streams ?? [])
            game.Stream(stream.Number, stream.BytesPerSecond, stream.Metres, stream.Nearest, stream.Kind, stream.FramesPerSecond);

        // A client runs no handlers.
        foreach (var action in Actions)
            game.Add(new Handler(action.Name, static _ => { }) { Event = action.ToLayout(Layout.Roles.Action) });

        void Give(EntityType type, int[] numbers)
        {
            foreach (var number in numbers)
                type.With(components[number].FirstOrDefault() ?? throw new FormatException($"It has no component {number}."));
        }
    }

    private static int[] Sent(EntityType type) => [.. type.Components.Where(one => one.Seen != Seen.Never).Select(one => (int)one.Number)];

    private static ManifestStruct[] StructsOf(GameDefinition game, string role) =>
    [
        .. from layout in game.ClientLayouts
           where layout.Role == role
           let members = layout.Members.ToLookup(member => member.Field - 1, member => (member.Name, member.Value))
           let fields = layout.Fields.Select(
               (field, i) => new ManifestField(field.Name, field.Type, members[i].Any() ? members[i].ToDictionary() : null))
           select new ManifestStruct(layout.Number, layout.Name, [.. fields], layout.Seen),
    ];
}

/// <summary>A component or an action. Its fields are encoded in this order, little-endian and without padding.</summary>
internal sealed record ManifestStruct(
    byte Number, string Name, ManifestField[] Fields,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] Seen Seen = Seen.Never)
{
    public Layout ToLayout(string role) => new(role, Number, Name, Seen, Fields.Select(field => (field.Name, field.Type)));
}

/// <param name="Name">Its path in the struct.</param>
/// <param name="Type">The name of a <see cref="TypeCode"/>, or "Text".</param>
/// <param name="Members">The low 32 bits of the values of an enum; null for other types.</param>
internal sealed record ManifestField(string Name, string Type, Dictionary<string, int>? Members = null);

internal sealed record ManifestType(
    ushort Number, string Name, EntityMotion Motion, BodyShapeKind Shape, float HalfX, float HalfY, float HalfZ, int[] Components);

internal sealed record ManifestStream(int Number, int BytesPerSecond, float Metres, int Nearest, StreamKind Kind, int FramesPerSecond);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true, WriteIndented = true, NewLine = "\n",
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true, ReadCommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true)]
[JsonSerializable(typeof(GameManifest))]
internal sealed partial class ManifestJson : JsonSerializerContext;
