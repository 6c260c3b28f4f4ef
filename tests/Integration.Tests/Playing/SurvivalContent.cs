using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Play;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Integration.Tests.Playing;

/// <summary>The items, recipes and pieces of the survival game.</summary>
internal static class SurvivalContent
{
    public static GameContent All { get; } =
        GameContent.Standard.Extend(File.ReadAllText(SourceRoot.Find("samples", "Survival", "items.json")));

    public static Belongings Carrying(params (string Name, uint Units)[] carried)
    {
        var items = default(Stock);
        foreach (var (name, units) in carried)
            items[All.ItemNamed(name).Id] = units;
        return new Belongings(All, items, default);
    }
}
