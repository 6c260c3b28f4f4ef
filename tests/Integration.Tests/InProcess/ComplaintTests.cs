using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>From a base on a border and a falling-out between friends to what an operator does about it, through the SDK and <c>ops</c>.</summary>
[Trait("Tier", "2")]
public sealed class ComplaintTests
{
    private const int Iron = (int)Material.Iron;

    private static readonly (StructureKind Kind, float Z)[] Line =
        [(FactoryPlan.Kind("storage"), -1.8f), (FactoryPlan.Kind("conveyor"), 1), (FactoryPlan.Kind("storage"), 3.8f)];

    [Fact]
    public async Task An_operator_finds_out_who_emptied_a_storage_and_deals_with_the_player()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        var x = EvenGround();
        var carried = new Inventory();
        foreach (var (kind, _) in Line)
        {
            for (var item = 0; item < Inventory.ItemCount; item++)
                carried[item] += kind.Takes[item];
        }

        carried[Iron] = 640;
        await using var owner = await Walker.EnterAsync(mesh, "complaint-owner", spawn: Spawn.At(x - 2, 0.5) with { Carried = carried });
        await using var thief = await Walker.EnterAsync(mesh, "complaint-thief", spawn: Spawn.At(x + 2, 1));
        owner.Behaviour = thief.Behaviour = _ => default;
        var built = new List<BodyId>();
        foreach (var (kind, z) in Line)
            built.Add(new BodyId((await DoAsync(owner, client => client.Build(Above(client, Spawn.At(x, z).Place), kind))).Body));
        await DoAsync(owner, client => client.Store(built[0], Material.Iron, 640));
        await Wait.UntilAsync(async () => (await DoAsync(owner, client => client.Open(built[2]))).Contents[Iron] > 0, "iron crosses the border");

        Assert.Equal(ActionRefusal.NotOwner, (await FetchAsync()).Refusal);
        await owner.Login.AddFriendAsync("complaint-thief");
        await Wait.UntilAsync(async () => (await FetchAsync()).Outcome == ActionOutcome.Done, "the friend fetches");
        await DoAsync(thief, client => client.Drop(client.Feet + new Vector3(1, 0.5f, 0), Material.Iron, 64));

        var near = FormattableString.Invariant($"{x},{Spawn.At(x, 0).Place.Y / 1024},0");
        await Wait.UntilAsync(
            async () => (await mesh.OpsAsync("history", "--near", near)).Contains("complaint-thief", StringComparison.Ordinal), "the history");
        Assert.Matches("complaint-thief.+fetched.+storage.+complaint-owner.+64 iron", await mesh.OpsAsync("history", "--by", "complaint-thief"));

        var away = Spawn.At(-400, 400).Place;
        Assert.StartsWith(
            "Moved", await mesh.OpsAsync("teleport", "complaint-thief", $"-400,{away.Y / 1024 - 2},400", "--wait", "180"), StringComparison.Ordinal);
        await thief.UntilAsync(client => client.Position.DistanceMetres(away) < 2, "is far away");
        Assert.True((await thief.Login.ReturnToSpawnAsync()).IsAccepted);

        Assert.Contains("Gone: 0 structures and 1 item drop.", await RemoveAsync("complaint-thief"), StringComparison.Ordinal);
        Assert.Contains("Gone: 3 structures and 0 item drops.", await RemoveAsync("complaint-owner"), StringComparison.Ordinal);
        Assert.Equal(ActionRefusal.Gone, (await owner.DoAsync(client => client.Open(built[0]))).Refusal);
        await thief.UntilAsync(client => client.Position.DistanceMetres(client.Planet!.SpawnPlace(client.Player)) < 5, "is at its spawn point");
        await Wait.UntilAsync(async () => !(await thief.Login.ReturnToSpawnAsync()).IsAccepted, "the cool-down");

        Task<ActionResult> FetchAsync() => thief.DoAsync(client => client.Fetch(built[0], Material.Iron, 64));
        Task<string> RemoveAsync(string player) => mesh.OpsAsync("remove", "--owner", player, "--yes", "--wait", "180");
    }

    // Along the border z = 0.
    private static int EvenGround()
    {
        var field = new World.Voxels.VoxelField(Spawn.DefaultPlanet);
        return Enumerable.Range(150, 200).First(x => Line.All(
            part => BuildRules.Check(field, BuildRules.Standing(part.Kind, new BodyId(1), Spawn.At(x, part.Z).Place, yaw: 0)) == ActionRefusal.None));
    }

    private static Vector3 Above(GameClient client, WorldPosition ground) => ground.RelativeTo(client.Origin) + 0.4f * Vector3.UnitY;

    private static async Task<ActionResult> DoAsync(Walker walker, Func<GameClient, uint> action)
    {
        var result = await walker.DoAsync(action);
        Assert.Equal((ActionOutcome.Done, ActionRefusal.None), (result.Outcome, result.Refusal));
        return result;
    }
}
