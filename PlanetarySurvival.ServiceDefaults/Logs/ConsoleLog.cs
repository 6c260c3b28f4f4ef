using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// Writes the log to the console on a thread of its own, and drops lines while nobody reads them. It takes the settings and formatters of
/// <see cref="ConsoleLoggerProvider"/>, which either makes the caller wait or drops lines without a metric.
/// </summary>
[ProviderAlias("Console")]
internal sealed class ConsoleLog : ILoggerProvider, ISupportExternalScope
{
    private static readonly TimeSpan LastLinesWithin = TimeSpan.FromSeconds(1.5);

    private readonly ConsoleLoggerOptions _options;
    private readonly ConsoleFormatter _formatter;
    private readonly BlockingCollection<(string Text, LogLevel Level)> _lines;
    private readonly Thread _writer;
    private IExternalScopeProvider? _scopes;
    private long _dropped;

    public ConsoleLog(IOptions<ConsoleLoggerOptions> options, IEnumerable<ConsoleFormatter> formatters, IMeterFactory meters)
        : this(options.Value, formatters, meters, Console.Out, Console.Error)
    {
    }

    internal ConsoleLog(
        ConsoleLoggerOptions options, IEnumerable<ConsoleFormatter> formatters, IMeterFactory meters, TextWriter output, TextWriter errors)
    {
        _options = options;
        _formatter = formatters.FirstOrDefault(one => one.Name.Equals(options.FormatterName, StringComparison.OrdinalIgnoreCase))
            ?? formatters.First(one => one.Name == ConsoleFormatterNames.Simple);
        _lines = new(options.MaxQueueLength);
        meters.Create("PlanetarySurvival.Logs").CreateObservableCounter(
            "log_lines_dropped_total", () => Dropped, description: "Log lines dropped because standard output was not read in time.");
        _writer = new Thread(() => WriteLines(output, errors)) { Name = "Log", IsBackground = true };
        _writer.Start();
    }

    public long Dropped => Volatile.Read(ref _dropped);

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName);

    public void SetScopeProvider(IExternalScopeProvider scopeProvider) => _scopes = scopeProvider;

    public void Dispose()
    {
        _lines.CompleteAdding();
        _writer.Join(LastLinesWithin);
    }

    private void Add<TState>(in LogEntry<TState> entry)
    {
        try
        {
            if (Format(entry) is { Length: > 0 } text && !_lines.TryAdd((text, entry.LogLevel)))
                Interlocked.Increment(ref _dropped);
        }
        catch (InvalidOperationException) when (_lines.IsAddingCompleted)
        {
            Interlocked.Increment(ref _dropped);
        }
    }

    private string Format<TState>(in LogEntry<TState> entry)
    {
        using var text = new StringWriter();
        _formatter.Write(entry, _scopes, text);
        return text.ToString();
    }

    private void WriteLines(TextWriter output, TextWriter errors)
    {
        var reported = 0L;
        foreach (var (text, level) in _lines.GetConsumingEnumerable())
        {
            Write(level >= _options.LogToStandardErrorThreshold ? errors : output, text);
            if (_lines.Count > 0 || Dropped == reported)
                continue;

            var count = Dropped - reported;
            reported += count;
            Write(output, Format(new LogEntry<long>(
                LogLevel.Warning, typeof(ConsoleLog).FullName!, new EventId(1001), count, exception: null,
                static (lines, _) => $"Dropped {lines} log lines, because standard output was not read in time.")));
        }
    }

    private void Write(TextWriter console, string text)
    {
        try
        {
            console.Write(text);
        }
        catch (Exception problem) when (problem is IOException or ObjectDisposedException)
        {
            Interlocked.Increment(ref _dropped);
        }
    }

    private sealed class Logger(ConsoleLog log, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => log._scopes?.Push(state);

        public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None;

        public void Log<TState>(
            LogLevel level, EventId id, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            log.Add(new LogEntry<TState>(level, category, id, state, exception, formatter));
    }
}
