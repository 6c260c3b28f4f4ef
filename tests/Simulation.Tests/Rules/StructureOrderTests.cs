using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Handlers damage, mend, remove and build structures, and the cookbook's rules that do.</summary>
public sealed class StructureOrderTests
{
    private const int Second = ProtocolLimits.TickRate;

    private static readonly GameDefinition Cookbook = GameDefinition.Of<CookbookGame>();
    private static readonly WorldPosition Site = GameRig.Beside(-3, 30);
    private static readonly BodyId Thing = new(77);

    [Theory]
    [InlineData(null, 0)]
    [InlineData(1UL, 0)]
    [InlineData(9UL, 1)]
    public void Two_charges_break_a_wall_across_a_border_unless_a_claim_forbids_it(ulong? claimOwner, int walls)
    {
        EntityRecord[] claims = claimOwner is { } owner ? [GameRig.Built(Cookbook, Claims.Post, 78, GameRig.Beside(-9, 30), owner)] : [];
        var rig = new GameRig(Cookbook, [GameRig.Built(Cookbook, Upkeep.Wall, Thing.Value, Site, owner: 9), .. claims]);
        var raider = rig.Join(GameRig.Beside(1, 30), items: ("charge", 2));

        raider.Perform(new Plant());
        rig.Run(4 * Second);
        Assert.Equal(walls == 0 ? Charges.Damage : 0, rig.Entities.Single(entity => entity.Body.Id == Thing).Blows);
        raider.Perform(new Plant());
        raider.Leave();
        rig.Run(5 * Second);

        Assert.Equal(walls, rig.Entities.Count(entity => entity.Body.Id == Thing));
        Assert.Equal(128 * (1 - walls), rig.Entities.Where(entity => entity.IsDrop).Sum(drop => drop.Units));
        Assert.Equal(1 - walls,
            rig.Happenings.OfType<StructureEvent>().Count(one => one is { Kind: StructureEventKind.Destroyed, Player.Value: 1 }));
        Assert.Empty(rig.Messages);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_base_decays_even_inside_a_claim_unless_a_friend_of_its_owner_lives_there(bool isFriend)
    {
        var stone = new Stock { [Material.Stone] = 40 };
        var storage = GameRig.Built(Cookbook, "storage", Thing.Value, Site, owner: 9, stone) with { Units = 100 };
        var rig = new GameRig(Cookbook, [storage, GameRig.Built(Cookbook, Claims.Post, 78, GameRig.Beside(-9, 30), owner: 8)]);
        var guest = rig.Join(GameRig.Beside(4, 30));
        rig.Friends.AddRange(isFriend ? [(new PlayerId(9), guest.Id)] : []);

        for (var day = 0; day <= Upkeep.GraceDays + 4; day++)
        {
            Assert.Contains(rig.Entities, entity => entity.Body.Id == Thing);
            rig.Later = TimeSpan.FromDays(day * 1.01);
            rig.Run(5 * Second);
        }

        Assert.Equal(isFriend ? [0u] : [], rig.Entities.Where(entity => entity.Body.Id == Thing).Select(entity => entity.Blows));

        // The storage leaves 256, and the claim post, which is abandoned in both cases, 64.
        Assert.Equal(64 + (isFriend ? 0 : 256 + 40), rig.Entities.Where(entity => entity.IsDrop).Sum(drop => drop.Units));
        Assert.Empty(rig.Failures);
    }

    [Fact]
    public void A_removal_runs_the_last_handler_and_leaves_only_the_contents()
    {
        var game = Define(c => c.Remove(c.StructuresNear(10)[0], default));
        var rig = new GameRig(game, [GameRig.Built(game, "storage", Thing.Value, Site, owner: 9, new Stock { [Material.Iron] = 5 })]);

        rig.Join(GameRig.Beside(1, 30)).Perform(new Act());
        rig.Run(Second);

        Assert.Equal(["Despawned"], rig.Lines);
        Assert.Equal([(true, 5u)], rig.Entities.Select(entity => (entity.IsDrop, entity.Units)));
    }

    [Fact]
    public void A_build_across_a_border_takes_its_price_only_if_it_succeeds()
    {
        var rig = new GameRig(Define(c => c.Build("storage", Site, degrees: 90, new PlayerId(1), "glass", 2)));
        var player = rig.Join(GameRig.Beside(1, 30), items: ("glass", 5));

        player.Perform(new Act());
        rig.Run(Second);
        player.Perform(new Act());
        rig.Run(Second);

        Assert.Equal((player.Id, 3u), (rig.Entities.Single().Owner, player["glass"]));
        Assert.Matches("^No storage is built at .*: Blocked.$", Assert.Single(rig.Lines));
    }

    [Fact]
    public void Many_orders_take_turns_and_none_is_lost()
    {
        var game = Define(c =>
        {
            foreach (var structure in c.StructuresNear(80))
                c.Damage(structure, 7, default);
        });
        var rig = new GameRig(
            game, Enumerable.Range(1, 32).Select(i => GameRig.Built(game, "storage", (ulong)i, GameRig.Beside(i * 2, 33), 9)));
        var player = rig.Join(GameRig.Beside(30, 30));
        var most = 0L;
        var before = 0L;
        rig.Stepped = () => (most, before) = (Math.Max(most, Damage() - before), Damage());

        player.Perform(new Act());
        rig.RunUntil(() => Damage() == 32 * 7);

        Assert.InRange(most, 7, 4 * 7);

        long Damage() => rig.Entities.Sum(entity => entity.Blows);
    }

    private static GameDefinition Define(Action<GameContext> act) => new(new InlineGame(game =>
    {
        game.Structure("storage").With<Label>();
        game.OnRemoved<Label>((c, removal, ref _) => c.Log($"{removal.Cause}"));
        game.OnAction<Act>((c, _) => act(c));
    }));

    [Component(1, Seen.Nearby)]
    private record struct Label;

    [Action(1)]
    private record struct Act;
}
