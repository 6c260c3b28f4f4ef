using System.Globalization;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Benchmarks.Creatures;

/// <summary>
/// The whole tick of one server with a replica, with the survival game's crawlers: awake and hunting, asleep, and searching
/// for paths. The servers take turns of a second, so a change in the machine's speed affects all alike.
/// </summary>
internal static class CreatureFigures
{
    private const int Second = ProtocolLimits.TickRate;
    private const int Players = 10;
    private const int WarmSeconds = 20;

    private static readonly GameDefinition Game = GameDefinition.Of<Survival>();

    public static int Run(int seconds)
    {
        Stage[] stages =
        [
            new("empty", 0, 0, 0), new("10,000 asleep", 0, 0, 10_000), new("10 players", Players, 0, 0),
            new("1,000 awake", Players, 1000, 0), new("1,000 at walls", Players, 1000, 0, hasWalls: true),
        ];
        for (var second = -WarmSeconds; second < seconds; second++)
        {
            foreach (var stage in stages)
                stage.RunSecond(isMeasured: second >= 0);
        }

        Console.WriteLine($"{seconds} s after {WarmSeconds} s of warm-up. A tick has {1e6 / Second:0} us; a plain one has no checkpoint or request.");
        Console.WriteLine(
            "server          awake  moving  p50 us  p99 us  mean us  worst us  plain ticks  bytes in those  bytes per second in all");
        Array.ForEach(stages, stage => stage.Print());
        return Figure.Print(
        [
            new("asleep, over an empty tick", stages[1].Percentile(0.5) / stages[0].Percentile(0.5), Max: 1.2),
            new("awake, share of a tick's period", stages[3].Percentile(0.5) * Second / 1e6, Max: 0.5),
            new("bytes allocated in plain ticks", stages[3].PlainBytes + stages[4].PlainBytes, Max: 0),
        ]);
    }

    private sealed class Stage
    {
        private const int RegionsPerEdge = 3;

        private readonly string _name;
        private readonly bool _hasWalls;
        private readonly GameRig _rig;
        private readonly List<(TimeSpan Time, long Bytes, bool HasCheckpointOrRequest)> _ticks = [];

        // Each player has a pack of its own, and sleepers are spread over the same regions on every server.
        public Stage(string name, int players, int awake, int asleep, bool hasWalls = false)
        {
            var hunters = Enumerable.Range(0, awake).Select(i => Site(i % Players, i / Players % 10 * 2, 10 + i / Players / 10 * 2));
            var sleepers = Enumerable.Range(0, 10_000).Select(i => GameRig.Beside(Spread(i % 100), Spread(i / 100))).ToArray();
            var crawlers = hunters.Concat(sleepers[..asleep]).Select((place, i) => GameRig.Entity(Game, Crawlers.Type, (ulong)i + 1, place));
            _name = name;
            _hasWalls = hasWalls;
            var walls = Enumerable.Range(0, hasWalls ? players : 0).SelectMany(Walls)
                .Select((foot, i) => GameRig.Built(Game, "habitat", 100_000 + (ulong)i, foot, owner: 1));
            _rig = new GameRig(Game, crawlers.Concat(walls), sleepers);
            for (var i = 0; i < players; i++)
            {
                _rig.Join(Site(i, 0, 0), items: ("armour", 1));
                _rig.Players.ForEach(player => player.State.Game.Components = []);
            }

            static double Spread(int hundredth) => (hundredth - 49.5) * RegionsPerEdge * 20;
        }

        public long PlainBytes => _ticks.Where(tick => !tick.HasCheckpointOrRequest).Sum(tick => tick.Bytes);

        // The players run in circles and never die, so their packs keep running and biting.
        public void RunSecond(bool isMeasured)
        {
            for (var tick = 0; tick < Second; tick++)
            {
                if (_hasWalls && tick == 0)
                    KeepSearching();
                foreach (var player in _rig.Players)
                {
                    if (!_hasWalls)
                        player.Input = new PlayerInput(0, sbyte.MaxValue, (ushort)(_rig.Owner.Context.Tick * 50), 0, PlayerButtons.Run);
                    _rig.Owner.Players[player.Id].Game.Components = [];
                }

                _rig.Run(1);
                if (isMeasured)
                    _ticks.Add(_rig.LastTick);
            }
        }

        public double Percentile(double part) => _ticks.Select(tick => tick.Time.TotalMicroseconds).Order().ElementAt((int)(part * _ticks.Count));

        public void Print()
        {
            var awake = _rig.Owner.Regions.Sum(region => region.Entities.Game.AwakeCount);
            var moving = _rig.Entities.Count(entity => entity.Body.Velocity.Length() > 1);
            var plain = _ticks.Count(tick => !tick.HasCheckpointOrRequest) / (double)_ticks.Count;
            var (mean, worst) = (_ticks.Average(tick => tick.Time.TotalMicroseconds), _ticks.Max(tick => tick.Time.TotalMicroseconds));
            var bytes = _ticks.Sum(tick => tick.Bytes) * Second / _ticks.Count;
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{_name,-14} {awake,6} {moving,7} {Percentile(0.5),7:0.0} {Percentile(0.99),7:0} {mean,8:0} {worst,9:0} " +
                $"{plain,12:P0} {PlainBytes,15} {bytes,24}"));
        }

        // The sites have no cliffs, at which the packs would stop.
        private static WorldPosition Site(int player, double x, double z) =>
            GameRig.Beside(300 + player % 5 * 120 + x, 300 - player / 5 * 120 + z);

        // Every second player stands in a closed ring of habitats, and the others beside a wall of 28 m.
        private static IEnumerable<WorldPosition> Walls(int player) => player % 2 == 0
            ? Enumerable.Range(0, 9).Where(i => i != 4).Select(i => Site(player, i % 3 * 4 - 4, i / 3 * 4 - 4))
            : Enumerable.Range(-3, 7).Select(i => Site(player, i * 4, 5));

        // No crawler gives up, and the players at the walls change sides every eight seconds.
        private void KeepSearching()
        {
            foreach (var region in _rig.Owner.Regions)
            {
                foreach (var crawler in region.Entities.Game.Awake)
                    crawler.Record = crawler.Record with { Components = default };
            }

            var z = _rig.Owner.Context.Tick / (8 * Second) % 2 == 0 ? 0 : 10;
            for (var i = 1; i < Players; i += 2)
            {
                var state = _rig.Players[i].State;
                state.Body = state.Body with { Position = Site(i, 0, z).RelativeTo(state.Region.Origin) };
            }
        }
    }
}
