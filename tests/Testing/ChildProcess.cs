using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.Testing;

/// <summary>A program that a test started. Its last lines are kept, to be shown when it fails.</summary>
public sealed class ChildProcess : IAsyncDisposable
{
    /// <summary>All that a command prints, since tests assert on it. The limit is for servers.</summary>
    private const int LinesMax = 1000;

    // SIGCONT and SIGSTOP on Linux. The enum has no name for the second.
    public const PosixSignal Continue = (PosixSignal)18;
    public const PosixSignal Halt = (PosixSignal)19;

    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(10);
    private readonly Process _process;
    private readonly Queue<string> _lines = new();

    // Completes when the process has exited and all its output is kept.
    private readonly Task _end;

    private ChildProcess(Process process)
    {
        _process = process;
        _end = Task.Run(FollowAsync);
    }

    /// <summary>Whether it has ended.</summary>
    public bool HasExited => _process.HasExited;

    /// <summary>Its exit code; throws while it runs.</summary>
    public int ExitCode => _process.ExitCode;

    /// <summary>Its last lines, of both streams.</summary>
    public string Output
    {
        get
        {
            lock (_lines)
                return string.Join('\n', _lines);
        }
    }

    /// <summary>Starts a program with its arguments in a folder; the environment is ours and what is given.</summary>
    public static ChildProcess Start(
        string folder, IEnumerable<string> command, IEnumerable<KeyValuePair<string, string>>? environment = null)
    {
        SystemPart.RequireLinux();
        var start = new ProcessStartInfo(command.First(), command.Skip(1))
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in environment ?? [])
            start.Environment[name] = value;

        return new ChildProcess(Process.Start(start)!);
    }

    /// <summary>Runs a program to its end; throws if it fails.</summary>
    public static async Task RunAsync(string folder, IEnumerable<string> command)
    {
        await using var child = Start(folder, command);
        await child._end;
        if (child.ExitCode != 0)
            throw new InvalidOperationException($"{string.Join(' ', command)} exited with {child.ExitCode}:\n{child.Output}");
    }

    /// <summary>Asks it to end, and ends it if it does not.</summary>
    public async Task StopAsync()
    {
        _process.Signal(PosixSignal.SIGINT);
        try
        {
            await _end.WaitAsync(StopTimeout);
        }
        catch (TimeoutException)
        {
            await KillAsync();
        }
    }

    /// <summary>Asks it to end as a kubelet does; throws <see cref="TimeoutException"/> if it takes longer.</summary>
    public Task TerminateAsync(TimeSpan grace)
    {
        _process.Signal(PosixSignal.SIGTERM);
        return WaitForExitAsync(grace);
    }

    /// <summary>Ends it without asking.</summary>
    public async Task KillAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _end;
    }

    /// <summary>Halts it and its children where they are, so that they hang, or lets them go on.</summary>
    public void Hang(bool hangs) => Hang(_process.Id, hangs);

    /// <summary>The same for a process that something else has started.</summary>
    public static void Hang(int id, bool hangs)
    {
        using var process = Process.GetProcessById(id);

        // Children are looked at only while their parent stands still: else one could end and be gone in between.
        if (hangs)
            process.Signal(Halt);
        foreach (var child in File.ReadAllText($"/proc/{id}/task/{id}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries))
            Hang(int.Parse(child, CultureInfo.InvariantCulture), hangs);
        if (!hangs)
            process.Signal(Continue);
    }

    /// <summary>Waits until it ends by itself.</summary>
    public Task WaitForExitAsync(TimeSpan timeout) => _end.WaitAsync(timeout);

    /// <summary>Stops it, if it runs.</summary>
    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _process.Dispose();
    }

    private async Task FollowAsync()
    {
        await foreach (var line in _process.ReadAllLinesAsync())
        {
            lock (_lines)
            {
                _lines.Enqueue(line.Content);
                if (_lines.Count > LinesMax)
                    _lines.Dequeue();
            }
        }

        await _process.WaitForExitAsync();
    }
}
