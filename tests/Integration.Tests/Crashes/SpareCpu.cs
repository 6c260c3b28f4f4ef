using System.Diagnostics;
using System.Globalization;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>Notices when the machine has no CPU time to spare. Time that is lost to a disk or to the hypervisor is not spare either.</summary>
internal sealed class SpareCpu
{
    private const double CoresMin = 0.1;

    /// <summary>An accusation can follow a stall by a lease and an election.</summary>
    private static readonly TimeSpan Memory = TimeSpan.FromSeconds(5);

    private (long At, long Ticks) _last = (Stopwatch.GetTimestamp(), SpareTicks());
    private long? _ranOutAt;

    /// <summary>Whether that was so between two recent samples.</summary>
    public bool HasRunOut => _ranOutAt is { } at && Stopwatch.GetElapsedTime(at) < Memory;

    public void Sample()
    {
        var seconds = Stopwatch.GetElapsedTime(_last.At).TotalSeconds;
        if (seconds < 0.5)
            return;

        var now = (At: Stopwatch.GetTimestamp(), Ticks: SpareTicks());
        if ((now.Ticks - _last.Ticks) / 100.0 / seconds < CoresMin)
            _ranOutAt = now.At;
        _last = now;
    }

    // The columns "nice" and "idle", in hundredths of a second. The simulators that run beside the mesh are nice.
    private static long SpareTicks()
    {
        var columns = File.ReadLines("/proc/stat").First().Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return long.Parse(columns[2], CultureInfo.InvariantCulture) + long.Parse(columns[4], CultureInfo.InvariantCulture);
    }
}
