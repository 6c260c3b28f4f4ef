using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Items from 256 on work wherever the first 32 do.</summary>
public sealed class BagItemTests
{
    private static readonly ItemId Tile = new(1000);

    private static readonly GameDefinition Game = new(new InlineGame(game => game.Content(GameContent.Standard.Extend(
        $$"""
        {
          "items": [
            { "number": 1000, "name": "tile", "of": { "soil": 8 }, "stack": 100 },
            {{string.Concat(Enumerable.Range(2000, 5000).Select(i => $$"""{ "number": {{i}}, "name": "hat {{i}}", "grams": 1, "stack": 9 },"""))}}
          ],
          "carried": { "kilograms": 5000, "stacks": 1000 },
          "recipes": [
            { "number": 700, "name": "press", "takes": { "soil": 8 }, "gives": { "tile": 1 }, "experience": 0 },
            { "number": 701, "name": "crush", "takes": { "tile": 1 }, "gives": { "soil": 8 }, "experience": 0 },
          ],
          "structures": [
            { "number": 99, "name": "kiln", "takes": { "tile": 2 }, "width": 80, "height": 80, "depth": 80, "stacks": 0, "strength": 1,
              "machine": { "work": "make", "ticks": 10, "power": 1, "holds": 4, "recipes": ["press", "crush"] } },
          ],
        }
        """))));

    [Fact]
    public void Item_1000_is_crafted_dropped_taken_traded_stored_and_built_with()
    {
        var rig = new GameRig(Game);
        var (maker, buyer) = (rig.Join(GameRig.Beside(10, 10), items: ("soil", 256 + 80)), rig.Join(GameRig.Beside(11, 9), items: ("hat 6999", 1)));

        Assert.Equal(10u, Done(maker, Action(PlayerActionKind.Craft, 10, 700)).GainedBag[Tile]);
        var drop = Done(maker, (Action(PlayerActionKind.Drop, 1) with { Y = 1200, X = 900 }).With(Tile));
        Done(buyer, Action(PlayerActionKind.Take, 0, drop.Body));
        Done(maker, PlayerAction.Trade(buyer.Id, Goods.Of(Tile, 2), Goods.Of(new ItemId(6999), 1)));
        Done(buyer, PlayerAction.Trade(maker.Id, Goods.Of(new ItemId(6999), 1), Goods.Of(Tile, 2)));
        var storage = Done(maker, Action(PlayerActionKind.Build, 0, 32) with { Z = 2000 }).Body;
        Assert.Equal(4u, Done(maker, Action(PlayerActionKind.Store, 4, storage).With(Tile)).ContentsBag[Tile]);
        Assert.Equal(3u, Done(maker, Action(PlayerActionKind.Fetch, 1, storage).With(Tile)).ContentsBag[Tile]);
        var kiln = Done(maker, Action(PlayerActionKind.Build, 0, 99) with { X = -2000 }).Body;
        Done(maker, Action(PlayerActionKind.Instruct, 0, kiln).With(new ItemId(701)));
        Assert.Equal(1u, Done(maker, Action(PlayerActionKind.Store, 1, kiln).With(Tile)).ContentsBag[Tile]);
        Done(maker, Action(PlayerActionKind.Dismantle, 0, storage));
        Done(maker, Action(PlayerActionKind.Strike, 0, kiln));

        Assert.Equal((4u, 1u, 3u), (maker["tile"], maker["hat 6999"], buyer["tile"]));
        Assert.Equal((Tile, 3u), (Assert.Single(rig.Entities).Item, rig.Entities.Single().Units));
    }

    [Theory]
    [InlineData(40)]
    [InlineData(999)]
    public void A_number_that_is_no_item_is_refused(short number)
    {
        var rig = new GameRig(Game);
        var (player, other) = (rig.Join(GameRig.Beside(10, 10), items: ("soil", 256)), rig.Join(GameRig.Beside(11, 9)));
        var storage = Done(player, Action(PlayerActionKind.Build, 0, 32) with { Z = 2000 }).Body;

        PlayerAction[] actions =
        [
            Action(PlayerActionKind.Drop, 1, (ulong)number), Action(PlayerActionKind.Store, 1, storage), Action(PlayerActionKind.Fetch, 1, storage),
            Action(PlayerActionKind.Trade, 1, other.Id.Value),
        ];

        Assert.All(actions, action => Assert.NotEqual(ActionRefusal.None, player.Do(action with { IsWide = true, Z = number }).Refusal));
    }

    [Fact]
    public void More_than_64_types_overload_a_player_whatever_its_client_shows()
    {
        var rig = new GameRig(Game);
        (string, uint)[] hats = [.. Enumerable.Range(2000, Bag.TypesMax + 1).Select(i => ($"hat {i}", 1u))];
        var dig = Action(PlayerActionKind.Dig, 10) with { Z = 1500 };

        Assert.Equal(ActionRefusal.Overloaded, rig.Join(GameRig.Beside(10, 10), items: hats).Do(dig).Refusal);
        Assert.Equal(ActionRefusal.Overloaded, rig.Join(GameRig.Beside(20, 10), showsGame: false, hats).Do(dig).Refusal);
    }

    [Fact]
    public void Mail_arrives_once_however_often_it_is_read_and_never_past_one_that_is_malformed()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(GameRig.Beside(10, 10));
        var items = new Stock { [Tile] = 2, [Material.Iron] = 5 };
        rig.Mail.AddRange([new(player.Id, 10, 0, items), new(player.Id, 17, 0, items), new(player.Id, 18, 0, null), new(player.Id, 19, 0, items)]);

        rig.Run(5 * ProtocolLimits.TickRate);

        Assert.Equal((4u, 10u, 17ul), (player["tile"], player["iron"], rig.Owner.Players[player.Id].Record().Extension.MailNumber));
    }

    [Fact]
    public void Mail_that_would_exceed_the_limit_of_types_waits_whole()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(GameRig.Beside(10, 10), items: [.. Enumerable.Range(2000, GrantLimit.TypesMax - 1).Select(i => ($"hat {i}", 1u))]);
        rig.Mail.Add(new(player.Id, 10, 0, new Stock { [new ItemId(2000)] = 1 }));
        rig.Mail.Add(new(player.Id, 11, 0, new Stock { [Tile] = 1, [new ItemId(6999)] = 1 }));

        rig.Run(2 * ProtocolLimits.TickRate);

        Assert.Equal((2u, 0u, 0u), (player["hat 2000"], player["tile"], player["hat 6999"]));
    }

    [Fact]
    public void A_server_keeps_the_content_of_a_newer_build_and_replicates_more_of_it_than_fits_one_frame()
    {
        var full = new Stock();
        for (var i = 0; i < Bag.TypesMax; i++)
            full[new ItemId((ushort)(2000 + i))] = 1;
        var kiln = Game.Content.FindStructure(99)!;
        var components = new EntityComponents([9, 200, .. Enumerable.Repeat((byte)1, 200)]);
        EntityRecord[] stored =
        [
            .. Enumerable.Range(1, 1500).Select(i => BuildRules.Standing(kiln, new BodyId((ulong)i), GameRig.Beside(10 + i % 40 * 20, 12 + i / 40 * 20), 0))
                .Select(body => EntityRecord.Built(kiln, body, new Structure(new PlayerId(1), new MachineState(701, 3, default) { Items = full }, 1, 1)))
                .Select(structure => structure with { Components = components, Revision = 1 }),
        ];
        Assert.True(stored.Length * 700 > 1 << 20);

        var rig = new GameRig(new GameDefinition(new InlineGame(_ => { })), stored);
        var player = rig.Join(GameRig.Beside(30, 10));

        Assert.Equal(ActionRefusal.TooSoon, player.Do(Action(PlayerActionKind.Dismantle, 0, 1)).Refusal);
        Assert.Equal(stored, rig.Entities.OrderBy(entity => entity.Body.Id));
        Assert.All(rig.Owner.Regions, region => Assert.True(region.Log.IsReplicaFollowing));
        Assert.Empty(rig.Happenings.OfType<ReplicaUnreadable>());
    }

    private static PlayerAction Action(PlayerActionKind kind, byte size, ulong target = 0) => new(kind, Hand.Right, default, size, 0, 0, 0, target);

    private static ActionAnswer Done(RigPlayer player, PlayerAction action)
    {
        var answer = player.Do(action);
        Assert.Equal((action.Kind, ActionRefusal.None), (action.Kind, answer.Refusal));
        return answer;
    }
}
