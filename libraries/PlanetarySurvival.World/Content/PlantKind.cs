using System.Globalization;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.World.Content;

/// <summary>The definition of a kind of plant. Where it grows follows from the planet, and is fixed once a world has it.</summary>
/// <param name="Number">1 to 63. Where several kinds could grow, the lowest does.</param>
/// <param name="Name">The display name.</param>
/// <param name="PerHectare">How many grow where everything suits them, 1 to 625.</param>
/// <param name="Gives">What a harvest yields.</param>
/// <param name="RegrowsSeconds">The time until a harvested one grows back.</param>
/// <param name="Boxes">Its shape.</param>
public sealed record PlantKind(byte Number, string Name, uint PerHectare, Stock Gives, uint RegrowsSeconds, IReadOnlyList<ShapeBox> Boxes)
{
    /// <summary>No solid box of a plant reaches further sideways from its foot.</summary>
    internal const double WidthReachMetres = 2.9;

    /// <summary>The same in any direction.</summary>
    internal const double ReachMetres = 12.4;

    /// <summary>The ground that it grows on; empty for any.</summary>
    public IReadOnlyList<Material> On { get; init; } = [];

    /// <summary>The planet's field whose value, 0 to 1, multiplies <see cref="PerHectare"/>; null for none.</summary>
    public string? Field { get; init; }

    /// <summary>All that decides where it grows, as a world records it.</summary>
    internal string Habitat => string.Create(
        CultureInfo.InvariantCulture,
        $"{PerHectare} per hectare, on materials [{string.Join(' ', On.Select(material => (int)material).Order())}], by field '{Field}'");
}
