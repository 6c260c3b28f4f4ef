using System.Text;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Game;

/// <summary>A game after its declarations have been checked. Immutable and thread-safe.</summary>
public sealed class GameDefinition
{
    private const int NumberCount = byte.MaxValue + 1;

    private readonly Dictionary<ushort, EntityType> _types;
    private readonly Dictionary<string, EntityType> _typesByName;
    private readonly EntityType?[] _structures = new EntityType?[NumberCount];
    private readonly Seen[] _seen = new Seen[NumberCount];
    private readonly Handler?[] _actions = new Handler?[NumberCount];
    private readonly Handler?[] _undelivered = new Handler?[NumberCount];
    private readonly Handler[][] _messages;
    private readonly Handler[][] _playerEvents;
    private readonly HashSet<Layout> _layouts;
    private readonly Action<PlanetBuilder>? _declarePlanet;

    /// <summary>Calls <see cref="IGame.Define"/> and checks the result.</summary>
    /// <exception cref="InvalidOperationException">A declaration is wrong. The message names it.</exception>
    public GameDefinition(IGame game)
    {
        ArgumentNullException.ThrowIfNull(game);
        Name = game.Name;
        if (string.IsNullOrWhiteSpace(Name) || Encoding.UTF8.GetByteCount(Name) > GameHello.NameBytesMax)
            throw new InvalidOperationException($"The game's name must have 1 to {GameHello.NameBytesMax} bytes of UTF-8, but is '{Name}'.");

        var declared = new GameBuilder(game.GetType().Assembly);
        game.Define(declared);
        Content = declared.Items;
        _declarePlanet = declared.DeclarePlanet;
        Blueprints = declared.Blueprints;
        Streams = [.. declared.Streams.OrderBy(stream => (stream.Kind, stream.Number))];
        Players = declared.Players;
        Handlers = declared.Handlers;
        LootLifetime = declared.LootLifetime;
        LitterLifetime = declared.LitterLifetime;
        IsStrict = declared.Strictness ?? true;
        DeclaresStrict = declared.Strictness == true;
        Replacements = Replacement.InOrder(declared.Replacements);
        Retired = [.. declared.Retired];
        Subscriptions = [.. declared.Subscribed.SelectMany(one => one.Addresses.Select(offset => (one.Number, offset)))];
        Code = [game, .. declared.Code];
        _playerEvents = [.. Enum.GetValues<PlayerEvent>().Select(kind => Handlers.Where(one => one.PlayerEvent == kind).ToArray())];
        _types = declared.Types.ToDictionary(type => type.Number);
        _typesByName = declared.Types.ToDictionary(type => type.Name, StringComparer.Ordinal);
        foreach (var (name, type) in declared.Structures)
        {
            var kind = Content.Structures.FirstOrDefault(kind => kind.Name == name);
            _structures[kind?.Item.Number ?? throw new InvalidOperationException($"The content has no structure '{name}'.")] = type;
        }

        EntityType[] types = [Players, .. declared.Structures.Values, .. declared.Types];
        _layouts = [.. types.SelectMany(type => type.Components), .. Handlers.Select(handler => handler.Event).OfType<Layout>()];
        CheckNumbers();
        CheckChanges();
        HasHoldables = types.Any(type => type.IsHoldable);
        foreach (var type in types)
            Prepare(type);
        foreach (var handler in Handlers)
            Prepare(handler);

        var receivers = Handlers.Where(handler => handler is { Event: not null, Component: not null }).ToLookup(handler => (int)handler.Event!.Number);
        _messages = [.. Enumerable.Range(0, NumberCount).Select(number => receivers[number].ToArray())];
        HasBodySystems = types.Any(type => type != Players && type is { Motion: EntityMotion.None or EntityMotion.Rigid, Systems.Length: > 0 });
        HasHoldableTypes = types.Any(type => type.IsHoldable);
    }

    /// <summary>See <see cref="IGame.Name"/>.</summary>
    public string Name { get; }

    /// <summary>The game's items, recipes, technologies and structures.</summary>
    public GameContent Content { get; }

    internal IReadOnlyDictionary<uint, Blueprint> Blueprints { get; }

    /// <summary>In the order in which they get bandwidth.</summary>
    internal GameStream[] Streams { get; }

    internal EntityType Players { get; }

    internal IReadOnlyList<Handler> Handlers { get; }

    internal TimeSpan? LootLifetime { get; }

    internal TimeSpan? LitterLifetime { get; }

    /// <summary>Whether a structure or a rigid entity has a system.</summary>
    internal bool HasBodySystems { get; }

    internal bool HasHoldableTypes { get; }

    internal bool HasHoldables { get; }

    /// <summary>See <see cref="GameBuilder.Strict(bool)"/>.</summary>
    internal bool IsStrict { get; }

    /// <summary>Whether it asks for the strict checks. Before release 2.0, only such a game had them.</summary>
    internal bool DeclaresStrict { get; }

    /// <summary>In the order in which they run.</summary>
    internal Replacement[] Replacements { get; }

    /// <summary>The components that its types have.</summary>
    internal IEnumerable<byte> ComponentNumbers =>
        _layouts.Where(layout => layout.Role == Layout.Roles.Component).Select(layout => layout.Number);

    /// <summary>The numbers of the components that it has given up.</summary>
    internal byte[] Retired { get; }

    /// <summary>
    /// The players' components that have an address. A client that is made from a manifest knows no more of subscriptions.
    /// </summary>
    internal Layout[] PlayersAddresses => field ??= [.. Players.Components.Where(component => component.Addresses.Length > 0)];

    /// <summary>Where a player has the addresses that it subscribes to.</summary>
    internal (byte Component, int Offset)[] Subscriptions { get; }

    /// <summary>The game's object and its delegates, in which the simulator looks for state.</summary>
    internal IReadOnlyList<object> Code { get; }

    /// <summary>All that stored data and clients depend on beside the content. A later build may add entries, but not change one.</summary>
    internal IEnumerable<(string Kind, int Number, string Name)> Schema =>
    [
        .. SchemaOf(_types.Values, StoredLayouts),
        .. StoredLayouts.SelectMany(layout => layout.Members.Select(
            member => ($"{layout.Role} {layout.Number} field {member.Field} member", member.Value, member.Name))),
    ];

    /// <summary>What a client and its world must agree on: the content, and the part of the schema that clients use.</summary>
    internal IEnumerable<(string Kind, int Number, string Name)> ClientSchema =>
        [.. Content.Names, .. SchemaOf(ClientTypes, ClientLayouts)];

    /// <summary>The entity types that clients see.</summary>
    internal IEnumerable<EntityType> ClientTypes => _types.Values.Where(type => !type.IsNamed).OrderBy(type => type.Number);

    /// <summary>The actions, and the components that clients are sent.</summary>
    internal IEnumerable<Layout> ClientLayouts =>
        _layouts.Where(layout => layout.Role == Layout.Roles.Action || layout.Seen != Seen.Never).OrderBy(layout => layout.Number);

    private IEnumerable<Layout> StoredLayouts => _layouts.Union(Replacements.Select(replacement => replacement.Old));

    /// <summary>Returns the definition of a game class.</summary>
    /// <exception cref="InvalidOperationException">A declaration is wrong. The message names it.</exception>
    public static GameDefinition Of<TGame>()
        where TGame : IGame, new() => new(new TGame());

    /// <summary>Returns the game's planet, which is the standard one unless the game declares its own.</summary>
    /// <exception cref="InvalidOperationException">
    /// The declaration is wrong, unbounded or too costly. The message names the cause.
    /// </exception>
    public Planet CreatePlanet(ulong seed, int radiusMetres)
    {
        var declared = new PlanetBuilder(radiusMetres);
        try
        {
            _declarePlanet?.Invoke(declared);
        }
        catch (Exception mistake) when (mistake is ArgumentException or KeyNotFoundException)
        {
            throw new InvalidOperationException($"The planet's declaration is wrong. {mistake.Message}", mistake);
        }

        var planet = new Planet(seed, declared);
        if (Content.Plants.FirstOrDefault(kind => kind.Field is { } name && !planet.Fields.Contains(name)) is { } plant)
            throw new InvalidOperationException($"The plant '{plant.Name}' grows by the field '{plant.Field}', which the planet lacks.");

        return planet.Design.Materials.Where(material => Content.Find(material) is null).ToArray() is [var missing, ..]
            ? throw new InvalidOperationException($"The planet has material {(int)missing}, but the content has no item of that number.")
            : planet;
    }

    internal EntityType? TypeOf(ushort number) => _types.GetValueOrDefault(number);

    internal EntityType? TypeNamed(string name) => _typesByName.GetValueOrDefault(name);

    internal EntityType? StructureOf(ushort number) => number < NumberCount ? _structures[number] : null;

    internal GameStream? StreamOf(int number) => GameStream.Find(Streams, number);

    internal Handler? ActionOf(byte number) => _actions[number];

    internal ReadOnlySpan<Handler> ReceiversOf(byte message) => _messages[message];

    internal ReadOnlySpan<Handler> HandlersOf(PlayerEvent kind) => _playerEvents[(int)kind];

    internal Handler? UndeliveredOf(byte message) => _undelivered[message];

    /// <summary>The layout of a type that this game has declared.</summary>
    /// <exception cref="InvalidOperationException">It has not.</exception>
    internal Layout LayoutOf<T>(string role)
        where T : unmanaged => Layout.Of<T>(role) is var layout && _layouts.Contains(layout) ? layout : throw new InvalidOperationException(
            role == Layout.Roles.Component ? $"No entity type of {Name} has the component {layout.Name}." : $"{Name} has no handler for {layout.Name}.");

    /// <summary>Copies the components that are seen at least so widely, and returns them.</summary>
    internal Span<byte> Visible(scoped ReadOnlySpan<byte> block, Seen least, Span<byte> buffer)
    {
        var length = 0;
        while (ComponentBlock.TryNext(ref block, out var entry))
        {
            if (_seen[entry[0]] < least)
                continue;

            entry.CopyTo(buffer[length..]);
            length += entry.Length;
        }

        return buffer[..length];
    }

    private static IEnumerable<(string Kind, int Number, string Name)> SchemaOf(
        IEnumerable<EntityType> types, IEnumerable<Layout> layouts) =>
    [
        .. types.Select(type => ("entity type", (int)type.Number, $"{type.Name} ({type.KindName})")),
        .. layouts.Select(layout => (layout.Role, (int)layout.Number, layout.Name)),
        .. layouts.SelectMany(layout => layout.Fields.Select(
            (field, i) => ($"{layout.Role} {layout.Number} field", i + 1, $"{field.Name}: {field.Type}"))),
    ];

    private void CheckNumbers()
    {
        if (StoredLayouts.GroupBy(layout => (layout.Role, layout.Number))
            .FirstOrDefault(same => same.Count() > 1) is { Key: var (role, number) } same)
            throw new InvalidOperationException($"{string.Join(" and ", same.Select(layout => layout.Name))} are both {role} {number}.");
        if (StoredLayouts.GroupBy(layout => (layout.Role, layout.Name)).FirstOrDefault(twins => twins.Count() > 1) is { } twins)
            throw new InvalidOperationException($"Two {twins.Key.Role}s are both called {twins.Key.Name}.");
    }

    private void CheckChanges()
    {
        foreach (var (name, old, component, _) in Replacements)
        {
            if (_layouts.Contains(old) || !(_layouts.Contains(component) || Replacements.Any(next => next.Old == component)))
                throw new InvalidOperationException($"{name} needs a type With<{component.Name}>(), and none With<{old.Name}>().");
        }

        if (StoredLayouts.FirstOrDefault(layout => layout.Role == Layout.Roles.Component && Retired.Contains(layout.Number)) is { } used)
            throw new InvalidOperationException($"{used.Name} is component {used.Number}, but that number is retired.");
    }

    private void CheckItems(EntityType type)
    {
        if (type.ItemKinds == 0)
            return;
        if (type == Players || type.IsHoldable)
            throw new InvalidOperationException($"'{type.Name}' cannot have HoldsItems: players do anyway, and what they hold never does.");
        if (type.Motion == EntityMotion.None &&
            Content.Structures.First(kind => kind.Name == type.Name) is not { Machine: null, Stacks: > 0 })
            throw new InvalidOperationException($"'{type.Name}' cannot have HoldsItems: it needs stacks, and must not be a machine.");
    }

    private int BytesMaxOf(EntityType type) =>
        type == Players ? ComponentBlock.PlayerBytesMax - (HasHoldables ? ComponentBlock.HeaderSize + HeldEntity.PlayerBytes : 0)
        : type.Motion == EntityMotion.None ? ComponentBlock.EntityBytesMax
        : (type.IsHoldable ? HeldEntity.ComponentBytesMax : ComponentBlock.EntityBytesMax)
            - (type is { Lifetime: null, ItemKinds: 0 } ? 0 : Expiry.Size + type.ItemKinds * HeldItems.EntrySize);

    private void Prepare(EntityType type)
    {
        CheckItems(type);
        var size = type.Components.Sum(component => ComponentBlock.HeaderSize + component.Size);
        var limit = BytesMaxOf(type);
        if (size > limit)
            throw new InvalidOperationException($"The components of '{type.Name}' take {size} bytes, counting 2 more for each: the limit is {limit}.");
        if (type != Players && type.Components.FirstOrDefault(component => component.Seen == Seen.BySelf) is { } hidden)
            throw new InvalidOperationException($"'{type.Name}' has the component {hidden.Name}, but Seen.BySelf is only for players.");

        type.Systems = [.. Handlers.Where(handler => handler.Ticks > 0 && !type.IsNamed && type.Has(handler.Component!))];
        type.Replacements = [.. Replacements.Where(Applies)];
        foreach (var component in type.Components)
            _seen[component.Number] = component.Seen;

        bool Applies(Replacement one) => type.Has(one.New) || Replacements.Any(next => next.Old == one.New && Applies(next));
    }

    private void Prepare(Handler handler)
    {
        if (handler.Component is { } component && !_layouts.Contains(component))
            throw new InvalidOperationException($"{handler.Name} would never run: no entity type is declared With<{component.Name}>().");
        if (handler.Copied is { } copied && !_types.Values.Any(type => type.IsNamed && type.Has(copied)))
            throw new InvalidOperationException($"{handler.Name} would never run: no named type is declared With<{copied.Name}>().");
        if (handler is not { Component: null, Event: { } handled })
            return;

        ref var only = ref (handler.IsForUndelivered ? _undelivered : _actions)[handled.Number];
        only = only is null ? handler : throw new InvalidOperationException($"{only.Name} and {handler.Name} handle the same {handled.Role}.");
    }
}
