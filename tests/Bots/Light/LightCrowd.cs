using System.Collections.Concurrent;
using System.Diagnostics;
using System.Numerics;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Bots.Truth;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Bots.Light;

/// <summary>The light bots of a crowd, and the load that they generate. For the thread that steps the bots.</summary>
internal sealed class LightCrowd(int asked, Action<string> say) : IDisposable
{
    // Counting who sees whom takes quadratic time, so a larger crowd is sampled.
    private const int ViewersMax = 100;

    private readonly List<LightBot> _bots = [];
    private readonly Dictionary<PlayerId, LightBot> _byPlayer = [];
    private readonly Sightings _sightings = new();
    private readonly Distribution _transferMilliseconds = new();
    private readonly long _begunAt = Stopwatch.GetTimestamp();
    private (TimeSpan At, long Inputs, long Snapshots) _measuredFrom;

    /// <summary>Bots that have logged in, from any thread.</summary>
    public ConcurrentQueue<LightBot> Ready { get; } = new();

    public bool AreInGame => _bots.Count == asked && _bots.TrueForAll(bot => bot.InGame);

    public bool AreOnRoutes => _bots.Count == asked && _bots.TrueForAll(bot => bot.IsOnRoute);

    public bool AreGone => _bots.TrueForAll(bot => bot.IsGone);

    private (TimeSpan At, long Inputs, long Snapshots) Totals =>
        (Stopwatch.GetElapsedTime(_begunAt), _bots.Sum(bot => bot.InputsApplied), _bots.Sum(bot => bot.Snapshots));

    public void Step()
    {
        while (Ready.TryDequeue(out var ready))
            _bots.Add(ready);

        var now = Stopwatch.GetElapsedTime(_begunAt);
        foreach (var bot in _bots)
        {
            if (bot.Step(now) is { } problem)
                say(problem);
            if (bot.Gaps.Move is (var gap, IsTransfer: true))
                _transferMilliseconds.Add(gap.TotalMilliseconds);
        }
    }

    /// <summary>Compares the picture that an SDK bot has just drawn with the light bots.</summary>
    public void CompareWith(GameClient client)
    {
        if (_byPlayer.Count > 0 && client.State == ClientState.Playing)
            _sightings.Look(client, _byPlayer);
    }

    public void BeginMeasuring()
    {
        _measuredFrom = Totals;
        _sightings.Clear();
        _bots.ForEach(bot => _byPlayer[bot.Player] = bot);
    }

    /// <summary>Null if no light bots were asked for.</summary>
    public LightReport? Report()
    {
        if (asked == 0)
            return null;

        var (totals, playing) = (Totals, _bots.Where(bot => bot.InGame).ToArray());
        var playerSeconds = asked * (totals.At - _measuredFrom.At).TotalSeconds;
        var inView = playing.Where((_, index) => index % (playing.Length / ViewersMax + 1) == 0)
            .Select(viewer => playing.Count(other => other != viewer && Vector3.Distance(viewer.Feet, other.Feet) < Orbit.ViewMetres));
        return new LightReport(
            asked, playing.Length, Math.Round((totals.Inputs - _measuredFrom.Inputs) / playerSeconds, 1),
            Math.Round((totals.Snapshots - _measuredFrom.Snapshots) / playerSeconds, 1), Math.Round(inView.DefaultIfEmpty().Average(), 1),
            _bots.Sum(bot => bot.Transfers), _bots.Sum(bot => bot.Disconnects), _bots.Sum(bot => bot.InputsLost), _transferMilliseconds.ToQuantiles())
        {
            Queued = _bots.Count(bot => bot.IsQueued),
            PlayingGame = playing.Count(bot => bot.PlaysGame),
            Seen = _sightings.Report(),
        };
    }

    public void Leave()
    {
        while (Ready.TryDequeue(out var late))
            _bots.Add(late);
        _bots.ForEach(bot => bot.Leave());
    }

    public void Dispose() => _bots.ForEach(bot => bot.Dispose());
}
