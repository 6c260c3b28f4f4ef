using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;

namespace PlanetarySurvival.Play;

/// <summary>What the page is told about the game. Ids are text, because JavaScript's numbers have only 53 bits.</summary>
internal static class Views
{
    public static object Content(GameContent content) => new
    {
        Type = "content",
        Items = content.Items.ToDictionary(kind => kind.Id.Number, kind => kind.Name),
        Colours = content.Items.Where(kind => kind.Id.IsMaterial).ToDictionary(kind => kind.Id.Number, kind => kind.Colour),
        UnitsPerSize = content.Items.ToDictionary(kind => kind.Id.Number, kind => kind.Id.UnitsPerSize),
        TradeMetres = TradeRules.ReachMetres,
        Structures = content.Structures.ToDictionary(kind => kind.Item.Number, kind => new
        {
            kind.Name,
            Recipes = kind.Machine?.Recipes.Select(recipe => recipe.Number) ?? [],
            Parts = kind.Solid.Select(part => new { part.Middle, part.Shape }),
        }),
        Pieces = content.Pieces.Select(kind => new { kind.Number, Boxes = Boxes(kind.Boxes) }),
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
        GameClient client, GameView game, Belongings own, Offers offers, Aim? aim, PieceSite? site, EntityId target,
        bool isTerrainComplete, int recentres) => new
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
                Offers = offers.Describe(own),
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
                Site = site is { } place ? new { Piece = place.Kind.Number, place.Placement, Problem = ProblemOf(place, own) } : null,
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
                    Owner = body.Owner.IsNone || body.Owner == client.Player ? null : client.NameOf(body.Owner) ?? "another player",
                    Components = game.ComponentsOf(client, body.Id),
                }).ToArray(),
            },
        };

    /// <summary>Units by item number.</summary>
    public static Dictionary<int, uint> Items(Stock stock) =>
        Belongings.Entries(stock).ToDictionary(entry => (int)entry.Item.Number, entry => entry.Units);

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

        return kind.Name + (client.NameOf(piece.Builder) is { } builder ? $" by {builder}" : "") + (piece.Clan.IsNone ? "" : " (clan)") +
            (piece.Damage > 0 ? $", damage {piece.Damage} of {kind.Strength}" : "");
    }

    private static string? ProblemOf(PieceSite site, Belongings own) => site.Refusal switch
    {
        ActionRefusal.None => null,
        ActionRefusal.NotCarried => own.Lack(site.Kind.Cost),
        var refusal => Refusals.Explain(PlayerActionKind.PlacePiece, refusal),
    };
}
