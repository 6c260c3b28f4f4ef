using System.Runtime.InteropServices;

namespace PlanetarySurvival.Game;

// How a game changes what a world has stored.
public sealed partial class GameBuilder
{
    /// <summary>Null if the game does not say.</summary>
    internal bool? Strictness { get; private set; }

    internal HashSet<byte> Retired { get; } = [];

    internal List<Replacement> Replacements { get; } = [];

    /// <summary>Asks for the strict checks, which are also the default.</summary>
    public GameBuilder Strict() => Strict(true);

    /// <summary>
    /// With the strict checks, a server refuses a build that changes the members of a stored enum, or that drops a component without
    /// replacing or retiring it. The simulator fails on state outside components and on a forgotten <see cref="OnUndelivered"/>, and lets
    /// some messages expire. False turns the errors into warnings, and stored enum values then take on their new meaning.
    /// </summary>
    public GameBuilder Strict(bool isStrict)
    {
        Strictness = isStrict;
        return this;
    }

    /// <summary>
    /// Gives up a component. Once no server's build has it, its bytes are deleted when a handler next runs on an entity. Its number cannot
    /// be used again.
    /// </summary>
    public GameBuilder Retire(byte component)
    {
        Retired.Add(component > 0 ? component : throw new InvalidOperationException("Retire needs a component number from 1 to 255."));
        return this;
    }

    /// <summary>
    /// Converts a component that no type has any more into another, before any handler sees the entity, and deletes the old bytes. Keep
    /// the old struct as it was. An entity whose old component was all zeros is not converted. Several conversions may read or write the
    /// same component, and may form a chain. While any server's build still has the old component, nothing is converted, and handlers
    /// that use the new one wait. If an earlier build comes back afterwards, its handlers that use the old one wait.
    /// </summary>
    /// <param name="convert">Changes the new component.</param>
    public GameBuilder Replaces<TOld, TNew>(Conversion<TOld, TNew> convert)
        where TOld : unmanaged
        where TNew : unmanaged
    {
        var old = Layout.Of<TOld>(Layout.Roles.Component);
        var component = Layout.Of<TNew>(Layout.Roles.Component);
        var name = Name($"Replaces<{old.Name}, {component.Name}>", convert);
        Replacements.Add(new Replacement(
            name, old, component, (bytes, memory) => convert(old.Decode<TOld>(bytes), ref MemoryMarshal.AsRef<TNew>(memory))));
        return this;
    }
}
