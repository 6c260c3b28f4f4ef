using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

/// <summary>The SDK against two servers, on the border between them.</summary>
public sealed class HouseTests : IDisposable
{
    private readonly LinkRig _rig = new(new GameDefinition(new InlineGame(game => game.Content(Plot.Content))), servers: 2);
    private readonly LinkPlayer _player;
    private readonly SceneryBatches _batches;
    private readonly Dictionary<ulong, SceneryBatch> _shown = [];
    private PlayerInput _input;

    public HouseTests()
    {
        _player = _rig.Join(GameRig.Beside(0.5, 6), NetworkConditions.Named("good"));
        _player.State.Items = new Stock { [Plot.Content.ItemNamed("wood").Id] = 200 };
        _player.State.LogExchange();
        _batches = new SceneryBatches(Client);
        _player.Play = () =>
        {
            Client.Update(_input);
            _batches.Update();
            while (_batches.TryTake(out var batch))
                _shown[batch.Key] = batch;
        };
        _rig.Run(1);
    }

    private GameClient Client => _player.Client;

    private Vector3 Eyes => Client.Feet + 1.6f * Vector3.UnitY;

    public void Dispose() => _rig.Dispose();

    [Fact]
    public void A_player_builds_two_storeys_by_pointing_and_climbs_the_stairs_without_a_correction()
    {
        var floor = Place("foundation", Client.Feet + 3 * Vector3.UnitZ);
        WalkTo(floor + new Vector3(0, 0, -1));
        Place("wall", floor + new Vector3(1.8f, 0, 0));
        Place("window", floor + new Vector3(-1.8f, 0, 0));
        Place("floor", floor + new Vector3(0, 3, 0.5f));
        Place("foundation", floor + new Vector3(0, 0, -3));
        WalkTo(floor + new Vector3(1.4f, 0, -4));
        Place("foundation", floor + new Vector3(0, 0, -6.5f));
        var stairs = Place("stairs", floor + new Vector3(0, 0, -3.9f), from: floor + new Vector3(0, 1.6f, -6));
        Assert.InRange(Vector3.Distance(stairs, floor - 4 * Vector3.UnitZ), 0, 0.01);

        WalkTo(floor + new Vector3(1.4f, 0, -6.6f));
        var corrections = Client.Statistics.Corrections;
        WalkTo(floor + new Vector3(0, 0, -6.6f));
        WalkTo(floor);

        Assert.InRange(Client.Feet.Y - floor.Y, 2.97, 3.03);
        Assert.Equal(corrections, Client.Statistics.Corrections);
        Assert.Equal(7, _shown.Values.Sum(batch => batch.Instances.Length));

        var below = Client.PointAt(Eyes, -Vector3.UnitY)!.Value.Piece!.Value;
        Answer(() => Client.DismantlePiece(below));
        _rig.Run(1.5);

        Assert.InRange(Client.Feet.Y - floor.Y, -0.03, 0.03);
        Assert.DoesNotContain(_shown.Values.SelectMany(batch => batch.Instances.ToArray()), piece => piece.Id == below.Id);
    }

    [Fact]
    public void Trees_are_shown_stop_the_player_as_it_predicts_and_vanish_when_harvested()
    {
        Array.ForEach(_rig.Servers, server => server.Simulation.Plant(Plot.Content.AllPlants));
        _rig.RunUntil(() => _shown.Count > 0 && _batches.IsComplete);
        var trees = _shown.Values.SelectMany(batch => batch.Instances.ToArray().Select(
            tree => (tree.Id, Foot: batch.Origin.RelativeTo(Client.Origin) + tree.Placement.Position))).ToList();
        var (id, foot) = trees.MinBy(tree => Vector3.Distance(tree.Foot, Client.Feet));
        Assert.InRange(trees.Max(tree => Vector3.Distance(tree.Foot, Client.Feet)), 170, 250);

        WalkTo(foot, until: 2);
        var corrections = Client.Statistics.Corrections;
        for (var tick = 0; tick < 60; tick++)
        {
            _input = new PlayerInput(0, 127, Client.Heading(foot - Client.Feet).Yaw, 0, PlayerButtons.None);
            _rig.Run(1.0 / 90);
            Assert.True(Vector3.Distance(foot, Client.Feet) > 0.6);
        }

        _input = default;
        Assert.Equal(corrections, Client.Statistics.Corrections);

        Answer(() => Client.Harvest(Client.PointAt(Eyes, foot + Vector3.UnitY - Eyes)!.Value.Plant!));
        _rig.Run(0.5);

        Assert.Equal(224u, Client.Items[Plot.Content.ItemNamed("wood").Id]);
        Assert.Equal(trees.Count - 1, trees.Count(tree => Client.Scenery!.FindPlant(tree.Id) is not null));
        Assert.DoesNotContain(_shown.Values.SelectMany(batch => batch.Instances.ToArray()), tree => tree.Id == id);
    }

    private Vector3 Place(string kind, Vector3 aim, Vector3? from = null)
    {
        var site = Client.SiteFor(Plot.Content.PieceNamed(kind), from ?? Eyes, aim - (from ?? Eyes))!.Value;
        Assert.Equal((kind, ActionRefusal.None), (kind, site.Refusal));
        Answer(() => Client.Place(site));
        _rig.Run(0.3);
        return site.Placement.Position;
    }

    private void Answer(Action act)
    {
        var result = default(ActionResult?);
        Client.ActionAnswered += Note;
        act();
        _rig.RunUntil(() => result is not null);
        Client.ActionAnswered -= Note;
        Assert.Equal((ActionOutcome.Done, ActionRefusal.None), (result!.Value.Outcome, result.Value.Refusal));

        void Note(ActionResult answered) => result = answered;
    }

    private void WalkTo(Vector3 place, float until = 0.15f)
    {
        _rig.RunUntil(() =>
        {
            var way = (place - Client.Feet) with { Y = 0 };
            _input = new PlayerInput(0, (sbyte)(way.Length() > 1 ? 127 : 50), Client.Heading(way).Yaw, 0, PlayerButtons.None);
            return way.Length() < until;
        });
        _input = default;
        _rig.Run(0.3);
    }
}
