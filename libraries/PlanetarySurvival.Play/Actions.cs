using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Play;

/// <summary>Turns a key press or a button into an action of the SDK.</summary>
internal static class Actions
{
    private const float BrushMetres = 1.25f;

    /// <exception cref="ArgumentException">The action is unknown, or has no target. The message is for the player.</exception>
    public static uint Do(GameClient client, ActionRequest action, Aim? aim, PieceSite? site)
    {
        var (content, item) = (client.Content, new ItemId(action.Number));
        var units = action.Size * (int)item.UnitsPerSize;
        return action.Kind switch
        {
            PlayerActionKind.Dig or PlayerActionKind.Take when aim?.Scenery?.Plant is { } plant => client.Harvest(plant),
            PlayerActionKind.Take when aim?.Scenery?.Piece is { } piece => client.DismantlePiece(piece),
            PlayerActionKind.Strike when action.Target is null && aim?.Scenery?.Piece is { } piece => client.StrikePiece(piece),
            PlayerActionKind.Mend when action.Target is null && aim?.Scenery?.Piece is { } piece => client.MendPiece(piece),
            PlayerActionKind.PlacePiece => site?.Kind.Number == action.Number
                ? client.Place(site.Value)
                : throw new ArgumentException("Aim at a base within 5 m, or begin one with a foundation."),
            PlayerActionKind.Dig => client.Dig(Ground().Place, BrushMetres),
            PlayerActionKind.Fill when content.FindItem(item) is { Id.IsMaterial: true } => client.Fill(Ground().Place, BrushMetres, (Material)item.Number),
            PlayerActionKind.Build when content.FindStructure(action.Number) is { } kind => client.Build(Ground().Place, kind),
            PlayerActionKind.Drop when content.FindItem(item) is not null =>
                client.Drop(Ground().Place + Ground().Normal * 0.6f, item, units),
            PlayerActionKind.Take => aim?.Body switch
            {
                { Item.IsStructure: true } structure => client.Dismantle(structure.Id),
                { Type: null } drop => client.Take(drop.Id),
                _ => throw new ArgumentException("Aim at an item drop, plant, structure or piece within 5 m."),
            },
            PlayerActionKind.Craft when content.FindRecipe(action.Number) is { } recipe => client.Craft(recipe),
            PlayerActionKind.Learn when content.FindTechnology(action.Number) is { } technology => client.Learn(technology),
            _ when action.OnlyOpens => client.Open(Structure()),
            PlayerActionKind.Store when content.FindItem(item) is not null => client.Store(Structure(), item, units),
            PlayerActionKind.Fetch when content.FindItem(item) is not null => client.Fetch(Structure(), item, units),
            PlayerActionKind.Instruct when content.FindRecipe(action.Number) is { } recipe => client.Instruct(Structure(), recipe),
            PlayerActionKind.Strike => client.Strike(Structure()),
            PlayerActionKind.Mend => client.Mend(Structure()),
            PlayerActionKind.Trade when action.ToTrade() is { Player.IsNone: false } trade && content.FindItem(item) is not null &&
                content.FindItem(trade.Asked.Id) is not null => client.Trade(trade.Player, trade.Given, trade.Asked),
            _ => throw new ArgumentException($"There is no action {action.Kind} with the number {action.Number}."),
        };

        Aim Ground() => aim is { Body: null } ? aim : throw new ArgumentException("Aim at the ground within 5 m.");

        BodyId Structure() => StructureOf(client, action, aim)?.Id ?? throw new ArgumentException("Aim at a structure within 5 m.");
    }

    /// <summary>The structure that an action names, or else the one that is aimed at.</summary>
    public static BodyView? StructureOf(GameClient client, ActionRequest action, Aim? aim)
    {
        if (!ulong.TryParse(action.Target, out var id))
            return aim?.Body is { Item.IsStructure: true } ? aim.Body : null;

        foreach (var body in client.Bodies)
        {
            if (body.Id.Value == id)
                return body;
        }

        return null;
    }

    /// <summary>The trade partner, or the owner of the target; none if the action concerns no other player.</summary>
    public static PlayerId OtherOf(GameClient client, ActionRequest action, Aim? aim) => action.Kind == PlayerActionKind.Trade
        ? action.ToTrade().Player
        : StructureOf(client, action, aim)?.Owner ?? aim?.Scenery?.Piece?.Builder ?? default;
}
