using System.Diagnostics;

namespace PlanetarySurvival.Testing;

/// <summary>
/// Test assemblies run side by side. Those that start the whole system want the machine for themselves, or they would measure the others: all
/// hold a lock on one file, most of them shared, those alone. Let go at the end of the process, whatever its end.
/// </summary>
public abstract class TestMachine : IDisposable
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(60);
    private readonly FileStream _lock;

    private protected TestMachine(FileAccess access, FileShare share)
    {
        // An engine that never answers: tests stop and kill the database and the cache, so those are processes even where Docker runs.
        Environment.SetEnvironmentVariable("ASPIRE_CONTAINER_RUNTIME", "false");

        var path = Path.Combine(Path.GetTempPath(), "planetary-survival-tests.lock");
        var until = DateTime.UtcNow + WaitMax;
        while (true)
        {
            try
            {
                _lock = new FileStream(path, FileMode.OpenOrCreate, access, share);
                return;
            }
            catch (IOException) when (DateTime.UtcNow < until)
            {
                // Somebody holds it in a way that excludes ours: look again soon.
                Thread.Sleep(200);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _lock.Dispose();
        GC.SuppressFinalize(this);
    }
}

/// <summary>For an assembly that does not mind others beside it.</summary>
public sealed class SharedMachine() : TestMachine(FileAccess.Read, FileShare.Read);

/// <summary>For an assembly that wants to be alone.</summary>
public sealed class WholeMachine() : TestMachine(FileAccess.ReadWrite, FileShare.None);

/// <summary>For an assembly that only computes. It takes no lock, and runs at the lowest priority on the processor time that the others leave.</summary>
public sealed class IdleMachine
{
    /// <summary>Lowers the priority of this process.</summary>
    public IdleMachine()
    {
        if (!OperatingSystem.IsLinux())
            return;

        // On Linux each thread has its own priority, and passes it on to the threads that it starts.
        var threads = Directory.GetDirectories("/proc/self/task").Select(thread => Path.GetFileName(thread));
        using var renice = Process.Start(new ProcessStartInfo("renice", ["19", "-p", .. threads]) { RedirectStandardOutput = true })!;
        renice.WaitForExit();
    }
}
