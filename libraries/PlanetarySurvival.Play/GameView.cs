using PlanetarySurvival.Client;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Play;

/// <summary>One build of the game as the page knows it: actions and components by name, with their fields as text.</summary>
internal sealed class GameView(GameDefinition definition)
{
    private readonly GameSchema _schema = new(definition.Schema);

    public GameDefinition Definition => definition;

    public GameStream? Voice { get; } = Voices.StreamOf(definition);

    /// <summary>The message that describes the game.</summary>
    public object Describe() => new
    {
        Type = "game",
        definition.Name,
        Voice,
        Actions = _schema.Actions.Select(action => new
        {
            action.Name,
            Fields = action.Fields.Select(field => new { field.Name, field.Type, Members = field.Members.Select(member => member.Name) }),
        }),
    };

    /// <summary>The components that the client is sent of an entity; null if there are none.</summary>
    public Dictionary<string, Dictionary<string, string>>? ComponentsOf(GameClient client, EntityId entity)
    {
        Dictionary<string, Dictionary<string, string>>? components = null;
        foreach (var layout in client.ComponentsOf(entity, out var block))
            (components ??= [])[layout.Name] = _schema.Components[layout.Number].Describe(ComponentBlock.Find(block, layout.Number));
        return components;
    }

    /// <exception cref="ArgumentException">The action is unknown, or a value is invalid. The message is for the player.</exception>
    public uint Perform(GameClient client, GameRequest request)
    {
        var action = _schema.Actions.FirstOrDefault(action => action.Name == request.Name)
            ?? throw new ArgumentException($"{definition.Name} has no action {request.Name}.");
        if (!ulong.TryParse(request.Target ?? "0", out var target))
            throw new ArgumentException("The target must be the id of a player or an entity.");

        var layout = definition.ActionOf((byte)action.Number)!.Event!;
        return client.Perform(layout, action.Encode(request.Fields ?? []), new EntityId(target, request.IsPlayer));
    }
}
