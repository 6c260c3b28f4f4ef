using System.Globalization;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Benchmarks.Creatures;

/// <summary>
/// The whole tick of one server with a replica, with the survival game's crawlers: awake and hunting, and asleep. The servers take turns of a second, so a
/// change in the machine's speed affects all alike.
/// </summary>
internal static class CreatureFigures
{
    private const int Second = ProtocolLimits.TickRate;
    private const int Players = 10;
    private const int WarmSeconds = 20;

    private static readonly GameDefinition Game = GameDefinition.Of<Survival>();

    public static int Run(int seconds)
    {
        Stage[] stages = [new("empty", 0, 0, 0), new("10,000 asleep", 0, 0, 10_000), new("10 players", Players, 0, 0), new("1,000 awake", Players, 1000, 0)];
        for (var second = -WarmSeconds; second < seconds; second++)
        {
            foreach (var stage in stages)
                stage.RunSecond(isMeasured: second >= 0);
        }

        Console.WriteLine($"{seconds} s after {WarmSeconds} s of warm-up. A tick has {1e6 / Second:0} us; a plain one has no checkpoint or request.");
        Console.WriteLine("server          awake  moving  p50 us  p99 us  plain ticks  bytes in those  bytes per second in all");
        Array.ForEach(stages, stage => stage.Print());
        var (asleep, awake) = (stages[1].Percentile(0.5) / stages[0].Percentile(0.5), stages[3].Percentile(0.5) * Second / 1e6);
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"Asleep: {asleep:0.00} times an empty tick. Awake: {awake:0.00} of a tick."));
        return asleep <= 1.2 && awake < 0.5 && stages[3].PlainBytes == 0 ? 0 : 1;
    }

    private sealed class Stage
    {
        private const int RegionsPerEdge = 3;

        private readonly string _name;
        private readonly GameRig _rig;
        private readonly List<(TimeSpan Time, long Bytes, bool HasCheckpointOrRequest)> _ticks = [];

        // Each player has a pack of its own, and sleepers are spread over the same regions on every server.
        public Stage(string name, int players, int awake, int asleep)
        {
            var hunters = Enumerable.Range(0, awake).Select(i => GameRig.Beside(300 + i % Players * 120 + i / Players % 10 * 2, 310 + i / Players / 10 * 2));
            var sleepers = Enumerable.Range(0, 10_000).Select(i => GameRig.Beside(Spread(i % 100), Spread(i / 100))).ToArray();
            var crawlers = hunters.Concat(sleepers[..asleep]).Select((place, i) => GameRig.Entity(Game, Crawlers.Type, (ulong)i + 1, place));
            _name = name;
            _rig = new GameRig(Game, crawlers, sleepers);
            for (var i = 0; i < players; i++)
                _rig.Join(GameRig.Beside(300 + i * 120, 300), items: ("armour", 1));

            static double Spread(int hundredth) => (hundredth - 49.5) * RegionsPerEdge * 20;
        }

        public long PlainBytes => _ticks.Where(tick => !tick.HasCheckpointOrRequest).Sum(tick => tick.Bytes);

        // The players run in circles and never die, so their packs keep running and biting.
        public void RunSecond(bool isMeasured)
        {
            for (var tick = 0; tick < Second; tick++)
            {
                foreach (var player in _rig.Players)
                {
                    player.Input = new PlayerInput(0, sbyte.MaxValue, (ushort)(_rig.Owner.World.Tick * 50), 0, PlayerButtons.Run);
                    _rig.Owner.World.Players[player.Id].Game.Components = [];
                }

                _rig.Run(1);
                if (isMeasured)
                    _ticks.Add(_rig.LastTick);
            }
        }

        public double Percentile(double part) => _ticks.Select(tick => tick.Time.TotalMicroseconds).Order().ElementAt((int)(part * _ticks.Count));

        public void Print()
        {
            var awake = _rig.Owner.World.Regions.Sum(region => region.Entities.Game.AwakeCount);
            var moving = _rig.Entities.Count(entity => entity.Body.Velocity.Length() > 1);
            var plain = _ticks.Count(tick => !tick.HasCheckpointOrRequest) / (double)_ticks.Count;
            var bytes = _ticks.Sum(tick => tick.Bytes) * Second / _ticks.Count;
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{_name,-14} {awake,6} {moving,7} {Percentile(0.5),7:0.0} {Percentile(0.99),7:0} {plain,12:P0} {PlainBytes,15} {bytes,24}"));
        }
    }
}
