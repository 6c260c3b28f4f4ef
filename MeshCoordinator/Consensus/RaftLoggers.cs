using System.Net.Sockets;

namespace PlanetarySurvival.MeshCoordinator.Consensus;

/// <summary>
/// Loggers for DotNext, which reports a peer that is starting, stopping or slow with a stack trace at each heartbeat, partly as an error. Raft expects
/// such peers, so each distinct report becomes one line of information a minute. Everything else passes unchanged: a rejected certificate, a failing disk.
/// </summary>
internal sealed class RaftLoggers(ILoggerFactory inner) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) => new Logger(inner.CreateLogger(categoryName));

    public void AddProvider(ILoggerProvider provider) => inner.AddProvider(provider);

    // The host owns the inner factory.
    public void Dispose()
    {
    }

    private sealed class Logger(ILogger inner) : ILogger
    {
        private const long RepeatAfterMilliseconds = 60_000;

        private readonly HashSet<string> _reported = [];
        private long _clearedAt = Environment.TickCount64;

        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (!IsLostConnection(eventId, exception))
                inner.Log(logLevel, eventId, state, exception, formatter);
            else if ($"{formatter(state, null)}: {exception?.Message ?? "no answer"}" is var line && IsNew(line))
                inner.Log(LogLevel.Information, eventId, line, null, static (text, _) => text);
        }

        private static bool IsLostConnection(EventId id, Exception? exception) => id.Name?[(id.Name.LastIndexOf('.') + 1)..] switch
        {
            "MemberUnavailable" or "TlsHandshakeFailed" or "RequestTimedOut" =>
                exception is null or IOException or SocketException or OperationCanceledException,
            "FailedToProcessRequest" => exception is EndOfStreamException or SocketException or IOException { InnerException: SocketException },
            "SlowMember" => true,
            _ => false,
        };

        private bool IsNew(string line)
        {
            lock (_reported)
            {
                if (Environment.TickCount64 - _clearedAt > RepeatAfterMilliseconds)
                {
                    _reported.Clear();
                    _clearedAt = Environment.TickCount64;
                }

                return _reported.Add(line);
            }
        }
    }
}
