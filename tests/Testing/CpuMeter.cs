using System.Globalization;
using System.Reflection;

namespace PlanetarySurvival.Testing;

/// <summary>
/// An assembly fixture for Linux. It writes the CPU seconds of a test project, with all processes that it starts, to a file in the folder
/// <c>PLANETARY_CPU_REPORTS</c>, for the summary of CI.
/// </summary>
public sealed class CpuMeter
{
    private const double TicksPerSecond = 100;

    // Inherited by every descendant.
    private static readonly string Marker = $"PLANETARY_TEST_PROCESS_{Environment.ProcessId}";

    // The kernel adds the time of a child that has ended to its parent's. That misses the children of Aspire's orchestrator, which leaves our
    // process tree, and of a browser, which does not wait for them. Samples miss short processes instead.
    private readonly Dictionary<int, (long Ticks, bool IsDetached)> _samples = [];
    private readonly Dictionary<int, bool> _isMarked = [];
    private readonly Lock _sampling = new();
    private readonly Timer? _timer;

    public CpuMeter()
    {
        if (Environment.GetEnvironmentVariable("PLANETARY_CPU_REPORTS") is not { Length: > 0 } folder)
            return;

        Environment.SetEnvironmentVariable(Marker, "");
        _timer = new Timer(_ => Sample(), null, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1));
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Report(Directory.CreateDirectory(folder).FullName);
    }

    private void Report(string folder)
    {
        _timer!.Dispose();
        var own = Stat.Read(Environment.ProcessId)!.Value;
        lock (_sampling)
        {
            var seconds = (own.Ticks + Math.Max(own.ChildTicks, Sampled(isDetached: false)) + Sampled(isDetached: true)) / TicksPerSecond;
            var file = $"{Assembly.GetEntryAssembly()!.GetName().Name}.{Environment.ProcessId}.cpu";
            File.WriteAllText(Path.Combine(folder, file), seconds.ToString(CultureInfo.InvariantCulture));
        }

        long Sampled(bool isDetached) => _samples.Values.Where(sample => sample.IsDetached == isDetached).Sum(sample => sample.Ticks);
    }

    private void Sample()
    {
        lock (_sampling)
        {
            var marked = new Dictionary<int, Stat>();
            foreach (var folder in Directory.EnumerateDirectories("/proc"))
            {
                if (int.TryParse(Path.GetFileName(folder), out var id) && IsMarked(id) && Stat.Read(id) is { } stat)
                    marked[id] = stat;
            }

            foreach (var (id, stat) in marked)
            {
                var ancestor = stat.Parent;
                while (marked.TryGetValue(ancestor, out var parent))
                    ancestor = parent.Parent;
                _samples[id] = (stat.Ticks, IsDetached: ancestor != Environment.ProcessId);
            }
        }
    }

    // PostgreSQL and Redis overwrite their environment with a title, so a parent's mark counts too.
    private bool IsMarked(int id)
    {
        if (_isMarked.TryGetValue(id, out var isMarked))
            return isMarked;

        return _isMarked[id] = id != Environment.ProcessId && Stat.Read(id) is { } stat &&
            (stat.Parent == Environment.ProcessId || IsMarked(stat.Parent) || Read(id, "environ")?.Contains($"{Marker}=") == true);
    }

    /// <summary>Null if the process has ended, or belongs to another user.</summary>
    private static string? Read(int id, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/{file}");
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Fields of <c>/proc/ID/stat</c>, as proc_pid_stat(5) lists them.</summary>
    private readonly record struct Stat(int Parent, long Ticks, long ChildTicks)
    {
        public static Stat? Read(int id)
        {
            if (CpuMeter.Read(id, "stat") is not { Length: > 0 } text)
                return null;

            var fields = text[(text.LastIndexOf(')') + 2)..].Split(' ');
            return new Stat((int)Field(4), Field(14) + Field(15), Field(16) + Field(17));

            long Field(int number) => long.Parse(fields[number - 3], CultureInfo.InvariantCulture);
        }
    }
}
