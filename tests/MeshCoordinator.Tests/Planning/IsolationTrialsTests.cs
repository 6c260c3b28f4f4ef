using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>A player has ended a build six times. It asks to log in, but misses each trial (rule F6).</summary>
public sealed class IsolationTrialsTests
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMinutes(1);
    private static readonly WorldPart Player = new(Player: new PlayerId(7));

    private readonly MeshState _state = Given.OwnedRegion();
    private readonly MeshReports _reports = new(TimeSpan.Zero);
    private readonly IsolationTrials _trials;
    private TimeSpan _now;

    public IsolationTrialsTests()
    {
        _trials = new IsolationTrials(_reports, FirstPause, decisions: new());
        for (var i = 0; i < 6; i++)
            _trials.Isolated(Player, ["bad"], _now);
    }

    [Theory]
    [InlineData("repaired", 0)]
    [InlineData("bad", 32)]
    public void A_trial_without_a_result_is_repeated_after_the_first_pause(string build, int minutesUntilFirst)
    {
        Assert.Equal(minutesUntilFirst, (int)Await(isTried: true, build).TotalMinutes);
        Await(isTried: false, build);

        Assert.Equal(FirstPause, Await(isTried: true, build));
        Assert.Equal(build == "repaired", _trials.All.Single().IsOnNewBuild);
    }

    [Fact]
    public void Yet_another_build_is_tried_at_once()
    {
        Await(isTried: true, "repaired");
        Await(isTried: false, "repaired");

        Assert.Equal(TimeSpan.FromSeconds(1), Await(isTried: true, "newest"));
    }

    private TimeSpan Await(bool isTried, string build)
    {
        var began = _now;
        while (_trials.All.Any() != isTried && _now - began < TimeSpan.FromHours(1))
        {
            _now += TimeSpan.FromSeconds(1);
            var report = Given.Report(_state, Given.Incarnation(0), _now);
            _reports.Observe(report with { Build = build, IsolatedLogins = [(Player.Player, Given.Region)] });
            _trials.Step(_state, [new Isolation(Player, "It ended servers in turn.")], mayEmpty: _ => true, _now);
        }

        return _now - began;
    }
}
