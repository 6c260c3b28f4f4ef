using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>A client keeps its structures while their regions change servers.</summary>
public class ListedStructuresTests
{
    [Theory]
    [InlineData("the owner dies", true)]
    [InlineData("the owner dies", false)]
    [InlineData("it moves", true)]
    [InlineData("it moves", false)]
    [Trait("Tier", "2")]
    public void No_structure_flickers_or_is_sent_again(string what, bool isPlayersRegion)
    {
        var (mesh, player, town) = Settle();
        var listed = player.Client.Client.Surroundings.Listed;
        var version = listed.Version;
        var region = isPlayersRegion ? player.Player.Region.Id : RegionId.At(town[^1].Body.Place);
        var owner = mesh.Regions.Single(view => view.Region == region).Owner;

        BuildersTests.Afflict(mesh, region, what);
        mesh.Run(90 * 8, () => Assert.Equal(town.Length, listed.All.Count));

        Assert.NotEqual(owner, mesh.Regions.Single(view => view.Region == region).Owner);
        Assert.True(!isPlayersRegion || player.Client.Client.Server != owner);
        Assert.Equal(version, listed.Version);
    }

    [Fact]
    public void What_was_removed_or_built_without_the_client_hearing_of_it_is_set_right_by_the_next_server()
    {
        var (mesh, player, town) = Settle();
        var listed = player.Client.Client.Surroundings.Listed;
        var region = player.Player.Region.Id;

        // The client takes this for a message of its server: one structure too few, and one that does not exist.
        var bytes = new byte[64];
        var writer = new WireWriter(bytes);
        var frame = town[1].Frame();
        StructureEntry.Gone(town[0].Body.Id.Value).Write(ref writer);
        new StructureEntry { Traits = new(default, 9999, Settler.Kind("storage").Item), Place = frame.Place }.Write(ref writer);
        listed.Take(number: 1, bytes.AsSpan(0, writer.Length));
        Assert.True(listed.Contains(new BodyId(9999)));

        BuildersTests.Afflict(mesh, region, "the owner dies");
        mesh.Run(90 * 3, () => Assert.All(town[1..], entity => Assert.True(listed.Contains(entity.Body.Id))));

        Assert.Equal(town.Select(entity => entity.Body.Id.Value), listed.All.Select(one => one.Body.Id.Value).Order());
    }

    [Fact]
    public void Ticks_in_which_no_structure_changes_allocate_nothing()
    {
        var (mesh, _, _) = Settle();
        var allocating = 0;
        for (var tick = 0; tick < 180; tick++)
        {
            var before = mesh.BytesAllocated;
            mesh.Run(1);
            allocating += mesh.BytesAllocated > before ? 1 : 0;
        }

        // Polls, checkpoints and the status allocate now and then.
        Assert.InRange(allocating, 0, 30);
    }

    // Half of the structures stand beyond the border z = 0.
    private static (Scenario Mesh, Settler Player, EntityRecord[] Town) Settle()
    {
        var mesh = new Scenario(servers: 3, seed: 81, hasDisks: true) { Extensions = ExtensionList.Known };
        var player = new Settler(mesh, 1);
        player.Stand(195, 5);
        mesh.Run(180);
        var kind = Settler.Kind("storage");
        EntityRecord[] town = [.. Enumerable.Range(0, 300).Select(i => EntityRecord.Built(
            kind, BuildRules.Standing(kind, new BodyId(1 + (ulong)i), Settler.Ground(mesh, 200 + i % 15 * 2, 19 - i / 15 * 2), 0),
            new Structure(player.Id)))];
        foreach (var entity in town)
            mesh.Lay(RegionId.At(entity.Body.Place), entity);
        mesh.RunUntil(() => player.Client.Client.Surroundings.Listed.All.Count == town.Length);
        mesh.Run(90);
        return (mesh, player, town);
    }
}
