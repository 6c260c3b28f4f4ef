using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Npgsql;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed class DatabaseFailuresTests : IDisposable
{
    private static readonly NpgsqlException TimedOut = new("Timed out.", new TimeoutException());

    private readonly FakeTimeProvider _time = new();
    private readonly CapturedLogs _logs = new();
    private readonly DatabaseFailures _failures;

    public DatabaseFailuresTests() => _failures = new DatabaseFailures(_time, _logs.CreateLogger("store"));

    private IEnumerable<LogLevel> Levels => _logs.Of("store").Select(line => line.Level);

    public void Dispose() => _logs.Dispose();

    [Fact]
    public void A_failure_other_than_a_timeout_is_an_error_at_once()
    {
        _failures.Add(new NpgsqlException("Connection reset.", new IOException()), _failures.HasRecent);

        Assert.Equal([LogLevel.Error], Levels);
    }

    [Fact]
    public void A_stall_of_several_requests_is_one_warning_and_so_is_another_much_later()
    {
        _failures.Add(TimedOut, followsFailure: false);
        _failures.Add(TimedOut, followsFailure: false);
        _time.Advance(StorageLimits.FailureRecentFor);
        _failures.Add(TimedOut, _failures.HasRecent);

        Assert.Equal([LogLevel.Warning, LogLevel.Warning], Levels);
    }

    [Fact]
    public void An_outage_is_an_error_every_ten_seconds_that_counts_all_failures()
    {
        for (var second = 0; second < 35; second++)
        {
            _failures.Add(TimedOut, _failures.HasRecent);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal([LogLevel.Warning, .. Enumerable.Repeat(LogLevel.Error, 4)], Levels);
        Assert.Equal("A database request failed (failure 32 since the start): Timed out.", _logs.Of("store")[^1].Text);
    }
}
