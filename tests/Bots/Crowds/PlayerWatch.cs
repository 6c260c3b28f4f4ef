using System.Diagnostics;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>Looks at one client after each of its steps and measures what its player would feel.</summary>
internal sealed class PlayerWatch(GameClient client, Measurements measurements)
{
    private const int InputsMax = 2 * ProtocolLimits.InputsOutstandingMax;
    private const double CorrectionMetresMin = 0.001;

    /// <summary>A server sends more only while something near the player moves.</summary>
    private const int SnapshotsPerSecondMin = ProtocolLimits.TickRate / 2;

    // When each input was made, by its number.
    private readonly (long Step, long Time)[] _made = new (long, long)[InputsMax];
    private readonly InputGaps _gaps = new();
    private long _steps;
    private long _inputs;
    private long _snapshots;
    private double _corrected;

    // Since the last look at rates.
    private long _ratedAt;
    private (long Down, long Up, long Snapshots) _rated;

    public void Look(long now)
    {
        _steps++;
        var statistics = client.Statistics;
        if (statistics.InputsMade != _inputs)
            _made[(_inputs = statistics.InputsMade) % InputsMax] = (_steps, now);

        _gaps.Look(statistics.InputsApplied, client.Server, client.Region, Stopwatch.GetElapsedTime(0, now));
        if (_gaps.Gap is { } gap)
            measurements.AddGap(client.Name, gap);
        if (_gaps.Move is var (longest, isTransfer))
            measurements.AddMove(longest, isTransfer);

        if (statistics.Snapshots != _snapshots)
            Hear(statistics, now);

        if (_steps % ProtocolLimits.TickRate == 0)
            Rate(statistics, now);
    }

    private void Hear(ClientStatistics statistics, long now)
    {
        _snapshots = statistics.Snapshots;
        if (client.State != ClientState.Playing)
            return;

        var (step, time) = _made[statistics.InputsApplied % InputsMax];
        if (step > 0 && _inputs - statistics.InputsApplied < InputsMax)
        {
            measurements.AgeTicks.Add(_steps - step);
            measurements.AgeMilliseconds.Add(Stopwatch.GetElapsedTime(time, now).TotalMilliseconds);
        }

        if (statistics.CorrectionMetresSum - _corrected > CorrectionMetresMin)
            measurements.CorrectionMetres.Add(statistics.CorrectionMetresSum - _corrected);
        _corrected = statistics.CorrectionMetresSum;
    }

    private void Rate(ClientStatistics statistics, long now)
    {
        var former = _rated;
        var seconds = Stopwatch.GetElapsedTime(_ratedAt, now).TotalSeconds;
        _rated = (statistics.BytesReceived, statistics.BytesSent, statistics.Snapshots);
        _ratedAt = now;
        if (client.State != ClientState.Playing || former.Snapshots == 0)
            return;

        measurements.DownKilobits.Add((_rated.Down - former.Down) * 8 / 1000.0 / seconds);
        measurements.UpKilobits.Add((_rated.Up - former.Up) * 8 / 1000.0 / seconds);
        measurements.SnapshotsMissed.Add(Math.Max(0, Math.Round(SnapshotsPerSecondMin * seconds) - (_rated.Snapshots - former.Snapshots)));
    }
}
