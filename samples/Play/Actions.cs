using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Play;

/// <summary>Turns a key press into an action of the SDK.</summary>
internal static class Actions
{
    private const float BrushMetres = 1.25f;

    /// <exception cref="ArgumentException">The action is unknown, or has no target. The message is for the player.</exception>
    public static uint Do(GameClient client, ActionRequest action, Aim? aim)
    {
        var (content, item) = (GameContent.Standard, new Item(action.Number));
        return action.Kind switch
        {
            PlayerActionKind.Dig => client.Dig(Ground().Place, BrushMetres),
            PlayerActionKind.Fill when content.Find(item) is { Item.IsMaterial: true } => client.Fill(Ground().Place, BrushMetres, (Material)item.Number),
            PlayerActionKind.Build when content.FindStructure(action.Number) is { } kind => client.Build(Ground().Place, kind),
            PlayerActionKind.Drop when content.Find(item) is not null => client.Drop(Ground().Place + Ground().Normal * 0.6f, item, (int)item.UnitsPerSize),
            PlayerActionKind.Take => aim?.Body switch
            {
                { Item.IsStructure: true } structure => client.Dismantle(structure.Id),
                { } drop => client.Take(drop.Id),
                null => throw new ArgumentException("Aim at an item drop or a structure within 5 m."),
            },
            PlayerActionKind.Craft when content.FindRecipe(action.Number) is { } recipe => client.Craft(recipe),
            PlayerActionKind.Learn when content.FindTechnology(action.Number) is { } technology => client.Learn(technology),
            _ => throw new ArgumentException($"There is no action {action.Kind} with the number {action.Number}."),
        };

        Aim Ground() => aim is { Body: null } ? aim : throw new ArgumentException("Aim at the ground within 5 m.");
    }
}
