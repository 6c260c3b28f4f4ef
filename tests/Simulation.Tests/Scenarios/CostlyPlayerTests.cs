using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Ticks compute for long, because of a player or because of a machine (rule F9).</summary>
[Trait("Tier", "2")]
public sealed class CostlyPlayerTests(ITestOutputHelper output)
{
    private const int Second = ProtocolLimits.TickRate;

    private static readonly (double X, double Z)[] Homes =
        [.. from z in new[] { 300, -300, 2300, -2300, 4300, -4300 } from x in new[] { 300, -300 } select ((double)x, (double)z)];

    private readonly List<ScriptedPlayer> _players = [];
    private readonly Dictionary<ulong, uint> _dueTicks = [];
    private Scenario _mesh = null!;

    private int Exclusions => _mesh.Mesh.Figures.GetValueOrDefault("times Excluded");

    private long Epochs => _mesh.Regions.Sum(region => (long)region.Epoch);

    private int Bystanders => _players.Skip(1).Count(player => player.Server == _players[0].Server);

    [Theory]
    [InlineData(2, 4, 400, 1)]
    [InlineData(3, 6, 400, 1)]
    [InlineData(6, 12, 400, 1)]
    [InlineData(3, 6, 150, 1)]
    [InlineData(3, 6, 600, 5)]
    public void The_others_move_away_from_a_costly_player_and_no_server_is_excluded(int servers, int players, int milliseconds, int seconds)
    {
        Start(servers, players);
        var (began, epochs) = (_mesh.Tick, Epochs);
        _mesh.CostOf = (_, place) => place.Player == 1 ? Every(seconds, place.Player, milliseconds) : 0;

        var relievedAt = began;
        _mesh.Run(120 * Second, () => relievedAt = Bystanders > 0 ? _mesh.Tick : relievedAt);

        output.WriteLine($"{Exclusions} exclusions, {Epochs - epochs} moves, no bystander after {(relievedAt - began) / Second} s.");
        Assert.Equal(0, Exclusions);
        Assert.InRange(Epochs - epochs, 1, _mesh.Regions.Count());
        Assert.InRange(relievedAt - began, 0u, 40u * Second);
        Assert.DoesNotContain(_mesh.Regions, region => region.Replica == _players[0].Server!.Name && servers > 2);
        Assert.All(_players, player => Assert.True(player.IsPlaying));

        _mesh.CostOf = null;
        _mesh.RunUntil(() => Bystanders > 0);
    }

    [Fact]
    public void A_region_is_split_so_that_those_who_share_it_with_a_costly_player_can_move_away()
    {
        Start(servers: 3, players: 2, homes: [(300, 300), (1700, 300)]);
        _mesh.CostOf = (_, place) => place.Player == 1 ? Every(1, place.Player, 400) : 0;
        _mesh.Run(45 * Second);

        _mesh.Run(60 * Second, () => Assert.Equal(0, Bystanders));

        Assert.Equal(0, Exclusions);
    }

    [Fact]
    public void A_rule_that_is_costly_for_everybody_excludes_no_server_and_the_moves_end()
    {
        Start(servers: 6, players: 12);
        _mesh.CostOf = (_, place) => place.Player != 0 ? Every(2, place.Player, 150) : 0;
        _mesh.Run(120 * Second);
        var epochs = Epochs;

        _mesh.Run(60 * Second);

        Assert.Equal((0, epochs), (Exclusions, Epochs));
        Assert.InRange(_players.CountBy(player => player.Server!).Max(server => server.Value), 1, 6);
    }

    [Fact]
    public void A_machine_on_which_any_player_is_costly_is_excluded()
    {
        Start(servers: 3, players: 12);
        var slow = _players[0].Server!;
        _mesh.CostOf = (server, place) => server == slow && place.Player != 0 ? Every(1, key: 0, 400) : 0;

        _mesh.RunUntil(() => Exclusions > 0 && _players.TrueForAll(player => player.Server != slow));

        output.WriteLine($"It was empty after {_mesh.Tick / Second - 12} s.");
        Assert.Equal(1, Exclusions);
    }

    private long Every(int seconds, ulong key, int milliseconds)
    {
        if (_mesh.Tick < _dueTicks.GetValueOrDefault(key))
            return 0;

        _dueTicks[key] = _mesh.Tick + (uint)(seconds * Second);
        return milliseconds * Timeline.Millisecond;
    }

    /// <summary>By default, each player has a region of its own. The balancer is at work.</summary>
    private void Start(int servers, int players, (double X, double Z)[]? homes = null)
    {
        _mesh = new(servers, seed: 5, planning: new() { RetryAfter = TimeSpan.FromSeconds(12), RestFor = TimeSpan.FromSeconds(20) });
        foreach (var (index, (x, z)) in (homes ?? Homes).Take(players).Index())
        {
            var place = _mesh.Planet.Surface(WorldPosition.FromMetres(x, Math.Sqrt(8000 * 8000 - z * z), z));
            _mesh.Database.Add(new((ulong)index + 1), new Database.PlayerRow(0, 0, RegionId.At(place, RegionId.LevelMax), place, default));
            _players.Add(_mesh.Join((ulong)index + 1));
        }

        _mesh.Mesh.Order(new MeshCommand.PauseBalancing(false));
        _mesh.Run(12 * Second);
        Assert.All(_players, player => Assert.True(player.IsPlaying));
    }
}
