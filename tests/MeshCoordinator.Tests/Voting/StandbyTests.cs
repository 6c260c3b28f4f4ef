using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Tests.Voting;

public sealed class StandbyTests
{
    private static readonly MeshGroup Own = new(Guid.NewGuid(), Generation: 3);
    private static readonly ActiveMesh Other = new(Guid.NewGuid(), NextGeneration: 5, DateTime.UnixEpoch);
    private static readonly ActiveMesh Restored = new(Guid.Empty, NextGeneration: 20);

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void A_mesh_that_has_the_world_begins_its_next_log_also_if_it_was_installed_as_a_standby() => Assert.Equal(
        Claim.Begin, new Standby(isConfigured: true, _time).Judge(new(Own.Id, NextGeneration: 4), Own, hasStoodDown: false));

    [Fact]
    public void A_configured_standby_waits_however_long_the_active_mesh_is_silent()
    {
        var standby = new Standby(isConfigured: true, _time);

        Assert.Equal(Claim.StandBy, Watch(standby, seconds: 60, _ => Other));
        Assert.Equal(Claim.StandBy, standby.Judge(Restored, MeshGroup.None, hasStoodDown: false));
    }

    [Fact]
    public void Empty_disks_take_the_world_only_from_a_mesh_that_is_silent()
    {
        Assert.Equal(Claim.Watch, Watch(new(false, _time), seconds: 4, _ => Other));
        Assert.Equal(Claim.Begin, Watch(new(false, _time), seconds: 6, _ => Other));
        Assert.Equal(Claim.StandDown, Watch(new(false, _time), seconds: 6, second => Other with { AliveAt = new(second / 2) }));
    }

    [Fact]
    public void An_outage_of_the_database_is_not_silence()
    {
        var standby = new Standby(isConfigured: false, _time);
        standby.Judge(Other, MeshGroup.None, hasStoodDown: false);
        _time.Advance(TimeSpan.FromMinutes(5));

        Assert.Equal(Claim.Watch, standby.Judge(Other, MeshGroup.None, hasStoodDown: false));
    }

    [Fact]
    public void A_replaced_mesh_stays_down_after_a_restore_and_the_active_one_does_not()
    {
        var standby = new Standby(isConfigured: false, _time);

        Assert.Equal(Claim.StandDown, standby.Judge(Other, Own, hasStoodDown: false));
        Assert.Equal(Claim.StandBy, standby.Judge(Restored, Own, hasStoodDown: true));
        Assert.Equal(Claim.Begin, standby.Judge(Restored, Own, hasStoodDown: false));
    }

    [Fact]
    public void A_database_that_went_back_to_an_earlier_mesh_replaces_nobody() =>
        Assert.False((Other with { NextGeneration = Own.Generation }).Replaces(Own));

    private Claim Watch(Standby standby, int seconds, Func<int, ActiveMesh> read)
    {
        for (var second = 0; second < seconds; second++)
        {
            standby.Judge(read(second), MeshGroup.None, hasStoodDown: false);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        return standby.Judge(read(seconds), MeshGroup.None, hasStoodDown: false);
    }
}
