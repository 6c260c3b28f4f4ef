using Google.Protobuf;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Registration;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>Three servers accept 64 regions each, and eight regions are always active (rule G8).</summary>
public sealed class WakingBudgetTests
{
    private static readonly TimeSpan Round = TimeSpan.FromMilliseconds(100);

    [Fact]
    public void Work_fills_no_server_however_large_the_map_may_be()
    {
        var mesh = Start(regionsMax: 4096);
        mesh.Work.UnionWith(Regions(4000, y: -20));

        mesh.Pass(TimeSpan.FromSeconds(10));

        Assert.All([0, 1, 2], server => Assert.InRange(mesh.RegionsOf(server), 32, 64));
    }

    [Fact]
    public void Each_login_gets_its_region_in_the_next_round_until_players_have_the_whole_map()
    {
        var mesh = Start(regionsMax: 40);
        mesh.Work.UnionWith(Regions(100, y: -20));
        mesh.Pass(TimeSpan.FromSeconds(5));
        Assert.Equal(24, mesh.Work.Count(mesh.State.Regions.ContainsKey));

        foreach (var region in Regions(32, y: 20))
        {
            mesh.Wanted.Add(region);
            mesh.Pass(Round);
            Assert.Contains(region, mesh.State.Regions.Keys);
            mesh.Pass(4 * Round);
        }
    }

    [Fact]
    public void A_region_that_players_have_left_gives_way_in_a_full_map()
    {
        var mesh = Start(regionsMax: 16);
        mesh.Wanted.UnionWith(Regions(8, y: 20));
        mesh.Pass(TimeSpan.FromSeconds(1));
        mesh.Wanted.Clear();
        mesh.Pass(TimeSpan.FromSeconds(5));

        mesh.Wanted.UnionWith(Regions(1, y: 21));
        mesh.Work.UnionWith(Regions(1, y: 22));
        mesh.Pass(TimeSpan.FromSeconds(1));

        Assert.Superset(mesh.Wanted.Union(mesh.Work).ToHashSet(), mesh.State.Regions.Keys.ToHashSet());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Regions_whose_work_never_ends_take_turns_also_beside_closed_ones(bool areFirstClosed)
    {
        var mesh = Start(regionsMax: 24);
        mesh.Work.UnionWith(Regions(40, y: -20));
        mesh.Closed.UnionWith(areFirstClosed ? mesh.Work.Order().Take(12) : []);
        var waiting = mesh.Work.ToHashSet();

        while (waiting.Count > 0 && mesh.Now < TimeSpan.FromMinutes(5))
        {
            mesh.Pass(TimeSpan.FromSeconds(10));
            waiting.ExceptWith(mesh.State.Regions.Keys);
        }

        Assert.Empty(waiting);
    }

    [Fact]
    public void A_new_deadline_gets_its_region_in_time_although_endless_work_has_the_whole_budget()
    {
        var mesh = Start(regionsMax: 24);
        mesh.Work.UnionWith(Regions(12, y: -20));
        mesh.Pass(TimeSpan.FromSeconds(20));

        mesh.Work.UnionWith(Regions(1, y: 20));
        mesh.Pass(TimeSpan.FromSeconds(5));

        Assert.Contains(Regions(1, y: 20).Single(), mesh.State.Regions.Keys);
    }

    [Fact]
    public void A_server_can_report_and_release_the_largest_map()
    {
        var (regions, server) = (Regions(MeshLimits.RegionsMax, y: 0).Select(region => region.Packed).ToArray(), Given.Incarnation(0));
        var pairs = Array.ConvertAll(regions, region => new Wire.RegionEpoch { Region = region, Epoch = 1ul << 50 });
        var replica = ByteString.CopyFrom(Given.Incarnation(1).Value.ToByteArray());
        var heartbeat = new Wire.HeartbeatRequest
        {
            Regions = { pairs.Select(pair => new Wire.HeldRegion { Region = pair.Region, Epoch = pair.Epoch, SyncedBackup = replica }) },
            Expected = { pairs },
            Wanted = { regions },
        };

        var report = MeshRequests.Report(heartbeat, server, TimeSpan.Zero);
        var release = MeshRequests.Release(new Wire.ReleaseRequest { Regions = { pairs }, Leaving = true }, server);

        Assert.InRange(heartbeat.CalculateSize(), 0, RegistrationSetup.RequestBytesMax);
        Assert.Equal((regions.Length, regions.Length), (report.Held.Length, report.Wanted.Length));
        Assert.True(MeshLogEntry.TryRead(MeshLogEntry.Write(release), out var read));
        Assert.Equal(regions.Length, read.Cast<MeshCommand.Release>().Sum(command => command.Regions.Length));
        Assert.Same(read[^1], Assert.Single(read, command => command is MeshCommand.Release { Leaving: true }));
    }

    private static PlannedMesh Start(int regionsMax)
    {
        var servers = Enumerable.Range(0, 3).Select(server => Given.Registration(server) with { RegionsMax = 64 });
        var mesh = new PlannedMesh(MeshState.Empty.Apply(servers)) { Rules = Given.Rules with { RegionsMax = regionsMax } };
        mesh.Pass(TimeSpan.FromSeconds(3));
        return mesh;
    }

    private static IEnumerable<RegionId> Regions(int count, int y) =>
        Enumerable.Range(0, count).Select(index => new RegionId(0, index % 200, y, index / 200));
}
