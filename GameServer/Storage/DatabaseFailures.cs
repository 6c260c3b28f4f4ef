namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Logs failed database requests, at most one warning and one error per <see cref="StorageLimits.BetweenWarnings"/>.</summary>
/// <remarks>
/// A first timeout is a warning. On saturated cores, a new server can spend a request's whole time on JIT compilation, and the retry then succeeds at once.
/// </remarks>
internal sealed partial class DatabaseFailures(TimeProvider time, ILogger logger)
{
    private readonly Lock _lock = new();
    private long? _lastFailure;
    private long? _lastWarning;
    private long? _lastError;
    private long _count;

    /// <summary>Whether a request has failed within <see cref="StorageLimits.FailureRecentFor"/>.</summary>
    public bool HasRecent
    {
        get
        {
            lock (_lock)
                return IsWithin(_lastFailure, StorageLimits.FailureRecentFor);
        }
    }

    /// <summary>Counts and logs a failure.</summary>
    /// <param name="exception">What the request threw.</param>
    /// <param name="followsFailure"><see cref="HasRecent"/> when the request began, so that one stall of several requests is not a repetition.</param>
    public void Add(Exception exception, bool followsFailure)
    {
        var isFirstTimeout = !followsFailure && exception is TimeoutException or { InnerException: TimeoutException };
        lock (_lock)
        {
            _count++;
            _lastFailure = time.GetTimestamp();
            ref var lastLine = ref isFirstTimeout ? ref _lastWarning : ref _lastError;
            if (IsWithin(lastLine, StorageLimits.BetweenWarnings))
                return;

            lastLine = _lastFailure;
            if (isFirstTimeout)
                Log.DatabaseSlow(logger, _count, exception.Message);
            else
                Log.DatabaseFailed(logger, _count, exception.Message);
        }
    }

    private bool IsWithin(long? timestamp, TimeSpan span) => timestamp is { } then && time.GetElapsedTime(then) < span;

    private static partial class Log
    {
        [LoggerMessage(2260, LogLevel.Error, "A database request failed (failure {Count} since the start): {Problem}")]
        public static partial void DatabaseFailed(ILogger logger, long count, string problem);

        [LoggerMessage(2262, LogLevel.Warning, "A database request timed out (failure {Count} since the start): {Problem}")]
        public static partial void DatabaseSlow(ILogger logger, long count, string problem);
    }
}
