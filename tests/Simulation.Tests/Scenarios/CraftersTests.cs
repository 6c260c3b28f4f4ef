using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// Players make things and learn while they walk over borders and servers die. What they have in the end follows from their inputs alone: so what was done
/// twice, in another order, or not at all shows.
/// </summary>
public class CraftersTests
{
    private const uint InputsPerAction = 20;
    private static readonly GameContent Content = GameContent.Standard;

    [Fact]
    public void Who_walks_over_borders_has_made_and_learned_everything_once()
    {
        var mesh = new Scenario(servers: 3, seed: 31);
        var client = Crafter(mesh, 1);
        mesh.Run(90 * 60);
        Settle(mesh, [client]);

        Assert.True(mesh.TransfersBetweenServers >= 2, $"{mesh.TransfersBetweenServers} transfers");
        AssertAsItsInputsMake(mesh, client);
        Assert.Equal(Content.Technologies.Count, BitOperations.PopCount(client.Last.Progress.Technologies));
        Assert.All(Content.Items, kind => Assert.True(client.Last.Inventory[kind.Item.Number] > 0, $"It has no {kind.Name}."));
    }

    [Fact]
    [Trait("Tier", "2")]
    public void Random_trouble_neither_undoes_nor_repeats_what_was_made()
    {
        foreach (var seed in Sweep.Seeds(0, 15))
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed) { LinkTicksMax = random.Next(0, 6), DatabaseTicksMax = random.Next(1, 10) };
            var clients = Enumerable.Range(1, 4).Select(i => Crafter(mesh, (ulong)i)).ToArray();
            for (var round = 0; round < 6; round++)
            {
                mesh.Run(random.Next(60, 300));
                WalkersTests.Trouble(mesh, random);
            }

            mesh.Run(90 * 10);
            Settle(mesh, clients);
            Assert.All(clients, client => AssertAsItsInputsMake(mesh, client));
        }
    }

    [Fact]
    public void What_was_made_and_learned_is_there_after_everything_was_killed_and_started_again()
    {
        var mesh = new Scenario(servers: 3, seed: 32, hasDisks: true);
        var client = Crafter(mesh, 1);
        mesh.Run(90 * 10);
        var before = client.SafeMax;
        TotalCrashTests.KillAll(mesh);
        mesh.Run(90 * 15);
        Settle(mesh, [client]);

        Assert.True(mesh.Replays > 0 && before > 0 && client.SafeMax > before, $"{mesh.At}: {before} and then {client.SafeMax} were safe");
        AssertAsItsInputsMake(mesh, client);
    }

    [Fact]
    public void Who_carries_too_much_can_only_lay_things_down()
    {
        var mesh = new Scenario(servers: 1, seed: 33);
        var client = mesh.Join(1);
        mesh.Run(200);
        var lump = mesh.AllLumps().First().Body.Id.Value;
        Give(mesh, client, [(Material.Iron, Content.CarriedGramsMax / 250 + 1)], default);
        mesh.Run(30);

        Assert.Equal(ActionRefusal.Overloaded, Do(mesh, client, new(PlayerActionKind.Dig, Hand.Right, default, 16, 0, -600, 1500, 0)).Refusal);
        Assert.Equal(ActionRefusal.Overloaded, Do(mesh, client, new(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, lump)).Refusal);
        Assert.Equal(ActionRefusal.None, Do(mesh, client, new(PlayerActionKind.Drop, Hand.Right, Material.Iron, 1, 0, 1200, 1500, 0)).Refusal);
        Assert.Equal(ActionRefusal.None, Do(mesh, client, new(PlayerActionKind.Dig, Hand.Right, default, 16, 0, -600, 1500, 0)).Refusal);
        Assert.InRange(client.Last.Progress.Experience, 1u, 20u);
    }

    [Fact]
    public void What_was_made_can_be_laid_down_and_picked_up()
    {
        var mesh = new Scenario(servers: 1, seed: 34);
        var client = mesh.Join(1);
        var motor = Content.Items.Single(kind => kind.Name == "motor");
        Give(mesh, client, [(motor.Item, 5)], default);
        mesh.Run(30);

        var dropped = Do(mesh, client, new(PlayerActionKind.Drop, Hand.Right, motor.Item, 3, 0, 1200, 1500, 0));

        Assert.Equal((ActionRefusal.None, 3u), (dropped.Refusal, dropped.Spent));
        Assert.Equal(2u, client.Last.Inventory[motor.Item.Number]);
        var lump = Assert.Single(mesh.AllLumps(), lump => lump.Body.Id.Value == dropped.Body);
        Assert.Equal((motor.Item, 3u, 3 * motor.Grams / 1000f), (lump.Item, lump.Units, lump.Body.MassKilograms));

        var taken = Do(mesh, client, new(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, dropped.Body));
        Assert.Equal((ActionRefusal.None, 3u), (taken.Refusal, taken.Gained[motor.Item.Number]));
        Assert.Equal(5u, client.Last.Inventory[motor.Item.Number]);
    }

    /// <summary>Walks about, and now learns something, now makes something: also what it cannot.</summary>
    private static ScriptedPlayer Crafter(Scenario mesh, ulong id)
    {
        var client = mesh.Join(id);
        Give(mesh, client, Begun, BegunProgress);
        var from = (uint)client.Made;
        client.Behaviour = sequence =>
        {
            var leg = (sequence + (uint)id * 211) / 900;
            var (turn, random) = (sequence / InputsPerAction, new Random((int)sequence));
            var action = sequence < from + 10 || sequence % InputsPerAction != 0 ? default
                : turn % 4 == 0 ? Action(PlayerActionKind.Learn, Content.Technologies[random.Next(Content.Technologies.Count)].Number, 0)
                : Action(PlayerActionKind.Craft, Content.Recipes[random.Next(Content.Recipes.Count)].Number, (byte)random.Next(1, 5));
            return new PlayerInput(0, 127, (ushort)(leg * 16384 + id * 97), 0, PlayerButtons.Run, action);
        };
        return client;
    }

    private static (Item Item, uint Units)[] Begun =>
        [.. Content.Items.Where(kind => kind.Item.IsMaterial).Select(kind => (kind.Item, 2000u))];

    private static Progress BegunProgress => new((uint)Content.Technologies.Sum(technology => technology.Experience), 0);

    internal static void Give(Scenario mesh, ScriptedPlayer client, (Item Item, uint Units)[] items, Progress progress)
    {
        while (client.Last.AppliedInput == 0)
            mesh.Run(1);
        var player = mesh.Acting().SelectMany(owned => owned.Region.Players).Single(player => player.Id == client.Id);
        player.Inventory = default;
        foreach (var (item, units) in items)
            player.Inventory[item.Number] = units;
        player.Progress = progress;
        player.Changed = player.Unsaved = true;
    }

    private static PlayerAction Action(PlayerActionKind kind, int number, byte times) => new(kind, Hand.Right, default, times, 0, 0, 0, (ulong)number);

    internal static ActionAnswer Do(Scenario mesh, ScriptedPlayer client, PlayerAction action)
    {
        var acts = (uint)client.Made + PlayerAction.TicksBetween;
        client.Behaviour = sequence => sequence == acts ? new PlayerInput(0, 0, 0, 0, 0, action) : default;
        mesh.Run(60);
        return client.Answers[acts];
    }

    private static void Settle(Scenario mesh, ScriptedPlayer[] clients)
    {
        foreach (var client in clients)
            client.IsDone = true;
        mesh.Run(90 * 12);
    }

    private static void AssertAsItsInputsMake(Scenario mesh, ScriptedPlayer client)
    {
        var (inventory, progress) = (new Inventory(), BegunProgress);
        foreach (var (item, units) in Begun)
            inventory[item.Number] = units;
        for (var sequence = 1u; sequence <= client.Made; sequence++)
            CraftRules.Apply(Content, client.Input(sequence).Action, ref inventory, ref progress);

        Assert.True(client.Made == client.Last.AppliedInput, $"{mesh.At}: {client.Id} applied {client.Last.AppliedInput} of {client.Made}");
        Assert.True(
            (inventory, progress) == (client.Last.Inventory, client.Last.Progress),
            $"{mesh.At}: {client.Id} has {client.Last.Inventory.Total} and {client.Last.Progress}, not {inventory.Total} and {progress}");
    }
}
