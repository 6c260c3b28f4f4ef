using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Simulation.Tests.Links;

namespace PlanetarySurvival.Benchmarks.Links;

/// <summary>How the game feels on home connections, in simulated time. Each figure is the worst of several seeds.</summary>
internal static class LinkFigures
{
    public static int Run(int seeds)
    {
        var stalls = Each(seed => LinkTrials.Stall(seed));
        var narrow = Each(seed => LinkTrials.NarrowDownlink(seed, seconds: 60));
        var jitter = LinkTrials.RoundTrip(60) with { Jitter = TimeSpan.FromMilliseconds(20) };
        var stall = new Blackouts(TimeSpan.FromMilliseconds(120), TimeSpan.FromSeconds(1.5), false);
        var gaps = LinkTrials.RoundTrip(60) with { Stall = stall };
        (string Name, double Value, double Min, double Max)[] figures =
        [
            ("lag before a stall on a 192 kbit/s uplink, s", stalls.Max(lags => lags.Before), 0, double.MaxValue),
            ("  1 s after it, times that", stalls.Max(lags => lags.After1 / lags.Before), 0, double.MaxValue),
            ("  5 s after it, times that", stalls.Max(lags => lags.After5 / lags.Before), 0, 1.2),
            ("median lag among 14 players on a 160 kbit/s downlink, s", narrow.Max(lags => lags.Median), 0, 0.25),
            ("  the worst lag, s", narrow.Max(lags => lags.Worst), 0, double.MaxValue),
            ("  download, kbit/s", narrow.Min(lags => lags.Kilobits), 0, double.MaxValue),
            ("  median without extensions, s", Each(seed => LinkTrials.NarrowDownlink(seed, 60, isReleased: true).Median).Max(), 0, 0.25),
            ("download at 150 ms over that at 20 ms, 3 % loss",
                Each(seed => LinkTrials.Download(seed, 150, 30) / LinkTrials.Download(seed, 20, 30)).Min(), 0.9, double.MaxValue),
            ("upload at 200 ms, kbit/s", Each(seed => LinkTrials.Upload(seed, 200, 30)).Max(), 0, 125),
            ("hand speed error with 40 ms of jitter, m/s", Each(seed => LinkTrials.HandSpeedError(seed, jitter, 60)).Max(), 0, 0.2),
            ("  at 72 frames a second", Each(seed => LinkTrials.HandSpeedError(seed, jitter, 60, framesPerSecond: 72)).Max(), 0, 0.2),
            ("  without jitter", LinkTrials.HandSpeedError(1, LinkTrials.RoundTrip(60), 10), 0, double.MaxValue),
            ("swing of a still hand, with gaps of 120 ms, m", Each(seed => LinkTrials.HandSwing(seed, gaps, 20)).Max(), 0, double.MaxValue),
            .. from roundTrip in (int[])[50, 100, 150, 200, 250]
               select ($"shots that hit a runner at {roundTrip} ms, %", Hits(LinkTrials.RoundTrip(roundTrip)), 90.0, 100.0),
            ("  across a border, at 250 ms", Hits(LinkTrials.RoundTrip(250), isAcrossBorder: true), 90, 100),
            .. from profile in (string[])["wifi", "distant", "narrow", "awful"]
               select ($"  on the profile {profile}", Hits(NetworkConditions.Named(profile)), 90.0, 100.0),
            ("loopback lag, s", Each(seed => LinkTrials.Loopback(seed)).Max(), 0, double.MaxValue),
        ];
        return Figure.Print([.. figures.Select(figure => new Figure(figure.Name, figure.Value, figure.Min, figure.Max))]);

        T[] Each<T>(Func<int, T> trial) => [.. Enumerable.Range(1, seeds).AsParallel().Select(trial)];

        double Hits(NetworkConditions link, bool isAcrossBorder = false) =>
            100 * Each(seed => ShootingRange.Hits(seed, link, shots: 100, isAcrossBorder)).Min();
    }
}
