using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Play;

/// <summary>What the page is told about the game. Ids are text, because JavaScript's numbers have only 53 bits.</summary>
internal static class Views
{
    public static object Content { get; } = new
    {
        Type = "content",
        Items = GameContent.Standard.Items.ToDictionary(kind => kind.Item.Number, kind => kind.Name),
        Recipes = GameContent.Standard.Recipes
            .Select(recipe => new { recipe.Number, recipe.Name, Takes = Items(recipe.Takes), Needs = recipe.Technology?.Number }),
        GameContent.Standard.Technologies,
        Structures = GameContent.Standard.Structures.ToDictionary(kind => kind.Item.Number, kind => new
        {
            kind.Name,
            Takes = Items(kind.Takes),
            Recipes = kind.Machine?.Recipes.Select(recipe => recipe.Number) ?? [],
            Parts = kind.Solid.Select(part => new { part.Middle, part.Shape }),
        }),
    };

    public static object Frame(GameClient client, Aim? aim, bool isTerrainComplete) => new
    {
        Type = "frame",
        client.State,
        Problem = client.Problem.Text,
        client.QueuePosition,
        client.Server,
        RoundTrip = client.Network.RoundTrip.TotalMilliseconds,
        IsTerrainComplete = isTerrainComplete,
        World = client.Region.IsNone ? null : new
        {
            Centre = default(WorldPosition).RelativeTo(client.Origin),
            Water = client.Planet!.WaterMetres,
            Region = client.Region.ToString(),
            Feet = client.Me.Body.Position,
            FeetInPlayArea = client.PlayArea.To(client.Me.Body).Position,
            client.Body.Fuel,
            client.Progress.Experience,
            Learned = GameContent.Standard.Technologies.Select(technology => technology.Number).Where(client.Progress.Knows).ToArray(),
            Inventory = Items(client.Inventory),
            Aim = aim is null ? null : new { aim.Place, aim.Normal, Item = aim.Body?.Item.Number },
            Others = client.Others.ToArray()
                .Select(other => new { Id = $"{other.Id}", Name = client.NameOf(other.Id), other.Body, other.Head, other.Left, other.Right }).ToArray(),
            Bodies = client.Bodies.ToArray().Select(body => new { Id = $"{body.Id.Value}", body.Centre, body.Shape, Item = body.Item.Number }),
        },
    };

    public static object Result(ActionResult result, bool isOpen) => new
    {
        Type = "result",
        Kind = isOpen ? "Open" : $"{result.Kind}",
        result.Outcome,
        result.Refusal,
        result.Spent,
        Body = $"{result.Body}",
        Gained = Items(result.Gained),
        Contents = Items(result.Contents),
    };

    public static object Offer(GameClient client, TradeOffer offer) => new
    {
        Type = "offer",
        Player = $"{offer.Player}",
        Name = client.NameOf(offer.Player) ?? "A player",
        Given = new { Item = offer.Given.Item.Number, offer.Given.Size },
        Asked = new { Item = offer.Asked.Item.Number, offer.Asked.Size },
        offer.IsDone,
    };

    /// <summary>Units by item number.</summary>
    private static Dictionary<int, uint> Items(Inventory inventory) =>
        Enumerable.Range(0, Inventory.ItemCount).Where(item => inventory[item] > 0).ToDictionary(item => item, item => inventory[item]);
}
