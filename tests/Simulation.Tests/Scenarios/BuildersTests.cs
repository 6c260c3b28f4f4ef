using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// Players build a storage and keep things in it. Those of <see cref="DiggersTests"/> do so too: thus other tests have
/// structures in all kinds of trouble.
/// </summary>
public class BuildersTests
{
    private const int Iron = (int)Material.Iron;
    private const int Soil = (int)Material.Soil;
    private static readonly GameContent Content = GameContent.Standard;
    private static readonly StructureKind Storage = Content.Structures.Single(kind => kind.Name == "storage");

    [Fact]
    public void What_is_kept_in_a_storage_comes_back_and_so_does_what_it_was_built_of()
    {
        var mesh = new Scenario(servers: 1, seed: 41);
        var client = Builder(mesh, 1);
        var (material, carried) = (mesh.Material(), client.Last.Inventory);

        var storage = Build(mesh, client).Body;
        var stored = Do(mesh, client, PlayerActionKind.Store, storage, Material.Iron, 3);
        Assert.Equal((ActionRefusal.None, 192u, 192u), (stored.Refusal, stored.Spent, stored.Contents[Iron]));
        var fetched = Do(mesh, client, PlayerActionKind.Fetch, storage, Material.Iron, 1);
        Assert.Equal((ActionRefusal.None, 64u, 128u), (fetched.Refusal, fetched.Gained[Iron], fetched.Contents[Iron]));

        Assert.Equal(carried[Iron] - 128, client.Last.Inventory[Iron]);
        Assert.Equal(carried[Soil] - Storage.Takes[Soil], client.Last.Inventory[Soil]);
        Assert.Equal(material, mesh.Material());
        var seen = Assert.Single(client.BodiesSeen, body => body.Id.Value == storage);
        Assert.Equal((Storage.Item, client.Id), (seen.Item, seen.Owner));

        Assert.Equal(ActionRefusal.None, Do(mesh, client, PlayerActionKind.Dismantle, storage).Refusal);
        Assert.Equal(carried, client.Last.Inventory);
        Assert.DoesNotContain(client.BodiesSeen, body => body.Id.Value == storage);
        Assert.Equal(ActionRefusal.Gone, Do(mesh, client, PlayerActionKind.Store, storage).Refusal);
    }

    [Fact]
    public void Others_look_into_it_and_put_things_in_and_take_nothing_out()
    {
        var mesh = new Scenario(servers: 1, seed: 42);
        var (owner, other) = (Builder(mesh, 1), Builder(mesh, 2));
        var storage = Build(mesh, owner).Body;

        Assert.Equal(ActionRefusal.None, Do(mesh, other, PlayerActionKind.Store, storage, Material.Iron, 1).Refusal);
        Assert.Equal(64u, Do(mesh, other, PlayerActionKind.Store, storage).Contents[Iron]);
        Assert.Equal(ActionRefusal.NotOwner, Do(mesh, other, PlayerActionKind.Fetch, storage, Material.Iron, 1).Refusal);
        Assert.Equal(ActionRefusal.NotOwner, Do(mesh, other, PlayerActionKind.Dismantle, storage).Refusal);
        Assert.Equal(ActionRefusal.None, Do(mesh, owner, PlayerActionKind.Fetch, storage, Material.Iron, 1).Refusal);
    }

    [Fact]
    public void Nobody_digs_away_the_ground_that_bears_a_structure_or_fills_where_it_stands()
    {
        var mesh = new Scenario(servers: 1, seed: 48);
        var client = Builder(mesh, 1);
        Build(mesh, client);
        var material = mesh.Material();

        Assert.Equal(ActionRefusal.Blocked, Do(mesh, client, new(PlayerActionKind.Dig, Hand.Right, default, 16, 0, -600, -2000, 0)).Refusal);
        Assert.Equal(ActionRefusal.Blocked, Do(mesh, client, new(PlayerActionKind.Fill, Hand.Right, Material.Iron, 8, 0, 400, -2000, 0)).Refusal);
        Assert.Equal(material, mesh.Material());
        Assert.Equal(ActionRefusal.None, Do(mesh, client, new(PlayerActionKind.Dig, Hand.Right, default, 16, 0, -600, 2000, 0)).Refusal);
    }

    [Fact]
    public void Friends_take_things_out_and_leave_the_storage_where_it_is()
    {
        var mesh = new Scenario(servers: 1, seed: 47);
        var (owner, friend) = (Builder(mesh, 1), Builder(mesh, 2));
        var storage = Build(mesh, owner).Body;
        mesh.Friends[owner.Id] = [friend.Id];

        // A look, or a first try, asks who is a friend.
        var fetch = new PlayerAction(PlayerActionKind.Fetch, Hand.Right, Material.Iron, 1, 0, 0, 0, storage);
        Assert.Equal(ActionRefusal.TooSoon, Do(mesh, friend, fetch).Refusal);
        Assert.Equal(64u, Do(mesh, friend, PlayerActionKind.Store, storage, Material.Iron, 1).Spent);
        Assert.Equal(64u, Do(mesh, friend, fetch).Gained[Iron]);
        Assert.Equal(ActionRefusal.NotOwner, Do(mesh, friend, PlayerActionKind.Dismantle, storage).Refusal);
    }

    [Fact]
    [Trait("Tier", "2")]
    public void A_storage_that_is_struck_often_enough_falls_apart_into_all_that_it_was()
    {
        var mesh = new Scenario(servers: 1, seed: 49);
        var (owner, other) = (Builder(mesh, 1), Builder(mesh, 2));
        var storage = Build(mesh, owner).Body;
        Do(mesh, owner, PlayerActionKind.Store, storage, Material.Iron, 5);
        var material = mesh.Material();

        var struck = Do(mesh, other, PlayerActionKind.Strike, storage);
        Assert.Equal((ActionRefusal.None, 1u, 320u), (struck.Refusal, struck.Spent, struck.Contents[Iron]));
        Assert.Equal(2u, Do(mesh, owner, PlayerActionKind.Strike, storage).Spent);
        Assert.Equal(ActionRefusal.NotOwner, Do(mesh, other, PlayerActionKind.Mend, storage).Refusal);
        Assert.Equal((ActionRefusal.None, 0u), (Do(mesh, owner, PlayerActionKind.Mend, storage) is var mended ? mended.Refusal : default, mended.Spent));
        Assert.Equal(ActionRefusal.Nothing, Do(mesh, owner, PlayerActionKind.Mend, storage).Refusal);

        // All but the last blow.
        for (var blow = 1; blow < Storage.Strength; blow++)
            Do(mesh, other, PlayerActionKind.Strike, storage);
        var last = Do(mesh, other, PlayerActionKind.Strike, storage);
        Assert.Equal((ActionRefusal.None, 0u), (last.Refusal, last.Spent));
        Assert.DoesNotContain(mesh.AllLumps(), lump => lump.Structure is not null);
        Assert.Equal(material, mesh.Material());

        // It lies about for whoever takes it.
        mesh.Run(180);
        var iron = mesh.AllLumps().Single(lump => lump.Item.Number == Iron && lump.Units == 320);
        Assert.Equal(320u, Do(mesh, other, PlayerActionKind.Take, iron.Body.Id.Value).Gained[Iron]);
    }

    [Fact]
    public void Who_runs_against_a_storage_is_stopped_by_the_server_as_the_client_predicts()
    {
        var mesh = new Scenario(servers: 2, seed: 50);
        var client = Builder(mesh, 1);
        var storage = Build(mesh, client).Body;
        var stands = mesh.AllLumps().Single(lump => lump.Body.Id.Value == storage).Body;

        var structures = new SolidStructures();
        var seen = client.BodiesSeen.Single(body => body.Id.Value == storage);
        structures.Stand(seen.Id, Storage, seen.Place, seen.Rotation);
        var begun = client.Last;
        var (body, inventory, progress) = (begun.Body, begun.Inventory, begun.Progress);
        var field = mesh.Acting().First().World.Terrain.Field;
        var south = new PlayerInput(0, 127, 32768, 0, 0);
        client.Behaviour = _ => south;
        mesh.Run(180);

        for (var sequence = begun.AppliedInput + 1; sequence <= client.Last.AppliedInput; sequence++)
            PlayerStep.Apply(ref body, ref inventory, ref progress, client.Input(sequence), field, begun.Region.Origin, structures);
        Assert.Equal(begun.Region, client.Last.Region);
        Assert.Equal(body, client.Last.Body);
        Assert.InRange(WorldPosition.From(begun.Region.Origin, body.Position).DistanceMetres(stands.Place), 0.7, 1.2);
    }

    [Fact]
    public void What_cannot_be_is_refused_and_changes_nothing()
    {
        var mesh = new Scenario(servers: 1, seed: 43);
        var client = Builder(mesh, 1);
        var storage = Build(mesh, client).Body;
        var lump = Do(mesh, client, new PlayerAction(PlayerActionKind.Drop, Hand.Right, Material.Iron, 1, 0, 1200, 1000, 0)).Body;
        var (carried, material) = (client.Last.Inventory, mesh.Material());

        Assert.Equal(ActionRefusal.Blocked, Build(mesh, client).Refusal);
        Assert.Equal(ActionRefusal.Blocked, Build(mesh, client, z: 200).Refusal);
        Assert.Equal(ActionRefusal.Unsupported, Build(mesh, client, y: 2500).Refusal);
        Assert.Equal(ActionRefusal.OutOfReach, Build(mesh, client, z: -9000).Refusal);
        Assert.Equal(ActionRefusal.Impossible, Build(mesh, client, z: -2000, kind: 255).Refusal);
        Assert.Equal(ActionRefusal.Impossible, Do(mesh, client, PlayerActionKind.Take, storage).Refusal);
        Assert.Equal(ActionRefusal.Impossible, Do(mesh, client, PlayerActionKind.Store, lump).Refusal);
        Assert.Equal(ActionRefusal.NotCarried, Do(mesh, client, PlayerActionKind.Store, storage, Material.Titanium, 1).Refusal);
        Assert.Equal(ActionRefusal.Nothing, Do(mesh, client, PlayerActionKind.Fetch, storage, Material.Iron, 1).Refusal);
        Assert.Equal((carried, 1), (client.Last.Inventory, mesh.AllLumps().Count(lump => lump.Structure is not null)));
        Assert.Equal(material, mesh.Material());
    }

    [Fact]
    public void A_storage_holds_so_many_stacks_and_is_only_dismantled_by_who_can_carry_all_of_it()
    {
        var mesh = new Scenario(servers: 1, seed: 44);
        var client = Builder(mesh, 1);
        var storage = Build(mesh, client).Body;
        CraftersTests.Give(mesh, client, [(Material.Iron, 30_000)], default);

        var (full, size) = (Storage.Stacks * 1024, byte.MaxValue * 64u);
        Assert.Equal(size, Do(mesh, client, PlayerActionKind.Store, storage, Material.Iron, 255).Spent);
        Assert.Equal(full - size, Do(mesh, client, PlayerActionKind.Store, storage, Material.Iron, 255).Spent);
        Assert.Equal(ActionRefusal.Full, Do(mesh, client, PlayerActionKind.Store, storage, Material.Iron, 1).Refusal);
        Assert.Equal(ActionRefusal.Overloaded, Do(mesh, client, PlayerActionKind.Dismantle, storage).Refusal);
        Assert.Equal(30_000 - full, client.Last.Inventory[Iron]);

        Assert.Equal(ActionRefusal.None, Do(mesh, client, PlayerActionKind.Fetch, storage, Material.Iron, 32).Refusal);
        Assert.Equal(ActionRefusal.Overloaded, Do(mesh, client, PlayerActionKind.Dismantle, storage).Refusal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Who_reaches_for_a_storage_beyond_a_face_goes_over_first(int servers)
    {
        var mesh = new Scenario(servers, seed: 45);
        var storage = Build(mesh, Builder(mesh, 1, x: -5), x: 3500, z: 0).Body;
        var client = Builder(mesh, 3, x: 1);
        var home = client.Last.Region;
        Assert.Equal(64u, Do(mesh, client, PlayerActionKind.Store, storage, Material.Iron, 1).Spent);
        Assert.NotEqual(home.X, client.Last.Region.X);

        // From anywhere within reach. The player stays while it goes on working there, and then returns.
        client = Builder(mesh, 2, x: 3);
        Assert.Equal(64u, Do(mesh, client, PlayerActionKind.Store, storage, Material.Iron, 1).Spent);
        var epoch = client.Last.PlayerEpoch;
        for (var i = 0; i < 8; i++)
            Assert.Equal(128u, Do(mesh, client, PlayerActionKind.Store, storage).Contents[Iron]);
        Assert.Equal(epoch, client.Last.PlayerEpoch);
        mesh.Run(90 * 4);
        Assert.Equal(home.X, client.Last.Region.X);
    }

    [Theory]
    [InlineData("the owner dies")]
    [InlineData("all die")]
    [InlineData("it is divided")]
    [InlineData("it is divided and united")]
    [InlineData("it moves")]
    public void Whatever_happens_to_the_region_the_storage_has_what_was_put_in(string what)
    {
        var mesh = new Scenario(servers: 3, seed: 46, hasDisks: true);
        var client = Builder(mesh, 1);
        var storage = Build(mesh, client).Body;
        Do(mesh, client, PlayerActionKind.Store, storage, Material.Iron, 5);
        var (material, region) = (mesh.Material(), client.Last.Region);
        var owner = mesh.Regions.Single(view => view.Region == region).Owner!;

        Afflict(mesh, region, what);
        mesh.Run(90 * 12);
        if (what == "it is divided and united")
            Assert.True(mesh.TryUnite(region));
        mesh.Run(90 * 8);

        Assert.Equal(what == "it is divided", mesh.Regions.All(view => view.Region != region));
        Assert.True(what is not ("the owner dies" or "it moves") || mesh.Regions.Single(view => view.Region == region).Owner != owner);
        Assert.Equal(material, mesh.Material());
        Assert.Equal(320u, Do(mesh, client, PlayerActionKind.Store, storage).Contents[Iron]);
        Assert.Equal(ActionRefusal.None, Do(mesh, client, PlayerActionKind.Dismantle, storage).Refusal);
    }

    [Fact]
    public void A_structure_that_another_server_would_put_into_a_players_hands_is_not_heard_of()
    {
        var mesh = new Scenario(servers: 2, seed: 44);
        var client = Builder(mesh, 1);
        var storage = Build(mesh, client).Body;
        var built = mesh.AllLumps().Single(lump => lump.Body.Id.Value == storage);
        var (here, carried) = (mesh.Regions.Single(view => view.Region == client.Last.Region), client.Last.Inventory);
        var sender = mesh.Servers.Values.Single(node => node.Name != here.Owner);

        var frame = new byte[400];
        var writer = new WireWriter(frame);
        writer.Byte(EntityCommit.Kind);
        new TransferId(mesh.Regions.First(view => view.Owner == sender.Name).Region, 1, 1).Write(ref writer);
        writer.UInt64(here.Region.PartAt(here.Region.Origin, RegionId.LevelMax).Packed);
        new TransferPayload.Items(client.Id, 1).Write(ref writer, built);
        mesh.Servers[here.Owner!].Simulation.PeerMessage(sender.Name, sender.Incarnation, frame.AsSpan(0, writer.Length));
        mesh.Run(10);

        Assert.Equal(carried, client.Last.Inventory);
    }

    /// <summary>What can happen to a region, in words.</summary>
    internal static void Afflict(Scenario mesh, RegionId region, string what)
    {
        if (what == "the owner dies")
            mesh.Kill(mesh.Regions.Single(view => view.Region == region).Owner!);
        else if (what == "all die")
            TotalCrashTests.KillAll(mesh);
        else if (what == "it moves")
            mesh.Move(region);
        else
            mesh.Divide(region);
    }

    /// <summary>Stands 20 m from the faces, or x metres from one, and has soil and iron.</summary>
    private static ScriptedPlayer Builder(Scenario mesh, ulong id, int x = 20)
    {
        var client = mesh.Join(id);
        CraftersTests.Give(mesh, client, [(Material.Soil, 1000), (Material.Iron, 1000)], default);
        var player = mesh.Acting().SelectMany(owned => owned.Region.Players).Single(player => player.Id == client.Id);
        var place = player.Place with { X = x * WorldPosition.UnitsPerMetre, Z = (20 + 2 * (long)id) * WorldPosition.UnitsPerMetre };
        player.Body = player.Body with { Position = place.RelativeTo(player.Region.Origin) + new Vector3(0, 2, 0) };
        mesh.Run(300);
        return client;
    }

    private static ActionAnswer Build(
        Scenario mesh, ScriptedPlayer client, short x = 0, short y = 0, short z = -2000, ulong? kind = null) =>
        Do(mesh, client, new PlayerAction(PlayerActionKind.Build, Hand.Right, default, 0, x, y, z, kind ?? Storage.Item.Number));

    private static ActionAnswer Do(
        Scenario mesh, ScriptedPlayer client, PlayerActionKind kind, ulong target, Item item = default, byte size = 0) =>
        Do(mesh, client, new PlayerAction(kind, Hand.Right, item, size, 0, 0, 0, target));

    /// <summary>Once more if the player has to go over first: at the pole a face lies about as high as the ground.</summary>
    private static ActionAnswer Do(Scenario mesh, ScriptedPlayer client, PlayerAction action) =>
        CraftersTests.Do(mesh, client, action) is { Refusal: not ActionRefusal.Elsewhere } answer
            ? answer
            : CraftersTests.Do(mesh, client, action);
}
