using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using Isolation = PlanetarySurvival.MeshCoordinator.Mesh.Isolation;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Bad builds and servers, slow ones, and the trials of isolated state (rules F3, F6, F7). No operator helps.</summary>
[Trait("Tier", "2")]
public sealed class HealingTests
{
    private const int Second = ProtocolLimits.TickRate;
    private const int PauseSeconds = 12;
    private const string First = "game-server-0";

    private readonly Scenario _mesh = new(3, seed: 5, hasDisks: true, planning: new()
    {
        RetryAfter = TimeSpan.FromSeconds(PauseSeconds),
        RestFor = TimeSpan.FromSeconds(20),
    });

    private readonly ScriptedPlayer[] _players;

    /// <summary>One player in each of the four regions at the pole, and the balancer at work.</summary>
    public HealingTests()
    {
        Settler[] settlers = [.. Enumerable.Range(1, 4).Select(id => new Settler(_mesh, (ulong)id))];
        foreach (var (index, settler) in settlers.Index())
            settler.Stand(index % 2 == 0 ? 300 : -300, index < 2 ? 300 : -300);
        _players = [.. settlers.Select(settler => settler.Client)];
        _mesh.Mesh.Order(new MeshCommand.PauseBalancing(false));
        _mesh.Run(PauseSeconds * Second);
        Assert.All(_mesh.Servers.Values, server => Assert.NotEmpty(PlayersOf(server.Name)));
    }

    private int Deaths => _mesh.Mesh.Figures.GetValueOrDefault("poisoned servers");

    [Theory]
    [InlineData(FaultKind.Crashed)]
    [InlineData(FaultKind.Hung)]
    [InlineData(FaultKind.Vanished)]
    internal void A_bad_build_on_one_server_is_excluded_and_stops_the_update_and_nobody_is_locked_out(FaultKind effect)
    {
        Deploy(new Poison(Part: null, effect), First);
        FeedFirstUntil(() => _mesh.Servers[First].IsBuildExcluded);

        // The next leader learns it from the server.
        _mesh.Mesh.Elect(1);
        _mesh.Run(3 * Second, () => Assert.Empty(_mesh.Mesh.Isolations));
        Assert.Equal((2, true, false), (Deaths, _mesh.Servers[First].IsBuildExcluded, OwnsRegions(First)));
        AwaitAllPlaying(seconds: 1);

        // Its next try costs one more death, and it never becomes ready meanwhile.
        FeedFirstUntil(() => Deaths == 3 || !_mesh.Servers[First].IsBuildExcluded);
        Assert.Equal(3, Deaths);
        RunUntil(() => _mesh.Mesh.Figures["times Excluded"] == 2, seconds: 5);

        Deploy(bug: null, First);
        RunUntil(() => OwnsRegions(First), seconds: 5);
        AwaitAllPlaying(seconds: 1);
    }

    [Fact]
    public void A_server_that_alone_keeps_dying_is_blamed_and_not_its_players()
    {
        var bug = new Poison(Part: null, FaultKind.Crashed);
        FeedFirstUntil(IsExcludedWithBug);

        Assert.Equal((2, ExclusionReason.Crashes), (Deaths, ExclusionOf(First)!.Reason));
        Assert.Empty(_mesh.Mesh.Isolations);
        AwaitAllPlaying(seconds: 3);

        bool IsExcludedWithBug()
        {
            var world = _mesh.Servers[First].Simulation;
            world.Context.Trail.Moved = () => bug.Check(world);
            return ExclusionOf(First) is not null;
        }
    }

    [Fact]
    public void After_the_rollback_of_a_build_that_ran_everywhere_everybody_plays_again()
    {
        string[] all = [.. _mesh.Servers.Keys];
        Deploy(new Poison(Part: null, FaultKind.Crashed), all);
        RunUntil(() => _players.All(player => player is { IsPlaying: false, LastDenied: DenyReason.Isolated }), seconds: 30);

        Deploy(bug: null, all);

        AwaitAllPlaying(seconds: 5);
        RunUntil(() => _mesh.Mesh.Isolations.Length == 0, seconds: 10);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Trials_of_deadly_state_come_ever_later_and_take_no_bystander_down(bool isPlayer)
    {
        var (victim, others) = (_players[0], _players[1..]);
        var region = victim.Server!.Simulation.Players[victim.Id].Region.Id;
        _mesh.Mesh.Poison = new Poison(isPlayer ? new WorldPart(Player: victim.Id) : new WorldPart(region), FaultKind.Crashed);
        RunUntil(() => Deaths == 2, seconds: 10);
        var diedAt = new List<uint> { _mesh.Tick };
        _mesh.Run(5 * Second);
        var losses = others.Sum(player => player.Losses);
        Array.ForEach(others, player => player.LongestGap = 0);

        for (var deaths = 3; deaths <= 4; deaths++)
        {
            RunUntil(() => Deaths == deaths, seconds: 60);
            diedAt.Add(_mesh.Tick);
        }

        Assert.InRange<uint>(diedAt[1] - diedAt[0], PauseSeconds * Second, (PauseSeconds + 5) * Second);
        Assert.InRange<uint>(diedAt[2] - diedAt[1], 2 * PauseSeconds * Second, (2 * PauseSeconds + 5) * Second);
        _mesh.Mesh.Poison = null;
        RunUntil(() => _mesh.Mesh.Isolations.Length == 0, seconds: 4 * PauseSeconds + 10);
        AwaitAllPlaying(seconds: 1);
        Assert.Equal(losses, others.Sum(player => player.Losses));
        Assert.All(others, player => Assert.InRange<uint>(player.LongestGap, 0, Second / 4));
    }

    [Fact]
    public void A_mesh_that_has_lost_half_of_its_servers_still_has_trials()
    {
        _mesh.Start("game-server-3");
        _mesh.Mesh.Poison = new Poison(new WorldPart(Player: _players[0].Id), FaultKind.Crashed);
        RunUntil(() => _mesh.Mesh.Isolations.Length > 0, seconds: 10);
        _mesh.Mesh.Poison = null;
        foreach (var lost in _mesh.Servers.Keys.Take(2).ToArray())
        {
            _mesh.Run(4 * Second);
            _mesh.Mesh.LoseMachine(lost);
        }

        RunUntil(() => _mesh.Mesh.Isolations.Length == 0, seconds: 4 * PauseSeconds);
        AwaitAllPlaying(seconds: 1);
    }

    [Fact]
    public void State_that_ends_a_second_build_too_clears_the_first()
    {
        Deploy(new Poison(new WorldPart(Player: new(404)), FaultKind.Crashed), First);
        _mesh.Run(5 * Second);
        var bug = new Poison(new WorldPart(Player: _players[0].Id), FaultKind.Crashed);

        RunUntil(IsIsolatedWithBugEverywhere, seconds: 20);
        _mesh.Run(2 * Second);

        Assert.All(_mesh.Servers.Keys, name => Assert.Null(ExclusionOf(name)));

        bool IsIsolatedWithBugEverywhere()
        {
            foreach (var world in _mesh.Servers.Values.Select(server => server.Simulation))
                world.Context.Trail.Moved = () => bug.Check(world);
            return _mesh.Mesh.Isolations.Length > 0;
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void What_an_operator_has_isolated_stays_through_pauses_elections_and_builds(bool isPlayer)
    {
        var victim = _players[0];
        var part = isPlayer ? new WorldPart(Player: victim.Id) : new WorldPart(victim.Server!.Simulation.Players[victim.Id].Region.Id);
        _mesh.Mesh.Order(new MeshCommand.Isolate(new Isolation(part, Isolation.Ordered)));
        _mesh.Run(2 * Second);
        var safe = victim.SafeMax;

        _mesh.Mesh.Elect(1);
        Deploy(new Poison(new WorldPart(Player: new(404)), FaultKind.Crashed), [.. _mesh.Servers.Keys]);
        _mesh.Run(2 * PauseSeconds * Second);

        Assert.Equal((safe, DenyReason.Isolated), (victim.SafeMax, victim.LastDenied));
        _mesh.Mesh.Order(new MeshCommand.Reopen(part));
        AwaitAllPlaying(seconds: 5);
    }

    [Fact]
    public void The_players_of_a_flapping_server_feel_two_of_its_eight_stops()
    {
        var felt = 0;
        for (var stop = 0; stop < 8; stop++)
        {
            felt += PlayersOf(First).Length > 0 ? 1 : 0;
            _mesh.Servers[First].Stop(3500 * Timeline.Millisecond);
            _mesh.Run(stop == 0 ? 30 * Second : 15 * Second);
        }

        Assert.Equal(2, felt);
        RunUntil(() => OwnsRegions(First), seconds: 60);
    }

    [Fact]
    public void Regions_leave_a_starved_server_and_return_one_by_one()
    {
        var epochs = Epochs();

        Starve([First], until: () => !OwnsRegions(First), seconds: 10);
        Assert.Equal((false, ExclusionReason.Slow), (OwnsRegions(First), ExclusionOf(First)?.Reason));
        Starve([First], until: () => OwnsRegions(First), seconds: 2 * PauseSeconds);
        Assert.False(OwnsRegions(First));

        RunUntil(() => OwnsRegions(First), seconds: PauseSeconds + 3);
        _mesh.Run((PauseSeconds - 3) * Second, () => Assert.InRange(PlayersOf(First).Length, 0, 1));
        RunUntil(() => ExclusionOf(First) is null, seconds: 5);
        Assert.NotEqual(epochs, Epochs());
    }

    [Fact]
    public void Nothing_moves_while_all_servers_are_equally_slow()
    {
        var epochs = Epochs();

        Starve([.. _mesh.Servers.Keys], until: () => false, seconds: 20);

        Assert.Equal(epochs, Epochs());
    }

    private void Deploy(Poison? bug, params string[] servers)
    {
        foreach (var name in servers)
        {
            _mesh.Mesh.BadBuilds.Remove(name);
            if (bug is not null)
                _mesh.Mesh.BadBuilds.Add(name, bug);
            var former = _mesh.Servers[name];
            former.Terminate();
            _mesh.Mesh.Restart(former, Timeline.Second / 10, isReported: true);
            RunUntil(() => _mesh.Servers[name] != former && _mesh.Servers[name].Map.Revision > 0, seconds: 30);
        }
    }

    private void Starve(string[] servers, Func<bool> until, int seconds)
    {
        for (var end = _mesh.Tick + seconds * Second; _mesh.Tick < end && !until(); _mesh.Run(3 * Second / 4))
            Array.ForEach(servers, name => _mesh.Servers[name].Stop(500 * Timeline.Millisecond));
    }

    private void AwaitAllPlaying(int seconds)
    {
        var safe = Array.ConvertAll(_players, player => player.SafeMax);
        RunUntil(() => _players.Zip(safe).All(pair => pair.First.IsPlaying && pair.First.SafeMax != pair.Second), seconds);
    }

    private void RunUntil(Func<bool> condition, int seconds)
    {
        for (var left = seconds * Second; !condition(); left--, _mesh.Run(1))
        {
            Assert.True(left > 0, $"{_mesh.At}: not within {seconds} s. {string.Join(", ", _mesh.Mesh.Figures)}");

            // Scripted clients have no timeout of their own.
            foreach (var player in _players.Where(player => player.Server is { IsAlive: false } && _mesh.Tick % Second == 0))
                player.LoseServer();
        }
    }

    /// <summary>As the balancer would with more players: whenever the first server has a region and no player, it gets one.</summary>
    private void FeedFirstUntil(Func<bool> condition) => RunUntil(
        () =>
        {
            var (first, map) = (_mesh.Servers[First], _mesh.Mesh.Map);
            var region = map.Regions[RegionId.At(_players[0].Place)];
            if (_mesh.Tick % Second == 0 && first is { IsAlive: true, IsPoisoned: false, Status.Regions.Count: > 0 } &&
                !(ExclusionOf(First)?.Until > _mesh.Mesh.Leader!.Desk.Now) && region.Owner.Server != First)
            {
                _mesh.Mesh.Order(region.Backup?.Server == First
                    ? new MeshCommand.Move(region.Id, region.Epoch)
                    : new MeshCommand.SetBackup(region.Id, region.Epoch, new IncarnationId(first.Incarnation)));
            }

            return condition();
        },
        seconds: 120);

    private Exclusion? ExclusionOf(string server)
    {
        Exclusion? exclusion = null;
        _mesh.Mesh.Leader!.Desk.TryLead((_, memory, _) => exclusion = memory.Reports.Measures.Exclusions.GetValueOrDefault(server));
        return exclusion;
    }

    private ScriptedPlayer[] PlayersOf(string server) => Array.FindAll(_players, player => player.Server?.Name == server);

    private bool OwnsRegions(string server) => _mesh.Regions.Any(region => region.Owner == server);

    private ulong[] Epochs() => [.. _mesh.Regions.Select(region => region.Epoch)];
}
