using PlanetarySurvival.Bots.Motion;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Tests.Borders;

public sealed class GhostListTests(ITestOutputHelper output)
{
    private const int TimesPerSecond = 30;
    private const int TicksPerTime = 3;

    private readonly byte[] _buffer = new byte[GhostList.SizeOf(100)];
    private readonly GhostList _told = new();
    private readonly GhostList _heard = new();

    [Fact]
    public void Who_comes_and_goes_is_heard_of_as_it_is()
    {
        var (random, walkers) = (new Random(1), Walkers(40));
        for (var time = 0; time < 20 * TimesPerSecond; time++)
        {
            var near = Step(walkers).Take(random.Next(5) == 0 ? random.Next(41) : 40).ToList();

            Assert.True(_heard.TryRead(_buffer.AsSpan(0, _told.Write(_buffer, near))));
            Assert.Equal(near, Enumerable.Range(0, _heard.Count).Select(i => _heard[i]));
        }
    }

    [Fact]
    public void After_something_got_lost_nothing_wrong_is_heard_and_within_a_second_everything()
    {
        var walkers = Walkers(10);
        var silent = 0;
        for (var time = 0; time < 20 * TimesPerSecond; time++)
        {
            var near = Step(walkers);
            var length = _told.Write(_buffer, near);
            if (time % 95 == 40)
                continue;

            silent = _heard.TryRead(_buffer.AsSpan(0, length)) ? 0 : silent + 1;
            Assert.True(silent < TimesPerSecond);
            if (silent == 0)
                Assert.Equal(near, Enumerable.Range(0, _heard.Count).Select(i => _heard[i]));
        }
    }

    [Fact]
    public void Bytes_that_are_cut_or_changed_never_throw()
    {
        var (random, walkers) = (new Random(2), Walkers(10));
        for (var time = 0; time < 2000; time++)
        {
            var length = _told.Write(_buffer, Step(walkers));
            _buffer[random.Next(length)] ^= (byte)(1 << random.Next(8));
            _heard.TryRead(_buffer.AsSpan(0, random.Next(length + 1)));
            Assert.InRange(_heard.Count, 0, GhostList.CountMax);
        }
    }

    [Fact]
    public void Forty_players_near_a_border_take_little_of_a_link()
    {
        const int seconds = 20;
        var (walkers, bytes) = (Walkers(40), 0L);
        for (var time = 0; time < seconds * TimesPerSecond; time++)
            bytes += _told.Write(_buffer, Step(walkers));

        var kilobits = bytes * 8 / 1000.0 / seconds;
        output.WriteLine($"40 players, 30 times a second: {kilobits:0} kbit/s, {bytes * 8.0 / (40 * seconds * TimesPerSecond):0} bits for each.");
        Assert.InRange(kilobits, 1, 150);
    }

    private static Walker[] Walkers(int count) => [.. Enumerable.Range(1, count).Select(i => new Walker((ulong)i))];

    private static List<(PlayerId Id, EntityFrame Frame)> Step(Walker[] walkers) => [.. walkers.Select(walker => walker.Next(TicksPerTime))];

    /// <summary>Half of them walk in circles, the others stand and do something.</summary>
    private sealed class Walker(ulong id)
    {
        private readonly TrackedMotion _motion = new(id);
        private readonly double _speed = id % 2 == 0 ? 0 : 1.4 + id % 4;
        private double _way;

        public (PlayerId Id, EntityFrame Frame) Next(int ticks)
        {
            var pose = QuantisedPose.Standing;
            for (var tick = 0; tick < ticks; tick++, _way += _speed / 90)
                pose = _motion.Next((float)_speed);

            const double radius = 20;
            var (sine, cosine) = Math.SinCos(_way / radius);
            var place = new GridPlace(
                (int)(radius * cosine * GridPlace.StepsPerMetre), 8000 * GridPlace.StepsPerMetre, (int)(radius * sine * GridPlace.StepsPerMetre));
            return (new PlayerId(id), new EntityFrame(place, EntityFrame.Yaw((ushort)(int)(_way / radius / Math.Tau * 65536)), IsGhost: true, pose));
        }
    }
}
