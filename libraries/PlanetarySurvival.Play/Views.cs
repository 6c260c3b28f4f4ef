using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Play;

/// <summary>What the page is told about the game. Ids are text, because JavaScript's numbers have only 53 bits.</summary>
internal static class Views
{
    public static object Content(GameContent content) => new
    {
        Type = "content",
        Items = content.Items.ToDictionary(kind => kind.Id.Number, kind => kind.Name),
        Colours = content.Items.Where(kind => kind.Id.IsMaterial).ToDictionary(kind => kind.Id.Number, kind => kind.Colour),
        Recipes = content.Recipes.Select(recipe => new { recipe.Number, recipe.Name, Takes = Items(recipe.Inputs), Needs = recipe.Technology?.Number }),
        content.Technologies,
        Structures = content.Structures.ToDictionary(kind => kind.Item.Number, kind => new
        {
            kind.Name,
            Takes = Items(kind.Cost),
            Recipes = kind.Machine?.Recipes.Select(recipe => recipe.Number) ?? [],
            Parts = kind.Solid.Select(part => new { part.Middle, part.Shape }),
        }),
        Pieces = content.Pieces.Select(kind => new { kind.Number, kind.Name, Takes = Items(kind.Cost), Boxes = Boxes(kind.Boxes) }),
    };

    public static object Batch(SceneryBatch batch, GameClient client) => new
    {
        Type = "batch",
        batch.Key,
        Name = batch.Piece?.Name ?? batch.Plant!.Name,
        Boxes = Boxes(batch.Boxes),
        Origin = batch.Origin.RelativeTo(client.Origin),
        Instances = batch.Instances.ToArray().Select(instance => instance.Placement),
    };

    public static object Frame(
        GameClient client, GameView game, Aim? aim, PieceSite? site, EntityId target, bool isTerrainComplete, int recentres) => new
        {
            Type = "frame",
            client.State,
            Problem = client.Problem.Text,
            client.QueuePosition,
            client.Server,
            RoundTrip = client.Network.RoundTrip.TotalMilliseconds,
            Network = new
            {
                Lag = client.Network.InputLag.TotalMilliseconds,
                Loss = Math.Max(client.Network.LossIn, client.Network.LossOut),
                client.Network.IsServerBusy,
                client.Network.IsDownloadLimited,
                client.Network.IsUploadLimited,
            },
            IsTerrainComplete = isTerrainComplete,
            World = client.Region.IsNone ? null : new
            {
                Centre = default(WorldPosition).RelativeTo(client.Origin),
                Water = client.Planet!.WaterMetres,
                Fields = client.Planet.Fields.ToDictionary(name => name, name => client.Planet.FieldAt(name, client.Position)),
                Region = client.Region.ToString(),
                Feet = client.Me.Body.Position,
                FeetInPlayArea = client.PlayArea.To(client.Me.Body).Position,
                Recentres = recentres,
                client.Body.Fuel,
                client.Progress.Experience,
                Learned = client.Content.Technologies.Select(technology => technology.Number).Where(client.Progress.Knows).ToArray(),
                Inventory = Items(client.Items),
                Components = game.ComponentsOf(client, client.Player),
                Target = target.IsNone ? null : new
                {
                    Id = $"{target.Value}",
                    target.IsPlayer,
                    Name = target.IsPlayer ? client.NameOf(new PlayerId(target.Value)) : null,
                    Text = $"{target}",
                    Components = game.ComponentsOf(client, target),
                },
                Aim = aim is null ? null
                    : new { aim.Place, aim.Normal, Body = $"{aim.Body?.Id.Value}", Label = LabelOf(aim.Scenery, client) },
                Site = site is var (kind, placement, refusal) ? new { Piece = kind.Number, Placement = placement, Refusal = refusal }
                    : null,
                Others = client.Others.ToArray()
                    .Select(one => new { Id = $"{one.Id}", Name = client.NameOf(one.Id), one.Body, one.Head, one.Left, one.Right })
                    .ToArray(),
                Crowd = CrowdMessage.ToBytes(client.Crowd),
                Bodies = client.Bodies.ToArray().Select(body => new
                {
                    Id = $"{body.Id.Value}",
                    body.Centre,
                    body.Shape,
                    body.Type,
                    Item = body.ItemId.Number,
                    Components = game.ComponentsOf(client, body.Id),
                }).ToArray(),
            },
        };

    public static object Result(ActionResult result, string kind) => new
    {
        Type = "result",
        Kind = kind,
        result.Outcome,
        result.Refusal,
        result.Spent,
        Body = $"{result.Body}",
        Gained = Items(new Stock(result.Gained, result.GainedBag)),
        Contents = Items(new Stock(result.Contents, result.ContentsBag)),
    };

    public static object Offer(GameClient client, TradeOffer offer) => new
    {
        Type = "offer",
        Player = $"{offer.Player}",
        Name = client.NameOf(offer.Player) ?? "A player",
        Given = new { Item = offer.Given.Id.Number, offer.Given.Size },
        Asked = new { Item = offer.Asked.Id.Number, offer.Asked.Size },
        offer.IsDone,
    };

    private static IEnumerable<object> Boxes(IReadOnlyList<ShapeBox> boxes) => boxes.Select(box => new
    {
        Placement = new Placement(box.Middle, new(box.Rotation.X, box.Rotation.Y, box.Rotation.Z, box.Rotation.W)),
        Half = (float[])[box.Half.X, box.Half.Y, box.Half.Z],
        box.Colour,
    });

    private static string? LabelOf(SceneryHit? hit, GameClient client)
    {
        if (hit?.Piece is not { } piece || client.Content.FindPiece(piece.Kind) is not { } kind)
            return hit?.Plant?.Kind.Name;

        return kind.Name + (client.NameOf(piece.Builder) is { } builder ? $" by {builder}" : "") +
            (piece.Damage > 0 ? $", damage {piece.Damage} of {kind.Strength}" : "");
    }

    /// <summary>Units by item number.</summary>
    private static Dictionary<int, uint> Items(Stock stock)
    {
        var items = new Dictionary<int, uint>();
        foreach (var (item, units) in stock)
            items[item.Number] = units;
        return items;
    }
}
