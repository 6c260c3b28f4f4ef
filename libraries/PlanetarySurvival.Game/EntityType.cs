using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Game;

/// <summary>The players, a structure type or a type of the game's own entities, and the components that each of them has.</summary>
public sealed class EntityType
{
    private readonly Layout?[] _components = new Layout?[byte.MaxValue + 1];

    internal EntityType(ushort number, string name, EntityMotion motion = default, BodyShape shape = default, float kilograms = 0)
    {
        Number = number;
        Name = name;
        Motion = motion;
        Shape = shape;
        Kilograms = kilograms;
    }

    internal ushort Number { get; }

    internal string Name { get; }

    internal EntityMotion Motion { get; }

    internal BodyShape Shape { get; }

    internal float Kilograms { get; }

    internal TimeSpan? Lifetime { get; private set; }

    /// <summary>A named entity is stored as a static one.</summary>
    internal bool IsNamed { get; init; }

    /// <summary>How many kinds of items it holds; 0 if it puts them down.</summary>
    internal int ItemKinds { get; private set; }

    internal bool IsHoldable { get; private set; }

    internal string KindName => IsNamed ? "named" : Motion.ToString().ToLowerInvariant();

    internal IEnumerable<Layout> Components => _components.OfType<Layout>();

    /// <summary>The systems of its components, in the order of their declaration.</summary>
    internal Handler[] Systems { get; set; } = [];

    /// <summary>Those that lead to one of its components, in the order in which they run.</summary>
    internal Replacement[] Replacements { get; set; } = [];

    /// <summary>Gives every entity of this type a component, also those that exist already.</summary>
    public EntityType With<TComponent>()
        where TComponent : unmanaged => With(Layout.Of<TComponent>(Layout.Roles.Component));

    /// <summary>
    /// Removes each entity of this type when so much time has passed since it was spawned, or since its last
    /// <see cref="GameContext.RenewLifetime"/>, even while it sleeps. Entities that exist already are not affected.
    /// </summary>
    /// <param name="lifetime">One second to ten years. It takes 6 of the 256 bytes for components.</param>
    public EntityType ExpiresAfter(TimeSpan lifetime)
    {
        if (Motion == EntityMotion.None || IsNamed)
            throw new InvalidOperationException($"'{Name}' cannot expire: only static, rigid and walking entities can.");

        Lifetime = Expiry.Checked(lifetime, $"'{Name}'");
        return this;
    }

    /// <summary>
    /// Lets each entity of this type keep the items that it is given or sent. It refuses a handler that leaves it with more than fit.
    /// </summary>
    /// <param name="kinds">
    /// 1 to 32. Each takes 6 of the 256 bytes for components, and 6 more are taken once. A structure is limited by its stacks too.
    /// </param>
    public EntityType HoldsItems(int kinds)
    {
        ItemKinds = kinds is >= 1 and <= HeldItems.KindsMax
            ? kinds
            : throw new InvalidOperationException($"'{Name}' holds {kinds} kinds of items: expected 1 to {HeldItems.KindsMax}.");
        return this;
    }

    /// <summary>Lets players hold rigid entities of this type. It may have 100 bytes of components, and no items.</summary>
    public EntityType CanBeHeld()
    {
        if (Motion != EntityMotion.Rigid)
            throw new InvalidOperationException($"'{Name}' cannot be held: only rigid entities can.");

        IsHoldable = true;
        return this;
    }

    internal EntityType With(Layout layout)
    {
        if (_components[layout.Number] is { } other && other != layout)
            throw new InvalidOperationException($"{other.Name} and {layout.Name} are both component {layout.Number}.");

        _components[layout.Number] = layout;
        return this;
    }

    internal bool Has(Layout component) => _components[component.Number] == component;
}

/// <summary>How an entity of the game moves. The values are stored, so new ones are only added.</summary>
internal enum EntityMotion : byte
{
    /// <summary>An item drop or a structure.</summary>
    None = 0,
    Static = 1,
    Rigid = 2,
    Walking = 3,

    /// <summary>A message on its way. It has no body.</summary>
    Message = 4,
}
