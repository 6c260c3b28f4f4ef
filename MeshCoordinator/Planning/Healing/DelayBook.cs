using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// How long each server has kept its players waiting, second by second, and which ones do much worse than the others (rule F7). A server is
/// known by its name, so a process that keeps being killed counts too.
/// </summary>
/// <param name="warmAfter">A process that has just started is slow anyway.</param>
internal sealed class DelayBook(TimeSpan warmAfter)
{
    private const int RememberedSeconds = 600;

    /// <summary>A server is slow if it has lost a tenth of five of the last ten seconds.</summary>
    private const int SlowWindowSeconds = 10, SlowSecondsMin = 5, SlowMilliseconds = 100;

    /// <summary>A server flaps after two failovers for silence, or three kills or stalls.</summary>
    private const int SilenceWeight = 3, KillOrStallWeight = 2, FlappingWeight = 6, StallMilliseconds = 400;

    /// <summary>It counts only if the delays are so many times those of most other servers.</summary>
    private const int WorseBy = 4;

    private readonly Dictionary<string, History> _servers = [];
    private long _second;

    /// <summary>Takes in a heartbeat. The time that it has lost in regions counts only if the cost book does not accept it.</summary>
    public void Hear(string name, ServerReport report, CostBook costs)
    {
        var history = _servers.GetValueOrDefault(name);
        if (history?.Incarnation != report.Incarnation)
            return;

        // A silence has been counted already when the ticks that it cost are reported.
        var lost = report.Lost - history.Lost ?? TimeSpan.Zero;
        var costly = report.Costly.Total - history.Costly ?? TimeSpan.Zero;
        history.Lost = report.Lost;
        history.Costly = report.Costly.Total;
        history.IsStopping = report.Draining;
        history.IsWarm = report.Ticking >= warmAfter;
        history.WasWarm |= history.IsWarm;
        if (history.IsWarm && costly > TimeSpan.Zero && !costs.Charge(name, report.Costly.Region, report.Costly.Player, costly, report.At))
            lost += costly;
        if (history.IsWarm && !(report.At - history.SilentAt < TimeSpan.FromSeconds(1)))
            history.Current =
                history.Current with { Milliseconds = (int)Math.Clamp(history.Current.Milliseconds + lost.TotalMilliseconds, 0, 1000) };
    }

    public void Forget(Func<string, bool> isForgotten)
    {
        foreach (var name in _servers.Keys.Where(isForgotten).ToArray())
            _servers.Remove(name);
    }

    /// <summary>Notes silences and deaths, and once a second returns the servers whose newest delay makes them the worst.</summary>
    /// <param name="state">The committed state.</param>
    /// <param name="isExplained">Whether the end of a process is known to be no fault of its machine.</param>
    /// <param name="isOnlySuspected">Whether a server was suspected early, which may be wrong and does not count (rule L10).</param>
    /// <param name="hasRoom">Whether a server could take more regions.</param>
    /// <param name="now">The leader's clock.</param>
    public List<DelayFinding> Step(
        MeshState state, Func<IncarnationId, bool> isExplained, Func<ServerRecord, bool> isOnlySuspected, Func<string, bool> hasRoom, TimeSpan now)
    {
        foreach (var (name, server) in state.Servers)
        {
            if (!_servers.TryGetValue(name, out var history))
                _servers.Add(name, history = new History { Incarnation = server.Incarnation, IsDown = !server.IsLive });
            if (history.IsDown || !isOnlySuspected(server))
                Watch(history, server, isExplained, now);
        }

        if ((long)now.TotalSeconds == _second)
            return [];

        _second = (long)now.TotalSeconds;
        Forget(name => !state.Servers.ContainsKey(name));
        foreach (var history in _servers.Values)
            history.Close(_second);
        return [.. Judge(ExclusionReason.Slow, SlowWindowSeconds, hasRoom), .. Judge(ExclusionReason.Flapping, RememberedSeconds, hasRoom)];
    }

    private static void Watch(History history, ServerRecord server, Func<IncarnationId, bool> isExplained, TimeSpan now)
    {
        var isReplaced = server.Incarnation != history.Incarnation;
        var isSilent = server.State == ServerState.Suspect && !isReplaced;
        if ((isReplaced || !server.IsLive) && !history.IsDown && !history.IsStopping && (history.IsWarm || !isSilent) &&
            !isExplained(history.Incarnation))
            history.Current = new Delay(0, 1000, isSilent ? SilenceWeight : KillOrStallWeight);

        history.IsDown = !server.IsLive;
        if (isSilent && !isExplained(history.Incarnation))
            history.SilentAt = now;
        if (!isReplaced)
            return;

        history.Incarnation = server.Incarnation;
        history.Lost = history.Costly = null;
        history.IsWarm = history.IsStopping = false;
    }

    private IEnumerable<DelayFinding> Judge(ExclusionReason reason, int seconds, Func<string, bool> hasRoom)
    {
        (string Name, int Milliseconds)[]? ranking = null;
        foreach (var (name, history) in _servers)
        {
            if (history.Delays is not [.., var newest] || newest.Second != _second || Describe(reason, history) is not { } what)
                continue;

            ranking ??= [.. _servers.Where(pair => IsCompared(pair.Value)).Select(pair => (pair.Key, Sum(pair.Value)))
                .OrderBy(server => server.Item2)];
            var others = ranking.Length - (IsCompared(history) ? 1 : 0);
            if (others > 0 && ranking[(others - 1) / 2] is var usual && Sum(history) > WorseBy * usual.Milliseconds && hasRoom(usual.Name))
            {
                var stops = history.Delays.FindAll(delay => delay.Weight > 0);
                yield return new DelayFinding(
                    name, reason, $"{what} Its players waited {Sum(history)} ms, against {usual.Milliseconds} ms on {usual.Name}.",
                    TimeSpan.FromSeconds(reason == ExclusionReason.Flapping ? stops[^1].Second - stops[^2].Second : 0));
            }
        }

        // A server that is down or has just started loses no ticks that count, so it would look better than it is.
        bool IsCompared(History history) => reason == ExclusionReason.Slow ? history is { IsWarm: true, IsDown: false } : history.WasWarm;

        int Sum(History history) => history.Delays.Where(delay => _second - delay.Second < seconds).Sum(delay => delay.Milliseconds);
    }

    private string? Describe(ExclusionReason reason, History history)
    {
        if (reason == ExclusionReason.Flapping)
        {
            return history.Delays[^1].Weight > 0 && history.Delays.Sum(delay => delay.Weight) >= FlappingWeight
                ? $"It has stopped {history.Delays.Count(delay => delay.Weight > 0)} times in {RememberedSeconds / 60} minutes."
                : null;
        }

        var slow = history.Delays.Count(delay => _second - delay.Second < SlowWindowSeconds && delay.Milliseconds >= SlowMilliseconds);
        return slow >= SlowSecondsMin ? $"It has lost ticks in {slow} of the last {SlowWindowSeconds} seconds." : null;
    }

    /// <summary>One second of a server. The weight is that of a stop which began in it.</summary>
    private readonly record struct Delay(long Second, int Milliseconds, int Weight);

    private sealed class History
    {
        /// <summary>The seconds that had any delay, oldest first.</summary>
        public List<Delay> Delays { get; } = [];

        public Delay Current { get; set; }

        public required IncarnationId Incarnation { get; set; }

        /// <summary>The incarnation's last reported total.</summary>
        public TimeSpan? Lost { get; set; }

        /// <summary>The same for the time that it has lost in regions.</summary>
        public TimeSpan? Costly { get; set; }

        public TimeSpan? SilentAt { get; set; }

        public bool IsDown { get; set; }

        public bool IsStopping { get; set; }

        public bool IsWarm { get; set; }

        /// <summary>Whether any of its incarnations was warm.</summary>
        public bool WasWarm { get; set; }

        public void Close(long second)
        {
            var continuesStall = Delays is [.., { Milliseconds: >= StallMilliseconds } last] && second - last.Second <= 2;
            var weight = Current is { Weight: 0, Milliseconds: >= StallMilliseconds } && !continuesStall
                ? KillOrStallWeight
                : Current.Weight;
            if (Current.Milliseconds > 0)
                Delays.Add(new Delay(second, Current.Milliseconds, weight));
            Delays.RemoveAll(delay => second - delay.Second >= RememberedSeconds);
            Current = default;
        }
    }
}

/// <summary>A server that does much worse than the others. The interval is that between its last two stops, if it flaps.</summary>
internal sealed record DelayFinding(string Server, ExclusionReason Reason, string Evidence, TimeSpan Interval);
