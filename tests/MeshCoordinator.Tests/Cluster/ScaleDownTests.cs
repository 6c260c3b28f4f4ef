using PlanetarySurvival.MeshCoordinator.Cluster;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.MeshCoordinator.Tests.Planning;

namespace PlanetarySurvival.MeshCoordinator.Tests.Cluster;

public sealed class ScaleDownTests
{
    private const int CalmSeconds = 20;

    private readonly PlannedMesh _mesh = new(Given.Servers(5));
    private readonly ScaleDown _rule = new(new ClusterOptions { CalmFor = TimeSpan.FromSeconds(CalmSeconds) });
    private int _replicas = 5;

    public ScaleDownTests() => _mesh.Settle();

    private ServerState Last => _mesh.State.Servers["game-server-4"].State;

    [Fact]
    public void After_a_calm_time_servers_go_one_by_one_until_three_are_left()
    {
        Pass(CalmSeconds);
        Assert.Equal((5, ServerState.Ready), (_replicas, Last));

        Pass(3 * CalmSeconds);

        Assert.Equal((3, 0, 0), (_replicas, _mesh.RegionsOf(3), _mesh.RegionsOf(4)));
    }

    [Theory]
    [InlineData(24, 0.7, 200, 8, 4)]
    [InlineData(25, 0.7, 200, 8, 5)]
    [InlineData(24, 0.9, 200, 8, 5)]
    [InlineData(24, 0.7, 250, 8, 5)]
    [InlineData(24, 0.7, 200, 9, 5)]
    public void One_goes_only_if_the_others_can_bear_its_load(uint players, double cores, double megabytes, double tickMilliseconds, int left)
    {
        _mesh.LoadOf = server => new ReportedLoad(server.Name == "game-server-0" ? 5 * players : 0, tickMilliseconds, cores, megabytes)
        {
            CpuMax = 4,
            MemoryMegabytesMax = 1000,
        };

        Pass(3 * CalmSeconds);

        Assert.Equal(left, _replicas);
    }

    [Theory]
    [InlineData("another is silent")]
    [InlineData("another is drained")]
    [InlineData("balancing is paused")]
    [InlineData("the autoscaler adds one")]
    public void A_server_that_is_being_emptied_is_used_again_when(string what)
    {
        Pass(CalmSeconds + 1);
        Assert.Equal(ServerState.Draining, Last);

        if (what == "another is silent")
            _mesh.Silent.Add(Given.Incarnation(1));
        else if (what == "the autoscaler adds one")
            _replicas++;
        else
            _mesh.Apply(what == "another is drained" ? new MeshCommand.Drain("game-server-1", true) : new MeshCommand.PauseBalancing(true));
        _mesh.Pass(TimeSpan.FromSeconds(5));
        var replicas = _replicas;
        Pass(CalmSeconds / 2);

        Assert.Equal((replicas, ServerState.Ready), (_replicas, Last));
    }

    [Fact]
    public void A_new_leader_leaves_no_server_drained()
    {
        Pass(CalmSeconds + 1);

        _mesh.Elect();
        _mesh.Settle();

        Assert.Equal(ServerState.Ready, Last);
    }

    [Fact]
    public void A_server_that_keeps_a_player_stays_and_is_used_again()
    {
        _mesh.LoadOf = _ => new ReportedLoad(1, 1, 0, 0);

        Pass(CalmSeconds + (int)ScaleDown.DrainingMax.TotalSeconds);
        Assert.Equal((5, ServerState.Draining), (_replicas, Last));
        Pass(3);

        Assert.Equal((5, ServerState.Ready), (_replicas, Last));
    }

    [Fact]
    public void Pods_that_never_found_a_node_are_given_back()
    {
        _replicas = 8;

        Pass(3 * CalmSeconds);

        Assert.Equal(3, _replicas);
    }

    private void Pass(int seconds)
    {
        for (var i = 0; i < seconds; i++)
        {
            (_mesh.Reports.Surplus, _replicas) = _rule.Judge(_replicas, _mesh.State, _mesh.Reports, _mesh.Now);
            Assert.DoesNotContain(_mesh.State.Regions.Values, region => region.Owner == Given.Holder(_replicas) || region.Backup == Given.Holder(_replicas));
            _mesh.Pass(TimeSpan.FromSeconds(1));
        }
    }
}
