using CsCheck;
using Google.Protobuf;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Registration;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.Simulation.Core;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Registration;

/// <summary>What a coordinator tells of the map, as a game server reads it.</summary>
public sealed class MeshMapViewTests
{
    private static readonly MeshState Before = Given.OwnedRegion().Apply(new MeshCommand.Activate(Given.Neighbour, Given.Incarnation(1)));

    [Fact]
    public void Whatever_is_committed_what_is_new_makes_the_whole_map_of_any_kept_one() =>
        Gen.Select(AnyCommand.Many, Gen.Int[0, 9].Array[60], Gen.Bool).Sample((commands, asks, isNoted) =>
        {
            var maps = new MeshMapView();
            var (state, known) = (MeshState.Empty, MeshView.Empty);
            foreach (var (command, asked) in commands.Zip(asks))
            {
                state = state.Apply(command);
                if (isNoted)
                    maps.Note(state);
                if (asked > 3 || maps.IfNewer(state, known.Revision, known.Mark) is not { } news)
                    continue;

                var since = known.Revision;
                known = Read(news, known);
                if (news.Since != since || Content(known) != Content(Whole(state)) || known.Mark != Whole(state).Mark)
                    return false;
            }

            return true;
        });

    [Fact]
    public void A_small_change_of_a_large_map_is_told_in_few_bytes_and_made_once_for_all()
    {
        var maps = new MeshMapView();
        var known = Read(maps.IfNewer(Before, 0, 0)!, MeshView.Empty);
        var after = Before.Apply(new MeshCommand.Open(Given.Neighbour, 1));

        var news = maps.IfNewer(after, known.Revision, known.Mark)!;

        Assert.Equal(Given.Neighbour.Packed, Assert.Single(news.Regions).Region);
        Assert.Empty(news.Servers);
        Assert.Same(news, maps.IfNewer(after, known.Revision, known.Mark));
        Assert.Null(maps.IfNewer(after, news.Revision, news.Mark));
    }

    [Fact]
    public void Servers_and_regions_that_are_gone_leave_the_map()
    {
        var maps = new MeshMapView();
        var retiring = Before.Apply((MeshCommand[])[new MeshCommand.Open(Given.Neighbour, 1), new MeshCommand.Retire(Given.Neighbour, 1)]);
        var known = Read(maps.IfNewer(retiring, 0, 0)!, MeshView.Empty);

        var after = retiring.Apply((MeshCommand[])
        [
            new MeshCommand.Release(Given.Incarnation(1), [new RegionEpochPair(Given.Neighbour, 1)], Leaving: false, default),
            new MeshCommand.Deactivate(Given.Neighbour, 1),
            new MeshCommand.DeclareDead(Given.Incarnation(2), default),
            new MeshCommand.Forget(Given.Incarnation(2), default),
        ]);
        var news = maps.IfNewer(after, known.Revision, known.Mark)!;

        Assert.Equal([Given.Holder(2).Server], news.ServersGone);
        Assert.Equal([Given.Neighbour.Packed], news.RegionsGone);
        Assert.Equal(Content(Whole(after)), Content(Read(news, known)));
    }

    [Fact]
    public void Another_history_with_the_same_revision_is_told_whole()
    {
        var known = Whole(Before);
        var maps = new MeshMapView();
        var other = Given.OwnedRegion().Apply(new MeshCommand.Activate(Given.Neighbour, Given.Incarnation(2)));
        Assert.Equal(known.Revision, maps.IfNewer(other, 0, 0)!.Revision);

        var after = other.Apply(new MeshCommand.Open(Given.Neighbour, 1));
        var news = maps.IfNewer(after, known.Revision, known.Mark)!;

        Assert.Equal(0ul, news.Since);
        Assert.Equal(Content(Whole(after)), Content(Read(news, known)));
    }

    [Fact]
    public void Who_has_an_old_revision_or_names_no_mark_is_told_everything()
    {
        var maps = new MeshMapView();
        var known = maps.IfNewer(Before, 0, 0)!;
        var state = Before;
        for (var i = 0; i < MeshMapView.RevisionsKeptMax - 1; i++)
            Change();
        Assert.Equal(known.Revision, maps.IfNewer(state, known.Revision, known.Mark)!.Since);
        Assert.Equal(0ul, maps.IfNewer(state, known.Revision, 0)!.Since);

        Change();

        Assert.Equal(0ul, maps.IfNewer(state, known.Revision, known.Mark)!.Since);

        void Change() => maps.Note(state = state.Apply(new MeshCommand.PauseBalancing(!state.BalancingPaused)));
    }

    [Fact]
    public void What_cannot_be_added_to_the_known_map_is_refused()
    {
        var known = Whole(Before);
        var region = new Wire.RegionEntry { Region = Given.Region.Packed, Epoch = 2 };
        Wire.MeshMap[] wrong =
        [
            new() { Revision = 99, Since = known.Revision - 1 },
            new() { Revision = 99, Since = known.Revision, RegionsGone = { 1 } },
            new() { Revision = 99, Since = known.Revision, RegionsGone = { Given.Region.Packed, Given.Region.Packed } },
            new() { Revision = 99, Since = known.Revision, Regions = { region }, RegionsGone = { Given.Region.Packed } },
            new() { Revision = 99, Since = known.Revision, Regions = { region, region } },
            new() { Revision = 99, Since = known.Revision, Servers = { new Wire.ServerEntry() } },
        ];

        Assert.All(wrong, map => Assert.False(MeshMapReading.TryRead(map, known, out _)));
        Assert.True(MeshMapReading.TryRead(new Wire.MeshMap { Revision = 99, Since = known.Revision, Regions = { region } }, known, out var read));
        Assert.Equal(2ul, read.Region(Given.Region)!.Epoch);
        Assert.Equal(1ul, known.Region(Given.Region)!.Epoch);
    }

    private static MeshView Whole(MeshState state) =>
        state.Revision == 0 ? MeshView.Empty : Read(new MeshMapView().IfNewer(state, 0, 0)!, MeshView.Empty);

    private static MeshView Read(IMessage map, MeshView known) =>
        MeshMapReading.TryRead(Wire.MeshMap.Parser.ParseFrom(map.ToByteArray()), known, out var read)
            ? read
            : throw new InvalidOperationException($"The map cannot be read: {map}");

    private static string Content(MeshView map) => $"{map.Revision}: {string.Join("; ", map.Servers)} {string.Join("; ", map.Regions)}";
}
