using System.Reflection;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Game;

/// <summary>Collects what <see cref="IGame.Define"/> declares. A mistake throws, with the name of what is wrong, so the server does not start.</summary>
/// <remarks>
/// Every handler is a transaction on one entity: see <see cref="GameContext"/>. It must keep all state in components, and may run again after a crash, so it
/// uses no static fields, files, network, clocks or <see cref="System.Random"/>.
/// </remarks>
public sealed partial class GameBuilder
{
    private readonly Assembly _assembly;

    internal GameBuilder(Assembly assembly) => _assembly = assembly;

    /// <summary>The type of all players.</summary>
    public EntityType Players { get; } = new(0, "players");

    internal GameContent Items { get; private set; } = GameContent.Standard;

    internal Dictionary<string, EntityType> Structures { get; } = new(StringComparer.Ordinal);

    internal List<EntityType> Types { get; } = [];

    internal List<Handler> Handlers { get; } = [];

    /// <summary>The game's own delegates.</summary>
    internal List<Delegate> Code { get; } = [];

    internal TimeSpan? LootLifetime { get; private set; }

    internal TimeSpan? LitterLifetime { get; private set; }

    /// <summary>Adds the items, recipes, technologies and structures of a file to the content; see <see cref="GameContent.Extend"/>.</summary>
    /// <param name="file">The name of a file that is an <c>EmbeddedResource</c> of the game's assembly.</param>
    public GameBuilder Content(string file)
    {
        using var text = new StreamReader(Resource(file));
        try
        {
            return Content(Items.Extend(text.ReadToEnd()));
        }
        catch (FormatException problem)
        {
            throw new InvalidOperationException($"{file} is invalid. {problem.Message}", problem);
        }
    }

    /// <summary>Replaces the whole content, which is <see cref="GameContent.Standard"/> by default.</summary>
    public GameBuilder Content(GameContent content)
    {
        ArgumentNullException.ThrowIfNull(content);
        Items = content;
        return this;
    }

    /// <summary>
    /// Gives a lifetime to the item drops that handlers put down from now on, with <c>Give</c> or <see cref="GameContext.DropInventory"/>.
    /// Without one they stay until somebody takes them.
    /// </summary>
    /// <param name="lifetime">One second to ten years.</param>
    public GameBuilder LootExpiresAfter(TimeSpan lifetime)
    {
        LootLifetime = Expiry.Checked(lifetime, "loot");
        return this;
    }

    /// <summary>Gives a lifetime to what players drop from now on, and to the remains of the structures that they destroy.</summary>
    /// <param name="lifetime">One second to ten years.</param>
    public GameBuilder LitterExpiresAfter(TimeSpan lifetime)
    {
        LitterLifetime = Expiry.Checked(lifetime, "litter");
        return this;
    }

    /// <summary>Returns a structure type of the content, to give it components. Players build such entities, and collide with them.</summary>
    public EntityType Structure(string name) =>
        Structures.TryGetValue(name, out var type) ? type : Structures[name] = new EntityType(0, name);

    /// <summary>Declares a type of entity that never moves and collides with nothing, such as a nest or a beacon.</summary>
    /// <param name="number">1 to 65535, unique among the game's entity types. It is stored.</param>
    /// <param name="name">What <see cref="GameContext.Spawn(string, Contracts.Space.WorldPosition)"/> and clients call it.</param>
    /// <param name="shape">The shape that clients are sent.</param>
    public EntityType Static(ushort number, string name, BodyShape shape) => Add(new EntityType(number, name, EntityMotion.Static, shape));

    /// <summary>Declares a type of rigid body, which falls, rolls and is pushed by players like an item drop, but cannot be picked up.</summary>
    /// <param name="number">1 to 65535, unique among the game's entity types. It is stored.</param>
    /// <param name="name">What <see cref="GameContext.Spawn(string, Contracts.Space.WorldPosition)"/> and clients call it.</param>
    /// <param name="shape">Its collision shape.</param>
    /// <param name="kilograms">Its mass, 0.1 to 10,000.</param>
    public EntityType Rigid(ushort number, string name, BodyShape shape, float kilograms) => kilograms is >= 0.1f and <= 10_000
        ? Add(new EntityType(number, name, EntityMotion.Rigid, shape, kilograms))
        : throw new InvalidOperationException($"The entity type '{name}' weighs {kilograms} kg: expected 0.1 to 10,000.");

    /// <summary>Declares a type of entity that walks, jumps and swims like a player, and is as large as one.</summary>
    /// <param name="number">1 to 65535, unique among the game's entity types. It is stored.</param>
    /// <param name="name">What <see cref="GameContext.Spawn(string, Contracts.Space.WorldPosition)"/> and clients call it.</param>
    public EntityType Walker(ushort number, string name) => Add(new EntityType(number, name, EntityMotion.Walking, BodyShape.Box(0.4f, 0.9f, 0.4f)));

    /// <summary>
    /// Declares a type of entity that has a name instead of a place, such as a clan. The first message to <see cref="GameContext.Named"/>
    /// creates it, and it is removed when its components are all zeros and it holds nothing. It runs no systems, and only subscribers read
    /// it.
    /// </summary>
    /// <param name="number">1 to 65535, unique among the game's entity types. It is stored.</param>
    /// <param name="name">What <see cref="GameContext.Named"/> calls the type.</param>
    public EntityType Named(ushort number, string name) =>
        Add(new EntityType(number, name, EntityMotion.Static, BodyShape.Sphere(1)) { IsNamed = true });

    /// <summary>
    /// Declares a system, which runs periodically for each player and each awake entity that has the component. An entity is awake while a player is near. A
    /// period can be longer or shorter once when the entity changes its region, so compare <see cref="GameContext.Now"/> where that matters.
    /// </summary>
    /// <param name="ticks">The period in ticks, of which a second has 90.</param>
    /// <param name="handler">The rule.</param>
    public GameBuilder Every<TComponent>(int ticks, SystemHandler<TComponent> handler)
        where TComponent : unmanaged
    {
        var component = Layout.Of<TComponent>(Layout.Roles.Component);
        return Add(new Handler(Name($"Every<{component.Name}>", handler), c => handler(c, ref c.Get<TComponent>()))
        {
            Component = component,
            Ticks = ticks > 0 ? (uint)ticks : throw new InvalidOperationException($"Every<{component.Name}> has {ticks} ticks: expected 1 or more."),
        });
    }

    /// <summary>
    /// Declares what a player's action does. The handler runs exactly once, on that player. If the action has a <see cref="GameContext.Target"/>, the server
    /// has checked that the player's hand reaches it.
    /// </summary>
    public GameBuilder OnAction<TAction>(Action<GameContext, TAction> handler)
        where TAction : unmanaged => Add(HandlerOf(handler));

    /// <summary>
    /// Like <see cref="OnAction"/>, with lag compensation: the handler also runs if the hand reaches the target only where the player saw
    /// it. <see cref="GameContext.Target"/> has its present place, and <see cref="GameContext.FindAsSeen"/> the other.
    /// </summary>
    public GameBuilder OnActionAsSeen<TAction>(Action<GameContext, TAction> handler)
        where TAction : unmanaged => Add(HandlerOf(handler) with { IsAsSeen = true });

    /// <summary>Declares what a message does to a recipient that has the component. All handlers that match one recipient form one transaction.</summary>
    public GameBuilder OnMessage<TMessage, TComponent>(Handler<TMessage, TComponent> handler)
        where TMessage : unmanaged
        where TComponent : unmanaged
    {
        var (message, component) = (Layout.Of<TMessage>(Layout.Roles.Message), Layout.Of<TComponent>(Layout.Roles.Component));
        var name = Name($"OnMessage<{message.Name}, {component.Name}>", handler);
        return Add(new Handler(name, c => handler(c, message.Decode<TMessage>(c.Payload), ref c.Get<TComponent>())) { Event = message, Component = component });
    }

    /// <summary>
    /// Declares what happens instead if no recipient has taken a message in time; by default nothing does. The handler runs where the
    /// message was sent, and has no components. The items that it gives are put down there, or go to a sender that is a named entity. What
    /// it sends to <see cref="GameContext.Sender"/> is posted, so it arrives wherever that is by now.
    /// </summary>
    public GameBuilder OnUndelivered<TMessage>(Action<GameContext, TMessage> handler)
        where TMessage : unmanaged
    {
        var message = Layout.Of<TMessage>(Layout.Roles.Message);
        var name = Name($"OnUndelivered<{message.Name}>", handler);
        return Add(new Handler(name, c => handler(c, message.Decode<TMessage>(c.Payload))) { Event = message, IsForUndelivered = true });
    }

    private Stream Resource(string file)
    {
        var names = _assembly.GetManifestResourceNames().Where(name => name == file || name.EndsWith($".{file}", StringComparison.Ordinal))
            .ToArray();
        return names is [var name] ? _assembly.GetManifestResourceStream(name)! : throw new InvalidOperationException(
            $"{_assembly.GetName().Name} has {names.Length} resources named {file}. " +
            $"Its project needs one <EmbeddedResource Include=\"{file}\" />.");
    }

    // The compiler gives a lambda a name that begins with '<'.
    private string Name(string declaration, Delegate handler)
    {
        ArgumentNullException.ThrowIfNull(handler);
        Code.Add(handler);
        var name = handler.Method.Name.StartsWith('<') ? declaration : $"{declaration} {handler.Method.Name}";
        var earlier = Handlers.Count(other => other.Name.Split(" #")[0] == name);
        return earlier == 0 ? name : $"{name} #{earlier + 1}";
    }

    internal GameBuilder Add(Handler handler)
    {
        Handlers.Add(handler with { Index = Handlers.Count });
        return this;
    }

    internal EntityType Add(EntityType type)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(type.Name, "name");
        if (type.Number == 0)
            throw new InvalidOperationException($"The entity type '{type.Name}' has the number 0: expected 1 to 65535.");
        if (!type.Shape.IsValid)
            throw new InvalidOperationException($"The entity type '{type.Name}' needs half extents of 0.05 to 2 m, or a radius of up to 1 m.");
        if (Types.Find(other => other.Number == type.Number || other.Name == type.Name) is { } other)
            throw new InvalidOperationException($"The entity types {other.Number} '{other.Name}' and {type.Number} '{type.Name}' share a number or name.");

        Types.Add(type);
        return type;
    }

    private Handler HandlerOf<TAction>(Action<GameContext, TAction> handler)
        where TAction : unmanaged
    {
        var action = Layout.Of<TAction>(Layout.Roles.Action);
        var name = Name($"OnAction<{action.Name}>", handler);
        return new Handler(name, c => handler(c, action.Decode<TAction>(c.Payload))) { Event = action };
    }
}
