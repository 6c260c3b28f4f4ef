using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.World.Content;

/// <summary>A crafting recipe.</summary>
/// <param name="Number">The recipe number. It is sent, so numbers are only added.</param>
/// <param name="Name">The display name.</param>
/// <param name="Takes">The inputs.</param>
/// <param name="Gives">The outputs.</param>
/// <param name="Technology">The required technology; null if there is none.</param>
/// <param name="Experience">The experience gained by crafting it once.</param>
public sealed record Recipe(int Number, string Name, Inventory Takes, Inventory Gives, Technology? Technology, uint Experience)
{
    /// <summary><see cref="Takes"/> and the inputs from item 256 on.</summary>
    public Stock Inputs => new(Takes, TakesBag);

    /// <summary><see cref="Gives"/> and the outputs from item 256 on.</summary>
    public Stock Outputs => new(Gives, GivesBag);

    internal Bag TakesBag { get; init; }

    internal Bag GivesBag { get; init; }
}
