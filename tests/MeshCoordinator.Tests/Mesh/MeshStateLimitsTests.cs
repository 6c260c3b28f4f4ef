using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Mesh;

/// <summary>The last command that each bound of the mesh state lets through, and the first that it does not.</summary>
public sealed class MeshStateLimitsTests
{
    [Fact]
    public void Generations_end_where_the_database_could_not_keep_their_epochs()
    {
        const ulong Last = long.MaxValue >> MeshLimits.GenerationShift;

        Assert.Equal(Last, MeshState.Empty.Apply(new MeshCommand.Begin(Last)).Generation);
        Assert.Same(MeshState.Empty, MeshState.Empty.Apply(new MeshCommand.Begin(Last + 1)));
    }

    [Fact]
    public void With_all_places_taken_only_a_known_name_is_registered()
    {
        var last = Newcomer("last", 1);
        var full = MeshState.Empty.Apply(Enumerable.Range(2, MeshLimits.ServersMax - 1).Select(i => Newcomer($"{i}", i))).Apply(last);

        Assert.Equal(MeshLimits.ServersMax, full.Servers.Count);
        Assert.Same(full, full.Apply(Newcomer("one more", 5000)));
        Assert.Equal(Id(5000), full.Apply(Newcomer("last", 5000)).Servers["last"].Incarnation);
    }

    [Fact]
    public void The_oldest_incarnation_is_forgotten_when_more_are_gone_than_are_remembered()
    {
        var full = MeshState.Empty.Apply(Enumerable.Range(0, MeshLimits.RetiredIncarnationsMax + 1).Select(start => Newcomer("a", start + 1)));

        Assert.Equal(MeshLimits.RetiredIncarnationsMax, full.Retired.Count);
        Assert.Same(full, full.Apply(Newcomer("a", 1)));

        var beyond = full.Apply(Newcomer("a", 5000));
        Assert.Equal(Id(1), beyond.Apply(Newcomer("a", 1)).Servers["a"].Incarnation);
    }

    [Fact]
    public void No_region_is_activated_and_none_is_divided_beyond_the_most_there_can_be()
    {
        var activation = new MeshCommand.Activate(Given.Neighbour, Given.Incarnation(0));
        Assert.True(Crowded(MeshLimits.RegionsMax - 1).Apply(activation).Regions.ContainsKey(Given.Neighbour));
        Assert.False(Crowded(MeshLimits.RegionsMax).Apply(activation).Regions.ContainsKey(Given.Neighbour));

        MeshCommand[] division =
        [
            new MeshCommand.Divide(Given.Region, 1),
            new MeshCommand.Settle(Given.Region, 1, Given.Incarnation(0)),
            new MeshCommand.Release(Given.Incarnation(0), [new(Given.Region, 1)], Leaving: false, default),
            new MeshCommand.ReplaceByParts(Given.Region, 1),
        ];
        Assert.Equal(MeshLimits.RegionsMax, Crowded(MeshLimits.RegionsMax - 7).Apply(division).Regions.Count);
        Assert.Equal(MeshLimits.RegionsMax - 6, Crowded(MeshLimits.RegionsMax - 6).Apply(division).Regions.Count);
    }

    [Fact]
    public void Nobody_who_may_still_act_is_forgotten_for_lack_of_room()
    {
        var state = Given.OwnedRegion();
        for (var i = 0; i < MeshLimits.FormerOwnersMax; i++)
            state = state.Apply(new MeshCommand.TakeOver(Given.Region, (ulong)i + 2, Given.Incarnation(1 + (i & 1)), null));

        Assert.Equal(MeshLimits.FormerOwnersMax, state.Regions[Given.Region].FormerOwners.Length);
        Assert.Same(state, state.Apply(new MeshCommand.TakeOver(Given.Region, 1000, Given.Incarnation(0), null)));
    }

    [Fact]
    public void As_many_servers_can_be_drained_as_can_be_known()
    {
        var names = Enumerable.Range(0, MeshLimits.ServersMax - 1).Select(i => $"gone-{i}");
        var state = Given.Servers(2) with { Drained = ImmutableSortedSet.CreateRange(StringComparer.Ordinal, names) };

        var full = state.Apply(new MeshCommand.Drain("game-server-0", Drained: true));
        Assert.Contains("game-server-0", full.Drained);
        Assert.Same(full, full.Apply(new MeshCommand.Drain("game-server-1", Drained: true)));
    }

    /// <summary>So many regions, of which server 0 owns one.</summary>
    private static MeshState Crowded(int regions)
    {
        var state = Given.OwnedRegion();
        var others = Enumerable.Range(0, regions - 1)
            .Select(i => state.Regions[Given.Region] with { Id = new RegionId(0, 100 + i % 64, i / 64 % 64, i / 4096), Owner = Given.Holder(2) });
        return state with { Regions = state.Regions.AddRange(others.Select(region => KeyValuePair.Create(region.Id, region))) };
    }

    private static MeshCommand.Register Newcomer(string name, int start) => new(new Holder(name, Id(start)), Given.Addresses, 50, 0, default);

    private static IncarnationId Id(int start) => new(new Guid(start, 0, 0, new byte[8]));
}
