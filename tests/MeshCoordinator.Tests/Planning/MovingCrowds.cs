using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>
/// Players who go about on a plain in groups, more of them in the evening, and a mesh that is planned meanwhile. Beside it the same players on a
/// static grid: every server has a rectangle for good.
/// </summary>
internal sealed class MovingCrowds
{
    private const int Edge = 12;
    private const int Servers = 12;
    private const int Players = 600;
    private const int Groups = 12;
    private const double MetresPerSecond = 4;
    private const double Scattered = 600;
    private const double EdgeMetres = Edge * RegionId.EdgeMetresMax;
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(2);

    private readonly Random _random;
    private readonly MeshReports _reports = new(TimeSpan.Zero);
    private readonly PlanRules _rules = Given.Rules with { Spawn = [.. Enumerable.Range(0, Edge * Edge).Select(Region)] };
    private readonly Group[] _groups = new Group[Groups];
    private readonly (double X, double Z)[] _places = new (double X, double Z)[Players];
    private readonly int[] _in = new int[Players];
    private readonly uint[] _players = new uint[Edge * Edge];
    private readonly Queue<TimeSpan> _lastMinute = new();
    private MeshState _state = Given.Servers(Servers);
    private TimeSpan _now;

    public MovingCrowds(int seed)
    {
        _random = new Random(seed);
        for (var i = 0; i < Groups; i++)
            _groups[i] = new Group { Place = AnyPlace(), Goal = AnyPlace() };
        for (var i = 0; i < Players; i++)
            _places[i] = (Scattered * Bell(), Scattered * Bell());
        Array.Fill(_in, -1);
    }

    public Distribution Planned { get; } = new();

    public Distribution Grid { get; } = new();

    /// <summary>As if the fullest region had a server of its own: no distribution of whole regions is better.</summary>
    public Distribution Best { get; } = new();

    /// <summary>Moves of regions, weighed by the players in them.</summary>
    public double MovedPlayers { get; private set; }

    public int Moves { get; private set; }

    /// <summary>Most moves within a minute.</summary>
    public int MovesPerMinuteMax { get; private set; }

    public double PlayerHours { get; private set; }

    public void Pass(TimeSpan time)
    {
        for (var end = _now + time; _now < end;)
        {
            _now += Step;
            Walk();
            Hear();
            Carry(Given.Plan(_state, _reports, _rules, _now));
            _reports.Committed();
            if (_now > TimeSpan.FromMinutes(10))
                Measure();
        }
    }

    public override string ToString() => string.Join('\n',
        $"planned              {Planned}",
        $"static grid          {Grid}",
        $"one server a region  {Best}",
        FormattableString.Invariant($"{Moves} moves of regions, {MovesPerMinuteMax} a minute at most; ") +
            FormattableString.Invariant($"a player's region moved {MovedPlayers / PlayerHours:0.00} times an hour, ") +
            FormattableString.Invariant($"and the player walked from server to server {Planned.Crossings / PlayerHours:0.00} times, ") +
            FormattableString.Invariant($"on the grid {Grid.Crossings / PlayerHours:0.00} times"));

    private void Walk()
    {
        foreach (var group in _groups)
        {
            var (x, z) = (group.Goal.X - group.Place.X, group.Goal.Z - group.Place.Z);
            var left = Math.Sqrt(x * x + z * z);
            var step = MetresPerSecond * Step.TotalSeconds;
            if (left > step)
                group.Place = (group.Place.X + x / left * step, group.Place.Z + z / left * step);
            else if (group.StaysUntil == default)
                group.StaysUntil = _now + TimeSpan.FromMinutes(_random.Next(5, 30));
            else if (_now > group.StaysUntil)
                (group.Goal, group.StaysUntil) = (AnyPlace(), default);
        }

        // Three of ten at the quietest hour, all at the busiest.
        var online = (int)(Players * (0.65 - 0.35 * Math.Cos(_now / TimeSpan.FromDays(1) * Math.Tau)));
        Array.Clear(_players);
        for (var i = 0; i < Players; i++)
        {
            // Who comes and goes is spread over the groups.
            var next = i * 7 % Players < online ? RegionAt(_groups[i % Groups].Place, _places[i]) : -1;
            if (next >= 0 && _in[i] >= 0 && next != _in[i])
            {
                Planned.Crossings += OwnerOf(next) != OwnerOf(_in[i]) ? 1 : 0;
                Grid.Crossings += GridOwnerOf(next) != GridOwnerOf(_in[i]) ? 1 : 0;
            }

            _in[i] = next;
            if (next >= 0)
                _players[next]++;
        }

        PlayerHours += online * Step.TotalHours;
    }

    private void Hear()
    {
        var owned = _state.Regions.Values.ToLookup(region => region.Owner.Incarnation);
        foreach (var (_, server) in _state.Servers)
        {
            var held = owned[server.Incarnation].Select(r =>
                new HeldReport(r.Id, r.Epoch, PlayersIn(r.Id), r.Open ? r.Backup?.Incarnation ?? default : default));
            var report = new ServerReport(server.Incarnation, _now, new ReportedLoad(0, 1, 0.5, 100), default, [.. held], [], [], Draining: false);
            _reports.Observe(Given.Prepared(report, _reports) with { AppliedRevision = _state.Revision });
        }
    }

    private void Carry(IReadOnlyList<MeshCommand> plan)
    {
        foreach (var move in plan.OfType<MeshCommand.Move>())
        {
            Moves++;
            MovedPlayers += PlayersIn(move.Region);
            _lastMinute.Enqueue(_now);
        }

        while (_lastMinute.TryPeek(out var oldest) && oldest <= _now - TimeSpan.FromMinutes(1))
            _lastMinute.Dequeue();
        MovesPerMinuteMax = Math.Max(MovesPerMinuteMax, _lastMinute.Count);

        _state = _state.Apply(plan);
        foreach (var region in _state.Regions.Values.Where(r => !r.Open || r.Intent == RegionIntent.Move).ToArray())
        {
            _state = _state.Apply(region.Open
                ? new MeshCommand.Release(region.Owner.Incarnation, [new RegionEpochPair(region.Id, region.Epoch)], Leaving: false, default)
                : new MeshCommand.Open(region.Id, region.Epoch));
        }
    }

    private void Measure()
    {
        var (planned, grid) = (new uint[Servers], new uint[Servers]);
        for (var region = 0; region < _players.Length; region++)
        {
            planned[OwnerOf(region)] += _players[region];
            grid[GridOwnerOf(region)] += _players[region];
        }

        Planned.Add(planned);
        Grid.Add(grid);
        Best.Add(_players.Max(), _players.Sum(p => (double)p) / Servers);
    }

    private int OwnerOf(int region) => _state.Regions.TryGetValue(Region(region), out var record) ? record.Owner.Incarnation.Value.ToByteArray()[0] - 1 : 0;

    // Three columns of four rectangles.
    private static int GridOwnerOf(int region) => region % Edge / 4 * 4 + region / Edge / 3;

    private uint PlayersIn(RegionId region) => _players[region.Z * Edge + region.X];

    private static RegionId Region(int index) => new(0, index % Edge, 4, index / Edge);

    private static int RegionAt((double X, double Z) group, (double X, double Z) beside)
    {
        return Cell(group.Z + beside.Z) * Edge + Cell(group.X + beside.X);

        static int Cell(double metres) => (int)(Math.Clamp(metres, 0, EdgeMetres - 1) / RegionId.EdgeMetresMax);
    }

    private (double X, double Z) AnyPlace() => (_random.NextDouble() * EdgeMetres, _random.NextDouble() * EdgeMetres);

    private double Bell() => Enumerable.Range(0, 12).Sum(_ => _random.NextDouble()) - 6;

    private sealed class Group
    {
        public (double X, double Z) Place { get; set; }

        public (double X, double Z) Goal { get; set; }

        public TimeSpan StaysUntil { get; set; }
    }
}

/// <summary>How players were spread over the servers.</summary>
internal sealed class Distribution
{
    private readonly List<double> _spreads = [];

    /// <summary>Players who went from one server's region to another's.</summary>
    public int Crossings { get; set; }

    /// <summary>The fullest server's players to the mean, on average over time.</summary>
    public double Spread => _spreads.Average();

    /// <summary>The same in the worst hundredth of the time.</summary>
    public double SpreadWorst => _spreads.Order().ElementAt(_spreads.Count * 99 / 100);

    public override string ToString() => FormattableString.Invariant($"fullest server to mean {Spread:0.00}, p99 {SpreadWorst:0.00}");

    public void Add(uint[] players) => Add(players.Max(), players.Average(p => (double)p));

    public void Add(double most, double mean) => _spreads.Add(Math.Max(1, most / mean));
}
