using System.Numerics;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Game;
using PlanetarySurvival.Native.Manifests;
using PlanetarySurvival.World.Content;
using static PlanetarySurvival.Native.Tests.PlayingTests;
using BuiltInAction = PlanetarySurvival.Engine.BuiltInAction;

namespace PlanetarySurvival.Native.Tests;

/// <summary>Pieces and plants, against the real simulation.</summary>
public sealed class SceneryTests
{
    private const Option Shown = Option.NoTerrain | Option.Scenery;
    private const int Wood = 256, Foundation = 1, Ramp = 2, Pine = 3;

    private const string Kinds = """
        {
          "items": [{ "number": 256, "name": "wood", "grams": 100, "stack": 200 }],
          "pieces": [
            {
              "number": 1, "name": "foundation", "slot": "floor", "takes": { "wood": 6 }, "strength": 600, "foundation": true,
              "boxes": [{ "size": [400, 200, 400], "at": [0, -100, 0], "colour": "#7d6a55" }]
            },
            {
              "number": 2, "name": "ramp", "slot": "inside", "takes": { "wood": 4 }, "strength": 300,
              "boxes": [{ "size": [160, 20, 400], "at": [10, 100, 30], "colour": "#8a6238", "tilt": 30 }]
            }
          ],
          "plants": [
            {
              "number": 3, "name": "pine", "perHectare": 60, "gives": { "wood": 24 }, "regrowsSeconds": 1200,
              "boxes": [{ "size": [50, 700, 50], "at": [0, 280, 0], "colour": "#5c4027" }]
            }
          ]
        }
        """;

    private static readonly GameDefinition Game = new(new Forest(Kinds));
    private static readonly string Manifest = GameManifest.Of(Game).ToJson();

    private readonly Dictionary<uint, (Batch Batch, BatchInstance[] Instances)> _batches = [];

    private IEnumerable<(Batch Batch, BatchInstance Instance, Vector3 Foot)> Instances =>
        from one in _batches.Values
        from instance in one.Instances
        select (one.Batch, instance, To(one.Batch.Position) + To(instance.Foot.Position));

    [Theory]
    [MemberData(nameof(AllAxes), MemberType = typeof(PlayingTests))]
    public void A_player_harvests_a_tree_and_builds_with_its_wood(Axes axes, float[] x, float[] y, float[] z, float metre)
    {
        using var scene = Play(Shown, axes);
        var (client, up) = (scene.Client, new Vector3(y));
        scene.RunUntil(() => Instances.Any(one => Vector3.Distance(one.Foot, Feet()) > 100 * metre));
        var tree = Instances.MinBy(one => Vector3.Distance(one.Foot, Feet()));
        Assert.Equal((SceneryKind.Plant, Pine), (tree.Batch.Kind, tree.Batch.Number));

        // The trunk stops the player, as the client has predicted.
        WalkTo(tree.Foot, until: 2);
        var corrections = client.Statistics.Corrections;
        for (var tick = 0; tick < 90; tick++)
        {
            scene.Controls = new Controls { Forward = 1, Look = From(tree.Foot - Feet()) };
            scene.Run(1);
            Assert.True(Vector3.Distance(tree.Foot, Feet()) > 0.45 * metre);
        }

        scene.Controls = default;
        scene.Run(45);
        Assert.Equal(corrections, client.Statistics.Corrections);

        Assert.True(client.PointAt(From(Eyes()), From(tree.Foot + up * metre - Eyes()), out var target));
        Assert.Equal((tree.Instance.Id, SceneryKind.Plant, Pine), (target.Id, target.Kind, target.Number));
        Do(new BuiltInAction { Kind = ActKind.Harvest, Target = target.Id });
        scene.RunUntil(() => Instances.All(one => one.Instance.Id != target.Id) && client.GetItems() is [{ Number: Wood, Units: 24 }]);

        var shift = To(client.Recentre());
        foreach (var (number, one) in _batches.ToArray())
            _batches[number] = (one.Batch with { Position = From(To(one.Batch.Position) + shift) }, one.Instances);
        var site = default(Site);
        var look = Enumerable.Range(0, 12).Select(i => MathF.Sin(i) * new Vector3(x) + MathF.Cos(i) * new Vector3(z)).First(
            way => client.TryGetSite(Foundation, From(Eyes()), From(way - 0.45f * up), out site) && site.Refusal == Refusal.None);
        Assert.Equal(1, Vector3.Dot(Vector3.Transform(new Vector3(z), To(site.Foot.Rotation)), look), 0.01);
        var id = Do(site.Action).Body;
        AssertShown(id, site);

        var above = To(site.Foot.Position) + up * metre;
        Assert.True(client.TryGetSite(Ramp, From(above), From(look - 3 * up), out var onTop));
        var ramp = Do(onTop.Action).Body;
        AssertShown(ramp, onTop);
        Do(new BuiltInAction { Kind = ActKind.DismantlePiece, Target = ramp });
        scene.RunUntil(() => Instances.All(one => one.Instance.Id != ramp));

        Do(new BuiltInAction { Kind = ActKind.StrikePiece, Target = id });
        scene.RunUntil(() => Instances.Single(one => one.Instance.Id == id) is { Instance.Damage: 1, Batch.Strength: 600 });
        Assert.True(client.PointAt(From(above), From(-up), out target));
        Assert.Equal((id, Scene.Player.Value, SceneryKind.Piece, 1u), (target.Id, target.Owner, target.Kind, target.Damage));
        Assert.Equal(0, Vector3.Distance(To(target.Position), To(site.Foot.Position)), 0.02 * metre);
        Do(new BuiltInAction { Kind = ActKind.MendPiece, Target = id });
        scene.RunUntil(() => Instances.Single(one => one.Instance.Id == id).Instance.Damage == 0);

        Vector3 Feet() => To(client.Player.Feet);

        Vector3 Eyes() => Feet() + 1.6f * metre * up;

        void WalkTo(Vector3 place, float until) => scene.RunUntil(() =>
        {
            scene.Controls = new Controls { Forward = 1, Look = From(place - Feet()) };
            return Vector3.Distance(place, Feet()) < until * metre;
        });

        ActionResult Do(BuiltInAction action)
        {
            var result = scene.Await(EventKind.Action, client.Act(action)).Event.Result;
            Assert.Equal((action.Kind, Outcome.Done, Refusal.None), (result.Kind, result.Outcome, result.Refusal));
            return result;
        }

        void AssertShown(ulong piece, Site preview)
        {
            scene.RunUntil(() => Instances.Any(one => one.Instance.Id == piece));
            var (batch, instance, foot) = Instances.Single(one => one.Instance.Id == piece);
            Assert.Equal((SceneryKind.Piece, preview.Action.Number), (batch.Kind, batch.Number));
            Assert.Equal(0, Vector3.Distance(foot, To(preview.Foot.Position)), 0.01 * metre);
            Assert.Equal(1, Math.Abs(Quaternion.Dot(To(instance.Foot.Rotation), To(preview.Foot.Rotation))), 0.001);
        }
    }

    [Theory]
    [MemberData(nameof(AllAxes), MemberType = typeof(PlayingTests))]
    public void The_kinds_have_names_items_and_boxes_before_a_login(Axes axes, float[] x, float[] y, float[] z, float metre)
    {
        using var scene = new Scene(Manifest, Shown, axes);
        var (client, right, up, forward) = (scene.Client, new Vector3(x), new Vector3(y), new Vector3(z));

        Assert.Equal(("ramp", "pine"), (client.GetText(TextKind.Piece, Ramp), client.GetText(TextKind.Plant, Pine)));
        Assert.Null(client.GetText(TextKind.Piece, 256 + Ramp));
        Assert.True(client.GetItems(ItemsKind.Piece, Ramp) is [{ Number: Wood, Units: 4 }]);
        Assert.True(client.GetItems(ItemsKind.Plant, Pine) is [{ Number: Wood, Units: 24 }]);
        Assert.True(client.GetBoxes(SceneryKind.Plant, Ramp).IsEmpty);
        Assert.False(client.TryGetSite(Foundation, default, From(up), out _));

        var box = Assert.Single(client.GetBoxes(SceneryKind.Piece, Ramp).ToArray());
        Assert.Equal((0x8a6238u, 1), (box.Colour, box.IsSolid));
        Assert.Equal(0, Vector3.Distance(To(box.Centre.Position) / metre, 0.1f * right + up + 0.3f * forward), 0.001);
        Assert.Equal(0, Vector3.Distance(To(box.HalfExtents) / metre, Vector3.Abs(0.8f * right + 0.1f * up + 2 * forward)), 0.001);
        Assert.Equal(0.5, Vector3.Dot(Vector3.Transform(forward, To(box.Centre.Rotation)), up), 0.001);
    }

    [Theory]
    [InlineData(Option.NoTerrain, Kinds)]
    [InlineData(Shown, "{}")]
    public void A_host_that_cannot_show_pieces_and_plants_is_told_to_update(Option options, string kinds)
    {
        using var scene = new Scene(GameManifest.Of(new GameDefinition(new Forest(kinds))).ToJson(), options);
        scene.Simulate(Game);
        scene.LogIn();

        scene.Client.Connect();

        scene.RunUntil(() => scene.Client.Player.State == State.Failed);
        Assert.Equal(Reason.UpdateNeeded, scene.Client.Player.Reason);
        Assert.Contains("update", scene.Client.GetText(TextKind.Problem), StringComparison.OrdinalIgnoreCase);
        var refusal = Assert.Throws<PlanetaryException>(() => scene.Client.Act(new BuiltInAction { Kind = ActKind.Harvest }));
        Assert.Equal(Status.WrongState, refusal.Status);
    }

    [Fact]
    public void A_host_without_a_display_plays_and_gets_no_batches()
    {
        using var scene = Play(Shown | Option.NoBatches);

        scene.Run(200);

        Assert.Equal(State.Playing, scene.Client.Player.State);
        Assert.DoesNotContain(scene.Events, one => one.Event.Kind == EventKind.BatchChanged);
    }

    [Fact]
    public void Another_login_removes_all_batches()
    {
        using var scene = Play(Shown);
        scene.RunUntil(() => _batches.Count > 0);
        var number = _batches.Keys.First();
        scene.Client.Leave();
        scene.RunUntil(() => scene.Client.Player.State == State.Left);

        scene.Finish(scene.Client.LogIn("ada", Scene.Password));

        Assert.Empty(_batches);
        Assert.Equal(Status.StaleHandle, Assert.Throws<PlanetaryException>(() => scene.Client.GetBatch(number, out _).Length).Status);
    }

    [Fact]
    public void Extreme_rays_and_actions_cause_no_internal_error()
    {
        using var scene = Play(Shown);
        float[] reals = [0, 1, -1, 1e-30f, 1e6f, -8000, 1e19f, 3e38f, float.NaN];
        var random = new Random(16);

        for (var i = 0; i < 600; i++)
        {
            var action = new BuiltInAction { Kind = ActKind.PlacePiece + i % 5, Target = (ulong)random.NextInt64() >> i, Place = Any() };
            Try(() => scene.Client.PointAt(Any(), Any(), out _));
            Try(() => scene.Client.TryGetSite(random.Next(4), Any(), Any(), out _));
            Try(() => scene.Client.Act(action with { Number = random.Next(4) }));
            scene.Run(1);
        }

        Assert.Equal(State.Playing, scene.Client.Player.State);

        Vec3 Any() => new(reals[random.Next(reals.Length)], reals[random.Next(reals.Length)], reals[random.Next(reals.Length)]);

        static void Try(Action call) =>
            Assert.True(Record.Exception(call) is null or PlanetaryException { Status: Status.InvalidArgument }, Library.LastError);
    }

    private Scene Play(Option options, Axes axes = Axes.Unity)
    {
        var scene = new Scene(Manifest, options, axes);
        scene.Simulate(Game);
        scene.OnEvent = next =>
        {
            if (next.Kind == EventKind.BatchRemoved)
                Assert.True(_batches.Remove(next.Number));
            if (next.Kind != EventKind.BatchChanged)
                return;

            var instances = scene.Client.GetBatch(next.Number, out var batch).ToArray();
            Assert.Equal(next.Value, instances.Length);
            _batches[next.Number] = (batch, instances);
        };
        scene.Play();
        return scene;
    }

    private sealed class Forest(string kinds) : IGame
    {
        public string Name => "Forest";

        public void Define(GameBuilder game) => game.Content(GameContent.Standard.Extend(kinds));
    }
}
