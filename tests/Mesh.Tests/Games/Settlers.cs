using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>
/// Builders and woodcutters on a border, in a dense forest that does not grow back within a seed. Its rules blow pieces up, and put up a
/// fence of planks from a blueprint.
/// </summary>
internal sealed class Settlers : IGame
{
    private const uint Yield = 5;
    private const uint Kit = 60;
    private const uint TicksPerAction = 18;
    private const double Clearing = 120;

    private const string Items = """
        {
          "items": [{ "number": 256, "name": "wood", "grams": 100, "stack": 500 }],
          "pieces": [
            {
              "number": 1, "name": "deck", "slot": "floor", "foundation": true, "takes": { "wood": 3, "stone": 8 }, "strength": 6,
              "boxes": [{ "size": [100, 300, 100], "at": [0, -150, 0] }, { "size": [400, 10, 20], "at": [0, -5, 0] },
                { "size": [20, 10, 400], "at": [0, -5, 0] }]
            },
            {
              "number": 2, "name": "post", "slot": "side", "takes": { "wood": 2 }, "strength": 3,
              "boxes": [{ "size": [30, 300, 30], "at": [0, 148, 0] }]
            },
            { "number": 3, "name": "plank", "slot": "side", "takes": { "sand": 4 }, "strength": 5, "boxes": [{ "size": [400, 20, 10] }] }
          ],
          "plants": [
            {
              "number": 1, "name": "cane", "perHectare": 500, "gives": { "wood": 5 }, "regrowsSeconds": 86400,
              "boxes": [{ "size": [10, 300, 10], "at": [0, 150, 0] }]
            }
          ]
        }
        """;

    public static MeshSimulator Simulator() => MeshSimulator.For<Settlers>()
        .WithBot(-1.5, Clearing, bot => Settle(bot, side: -1), ("wood", Kit), ("stone", 256))
        .WithBot(1.5, Clearing + 1, bot => Settle(bot, side: 1), ("wood", Kit), ("stone", 256))
        .WithBot(-1, Clearing - 20, bot => Cut(bot, side: -1))
        .WithBot(1, Clearing - 20, bot => Cut(bot, side: 1))
        .WithFriend(0, 1).WithFriend(1, 0)
        .Always("all wood was brought or harvested, once", census => census.Units("wood") == 2 * Kit + Yield * Harvested(census))
        .Always("no two pieces share a slot", census => census.Pieces.CountBy(piece => piece.Id).All(slot => slot.Value == 1))
        .Sometimes("a post stands on each side of the border", census => census.Pieces.Where(piece => piece.Kind == 2)
            .Select(piece => piece.Centre.X < 0).Distinct().Count() == 2)
        .Sometimes("a piece is damaged", census => census.Pieces.Any(piece => piece.Damage > 0))
        .Sometimes("the fence is whole", census => census.Pieces.Count(piece => piece.Kind == 3) == 8)
        .Sometimes("ten canes are cut", census => Harvested(census) >= 10);

    public void Define(GameBuilder game)
    {
        game.Content(GameContent.Standard.Extend(Items)).Blueprint("fence.txt");
        game.OnAction<Blast>((c, _) => c.DamagePieces(c.Self.Place, 30, 2, by: default));

        // Above the canes, which would otherwise give way and leave stumps without wood.
        var place = ThinWorld.Beside(0, Clearing).Offset(0, 14 * WorldPosition.UnitsPerMetre, 0);
        game.OnAction<Fence>((c, _) => c.Place("fence.txt", place, 0, owner: default));
    }

    // Nearer to the pole, canes give way to the simulator's own structures.
    private static int Harvested(Census census) => census.Stumps.Count(plant => plant.Foot.Z > Clearing / 3 * WorldPosition.UnitsPerMetre);

    // Both aim at the same ground, mostly beyond the border.
    private static PlayerInput Settle(Bot bot, int side)
    {
        if (bot.Tick % TicksPerAction != 0)
            return bot.Tick % 200 < 12 ? bot.Towards(bot.Tick / 200 % 2 == 0 ? 3 * side : -3 * side, Clearing) : default;

        var turn = (int)(bot.Tick / TicksPerAction);
        var look = new Vector3(-side * (turn % 3), -1.6f, turn % 7 - 3);
        var piece = bot.NearestPiece(turn % 4 == 0 ? null : "post")?.Id ?? 0;
        return default(PlayerInput) with
        {
            Action = (turn % 13) switch
            {
                0 or 3 or 6 => bot.PlacePiece("deck", look),
                1 or 4 or 7 or 9 => bot.PlacePiece("post", look),
                2 => Bot.ActOn(PlayerActionKind.Harvest, bot.NearestPlant()?.Id ?? 0),
                5 or 8 => Bot.ActOn(PlayerActionKind.StrikePiece, piece),
                10 => Bot.ActOn(turn % 2 == 0 ? PlayerActionKind.MendPiece : PlayerActionKind.DismantlePiece, piece),
                11 => turn % 2 == 0 ? bot.Perform(new Blast()) : bot.Perform(new Fence()),
                _ => new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, bot.Nearest("wood")?.Id.Value ?? 0),
            },
        };
    }

    // Both walk along the border, and go for the same canes.
    private static PlayerInput Cut(Bot bot, int side) => (bot.Tick % 90 < 40 ? bot.Towards(side * 0.5, Clearing - 50) : default) with
    {
        Action = bot.Tick % TicksPerAction == 0 && bot.NearestPlant() is { } plant ? Bot.ActOn(PlayerActionKind.Harvest, plant.Id) : default,
    };

    [Action(1)]
    private record struct Blast;

    [Action(2)]
    private record struct Fence;
}
