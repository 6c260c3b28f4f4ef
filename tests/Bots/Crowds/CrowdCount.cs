using System.Diagnostics;
using PlanetarySurvival.Bots.Light;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>Makes reports of a crowd. For the thread that steps the bots.</summary>
internal sealed class CrowdCount(int asked, Crew crew, LightCrowd light)
{
    private long _measuredSince = crew.BegunAt;
    private (double Processor, long Bytes) _spent = Spent;

    private static (double Processor, long Bytes) Spent => (Environment.CpuUsage.TotalTime.TotalSeconds, GC.GetTotalAllocatedBytes());

    /// <summary>Everyone is in: what was measured while they came says nothing.</summary>
    public void BeginMeasuring()
    {
        crew.Measurements.Clear();
        light.BeginMeasuring();
        _measuredSince = Stopwatch.GetTimestamp();
        _spent = Spent;
    }

    /// <summary>Adds everything up.</summary>
    public CrowdReport Report(IReadOnlyList<Bot> bots, long stepsSkipped, bool eachPlayer)
    {
        var m = crew.Measurements;
        var seconds = Math.Max(Stopwatch.GetElapsedTime(_measuredSince).TotalSeconds, 0.001);
        var (processor, bytes) = Spent;
        var percent = (processor - _spent.Processor) / seconds * 100;
        var inGame = bots.Where(bot => bot.InGame).ToArray();
        return new CrowdReport
        {
            Bots = asked,
            Players = inGame.Length,
            Seconds = Math.Round(Stopwatch.GetElapsedTime(crew.BegunAt).TotalSeconds, 3),
            SecondsMeasured = Math.Round(seconds, 3),
            MeasuredFrom = DateTimeOffset.UtcNow.AddSeconds(-seconds),
            Light = light.Report(),
            Network = crew.Network.ToString(),
            Behaviours = Count(inGame, bot => bot.Behaviour.ToString().ToLowerInvariant()),
            Servers = Count(inGame, bot => bot.Client.Server),
            Transfers = Sum(s => s.Transfers),
            TransferMilliseconds = m.TransferMilliseconds.ToQuantiles(),
            Disconnects = Sum(s => s.SessionsLost),
            Reconnects = Sum(s => s.Reconnects),
            Failures = bots.Sum(bot => bot.Failures),
            Relogs = bots.Sum(bot => bot.Relogging.Count),
            KilobitsPerSecond = new BandwidthReport(m.DownKilobits.ToQuantiles(), m.UpKilobits.ToQuantiles()),
            Age = new AgeReport(m.AgeTicks.ToQuantiles(), m.AgeMilliseconds.ToQuantiles(), Math.Round(m.AgeMilliseconds.Mean, 2)),
            CorrectionMetres = m.CorrectionMetres.ToQuantiles(),
            Others = new OthersReport(m.SeenMilliseconds.ToQuantiles(), m.HeadMetres.ToQuantiles(), m.HandMetres.ToQuantiles()),
            Inputs = new InputReport(
                Sum(s => s.InputsMade), Sum(s => s.InputsApplied), Sum(s => s.InputsSafe), Sum(s => s.InputsSafeBroken), Sum(s => s.InputsLost)),
            Items = new ItemReport(bots.Sum(bot => bot.Ledger.Checks), bots.Sum(bot => bot.Ledger.Lost), bots.Sum(bot => bot.Ledger.Doubled)),
            Structures = bots.Aggregate(default(EstateCheck), (sum, bot) => sum + bot.Ledger.Estate.Found),
            Actions = m.Actions,
            SnapshotsMissedPerSecond = m.SnapshotsMissed.ToQuantiles(),
            Pauses = [.. m.Pauses],
            LongestGaps = eachPlayer ? [.. m.LongestGaps] : [],
            Moves = eachPlayer ? [.. m.Moves] : [],
            Malformed = Sum(s => s.Malformed),
            Refused = Sum(s => s.Refused),
            RoundTripMillisecondsMax = inGame.Select(bot => bot.Client.Statistics.RoundTrip.TotalMilliseconds).DefaultIfEmpty().Max(),
            Cost = new CostReport(
                Math.Round(percent, 1), Math.Round(percent / Math.Max(1, bots.Count), 3), Math.Round((bytes - _spent.Bytes) / 1000 / seconds, 1), stepsSkipped),
            EachPlayer = eachPlayer ? [.. bots.Select(One)] : [],
        };

        long Sum(Func<ClientStatistics, long> value) => bots.Sum(bot => (long)bot.Sum(s => value(s)));
    }

    private static SortedDictionary<string, int> Count(IEnumerable<Bot> bots, Func<Bot, string> key) =>
        new(bots.GroupBy(key).ToDictionary(group => group.Key, group => group.Count()), StringComparer.Ordinal);

    private static PlayerReport One(Bot bot)
    {
        var (client, place) = (bot.Client, bot.Client.Position);
        var inventory = client.Inventory;
        return new PlayerReport(
            client.Name, client.Player.ToString(), bot.Behaviour.ToString().ToLowerInvariant(), client.State.ToString(), client.Problem.Text,
            client.Server, client.Region.ToString(), place.X / 1024.0, place.Y / 1024.0, place.Z / 1024.0, [.. inventory],
            (long)bot.Sum(s => s.Transfers), (long)bot.Sum(s => s.SessionsLost), bot.Max(s => s.CorrectionMetresMax),
            bot.Ledger.Estate.Report(client.Player, bot.Ledger.IsEstateSettled));
    }
}
