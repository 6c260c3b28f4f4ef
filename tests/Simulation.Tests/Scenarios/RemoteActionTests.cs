using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Players who stand in one region and dig, fill and take in the next.</summary>
public class RemoteActionTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Who_reaches_over_a_face_digs_fills_and_takes_there(int servers)
    {
        var mesh = new Scenario(servers, seed: 31);
        mesh.Run(100);
        var before = mesh.Material();
        var (client, way) = StandingBeforeTheFace(mesh);
        var home = client.Last.Region;

        var dug = Do(mesh, client, new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 16, way, 0, 0, 0));
        Assert.Equal(ActionRefusal.None, dug.Refusal);
        Assert.True(dug.Gained.Total > 0);
        Assert.Equal(dug.Gained, client.Last.Inventory);

        var most = Most(client.Last.Inventory);
        var carried = client.Last.Inventory[(int)most];
        var filled = Do(mesh, client, new PlayerAction(PlayerActionKind.Fill, Hand.Left, most, 8, way, 0, 0, 0));
        Assert.Equal(ActionRefusal.None, filled.Refusal);
        Assert.Equal(carried - filled.Spent, client.Last.Inventory[(int)most]);

        var place = WorldPosition.From(home.Origin, client.Last.Body.Position).Offset(way, 1024, 0);
        mesh.Lay(mesh.RegionAt(place)!.Region, EntityRecord.AtRest(new World.Bodies.BodyId(77), Material.Iron, 640, place));
        before[(int)Material.Iron] += 640;
        mesh.Run(60);
        var taken = Do(mesh, client, new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, 77));
        Assert.Equal((ActionRefusal.None, 77ul, 640u), (taken.Refusal, taken.Body, taken.Gained[(int)Material.Iron]));

        Assert.Equal(home, client.Last.Region);
        Assert.Equal(before, mesh.Material());
    }

    [Fact]
    public void Who_reaches_for_what_cannot_be_reached_is_told_and_keeps_everything()
    {
        var mesh = new Scenario(servers: 3, seed: 32);
        mesh.Run(100);
        var (client, way) = StandingBeforeTheFace(mesh);
        Do(mesh, client, new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 8, 0, 0, 3000, 0));
        var (carried, before) = (client.Last.Inventory, mesh.Material());
        foreach (var (a, b) in new[] { (0, 1), (1, 2), (2, 0) })
            mesh.Cut($"game-server-{a}", $"game-server-{b}", 1000);

        foreach (var kind in new[] { PlayerActionKind.Dig, PlayerActionKind.Fill })
            Assert.Equal(ActionRefusal.Unreachable, Do(mesh, client, new PlayerAction(kind, Hand.Right, default, 16, way, 0, 0, 0)).Refusal);
        Assert.Equal(carried, client.Last.Inventory);
        Assert.Equal(before, mesh.Material());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_dig_or_fill_either_moves_material_or_is_refused_and_changes_no_terrain(bool isBeyondTheFace)
    {
        var mesh = new Scenario(servers: 1, seed: 33);
        mesh.Run(100);
        var (client, way) = StandingBeforeTheFace(mesh);
        var x = isBeyondTheFace ? way : (short)(-way / 2);
        var player = mesh.Acting().SelectMany(owned => owned.Region.Players).Single();

        // One unit cannot replace a voxel that is partly of another material.
        foreach (var units in (uint[])[0, 1])
        {
            player.Inventory[(int)Material.Titanium] = units;
            var filled = Do(mesh, client, new PlayerAction(PlayerActionKind.Fill, Hand.Right, Material.Titanium, 16, x, 0, 0, 0));
            Assert.Equal(ActionRefusal.NotCarried, filled.Refusal);
            Assert.Equal(units, client.Last.Inventory[(int)Material.Titanium]);
            Assert.Empty(client.Ground.Chunks);
        }

        var refusals = new HashSet<ActionRefusal>();
        for (short y = 3000; y >= 0; y -= 150)
        {
            var dug = Do(mesh, client, new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 16, x, y, 0, 0));
            Assert.Equal(dug.Refusal == ActionRefusal.None, dug.Gained.Total > 0);
            Assert.Equal(client.Last.Inventory.Total > 1, client.Ground.Chunks.Any());
            refusals.Add(dug.Refusal);
        }

        Assert.Equal([ActionRefusal.None, ActionRefusal.Nothing], refusals.Order());
    }

    /// <summary>Kills, cuts, moves and slow answers at random.</summary>
    [Fact]
    [Trait("Tier", "2")]
    public void Random_trouble_neither_loses_nor_doubles_what_is_dug_beyond_a_face()
    {
        var (done, seeds) = (0, Sweep.Seeds(0, 25));
        foreach (var seed in seeds)
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed) { LinkTicksMax = random.Next(0, 6), DatabaseTicksMax = random.Next(1, 10) };
            mesh.Run(60);
            var before = mesh.Material();
            var clients = Enumerable.Range(1, 6).Select(i => Reacher(mesh, (ulong)i)).ToArray();
            mesh.Run(180);
            for (var round = 0; round < 6; round++)
            {
                mesh.Run(random.Next(30, 200));
                WalkersTests.Trouble(mesh, random);
            }

            mesh.Run(90 * 10);
            DiggersTests.Settle(mesh, clients);
            Assert.True(before.SequenceEqual(mesh.Material()), $"{mesh.At}: {string.Join(' ', before)} became {string.Join(' ', mesh.Material())}");
            done += clients.Sum(client => client.Answers.Values.Count(answer => answer.Refusal == ActionRefusal.None));
        }

        Assert.True(done > 10 * seeds.Length);
    }

    [Fact]
    public void Every_action_across_a_border_gets_a_true_answer_while_both_regions_migrate()
    {
        var mesh = new Scenario(servers: 3, seed: 34, hasDisks: true);
        mesh.Run(100);
        var (client, way) = StandingBeforeTheFace(mesh);
        RegionId[] regions = [client.Last.Region, mesh.RegionAt(client.Place.Offset(way, 0, 0))!.Region];
        var first = client.Made / 16 + 1;
        client.Behaviour = sequence => sequence % 16 != 0 ? default : new PlayerInput(0, 0, 0, 0, 0, new PlayerAction(
            sequence % 32 == 0 ? PlayerActionKind.Dig : PlayerActionKind.Fill, Hand.Right, Most(client.Last.Inventory), 12, way, 0, 0, 0));

        for (var i = 0; i < 24; i++)
        {
            mesh.Move(regions[i % 2]);
            mesh.Run(75);
        }

        DiggersTests.Settle(mesh, [client]);
        var answers = client.Answers.Values;
        Assert.InRange(mesh.Happenings.OfType<RegionHandedOver>().Count(), 20, 24);
        Assert.Equal(client.Made / 16 + 1 - first, answers.Count);
        Assert.DoesNotContain(answers, answer => answer.Refusal == ActionRefusal.Unreachable);
        Assert.InRange(answers.Count(answer => answer.Refusal == ActionRefusal.None), answers.Count / 2, answers.Count);
        Assert.Equal(answers.Sum(answer => (long)answer.Gained.Total - answer.Spent), (long)client.Last.Inventory.Total);
    }

    /// <summary>Walks a little to and fro, and works 4 m away.</summary>
    private static ScriptedPlayer Reacher(Scenario mesh, ulong id)
    {
        var client = mesh.Join(id);
        client.Behaviour = sequence =>
        {
            var heading = (ushort)(sequence / 200 * 32768 + id * 8192);
            return new PlayerInput(0, (sbyte)(sequence % 200 < 80 ? 127 : 0), heading, 0, 0, sequence % 20 == 0 ? Action() : default);

            PlayerAction Action()
            {
                var place = WorldPosition.From(client.Last.Region.Origin, client.Last.Body.Position);
                var (x, z) = ((short)(place.X < 0 ? 4000 : -4000), (short)(sequence * 53 % 5 * 300));
                return (sequence / 20 % 4) switch
                {
                    0 or 1 => new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 12, x, 0, z, 0),
                    2 => new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, mesh.LumpNear(place.Offset(x, 0, z))),
                    _ => new PlayerAction(PlayerActionKind.Fill, Hand.Left, Most(client.Last.Inventory), 10, x, 0, z, 0),
                };
            }
        };
        return client;
    }

    /// <summary>Three metres before the face between east and west, in its own region.</summary>
    /// <returns>The client, and the way over the face: 4.6 m in units.</returns>
    internal static (ScriptedPlayer Client, short Way) StandingBeforeTheFace(Scenario mesh)
    {
        var client = mesh.Join(1);
        mesh.Run(60);
        var player = mesh.Acting().SelectMany(owned => owned.Region.Players).Single(player => player.Id == client.Id);
        var side = Math.Sign(player.Place.X);
        var place = player.Place with { X = side * 3 * WorldPosition.UnitsPerMetre, Z = Math.Sign(player.Place.Z) * 20 * WorldPosition.UnitsPerMetre };
        player.Body = player.Body with { Position = place.RelativeTo(player.Region.Origin) + new Vector3(0, 1, 0) };
        mesh.Run(200);
        return (client, (short)(side * -4600));
    }

    private static Material Most(Inventory inventory) => (Material)Enumerable.Range(0, Inventory.MaterialCount).MaxBy(i => inventory[i]);

    /// <summary>One action, and its answer.</summary>
    internal static ActionAnswer Do(Scenario mesh, ScriptedPlayer client, PlayerAction action)
    {
        var sequence = (uint)client.Made + 20;
        client.Behaviour = now => now == sequence ? new PlayerInput(0, 0, 0, 0, 0, action) : default;
        mesh.Run(200);
        return client.Answers[sequence];
    }
}
