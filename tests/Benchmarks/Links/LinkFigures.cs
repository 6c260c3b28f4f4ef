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
        Figure[] figures =
        [
            new("lag before a stall on a 192 kbit/s uplink, s", stalls.Max(lags => lags.Before)),
            new("  1 s after it, times that", stalls.Max(lags => lags.After1 / lags.Before)),
            new("  5 s after it, times that", stalls.Max(lags => lags.After5 / lags.Before), Max: 1.2),
            new("median lag among 14 players on a 160 kbit/s downlink, s", narrow.Max(lags => lags.Median), Max: 0.25),
            new("  the worst lag, s", narrow.Max(lags => lags.Worst)),
            new("  download, kbit/s", narrow.Min(lags => lags.Kilobits)),
            new("  median without extensions, s", Each(seed => LinkTrials.NarrowDownlink(seed, 60, isReleased: true).Median).Max(), Max: 0.25),
            new("download at 150 ms over that at 20 ms, 3 % loss",
                Each(seed => LinkTrials.Download(seed, 150, 30) / LinkTrials.Download(seed, 20, 30)).Min(), Min: 0.9),
            new("upload at 200 ms, kbit/s", Each(seed => LinkTrials.Upload(seed, 200, 30)).Max(), Max: 125),
            new("hand speed error with 40 ms of jitter, m/s", Each(seed => LinkTrials.HandSpeedError(seed, jitter, 60)).Max(), Max: 0.2),
            new("  at 72 frames a second", Each(seed => LinkTrials.HandSpeedError(seed, jitter, 60, framesPerSecond: 72)).Max(), Max: 0.2),
            new("  without jitter", LinkTrials.HandSpeedError(1, LinkTrials.RoundTrip(60), 10)),
            new("swing of a still hand, with gaps of 120 ms, m", Each(seed => LinkTrials.HandSwing(seed, gaps, 20)).Max()),
            .. from roundTrip in (int[])[50, 100, 150, 200, 250]
               select new Figure($"shots that hit a runner at {roundTrip} ms, %", Hits(LinkTrials.RoundTrip(roundTrip)), Min: 90),
            new("  across a border, at 250 ms", Hits(LinkTrials.RoundTrip(250), isAcrossBorder: true), Min: 90),
            .. from profile in (string[])["wifi", "distant", "narrow", "awful"]
               select new Figure($"  on the profile {profile}", Hits(NetworkConditions.Named(profile)), Min: 90),
            new("loopback lag, s", Each(seed => LinkTrials.Loopback(seed)).Max()),
        ];
        return Figure.Print(figures);

        T[] Each<T>(Func<int, T> trial) => [.. Enumerable.Range(1, seeds).AsParallel().Select(trial)];

        double Hits(NetworkConditions link, bool isAcrossBorder = false) =>
            100 * Each(seed => ShootingRange.Hits(seed, link, shots: 100, isAcrossBorder)).Min();
    }
}
