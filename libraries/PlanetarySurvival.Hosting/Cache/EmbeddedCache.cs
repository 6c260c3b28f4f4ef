using System.Globalization;
using System.Runtime.InteropServices;
using Garnet;

namespace PlanetarySurvival.Hosting.Cache;

/// <summary>A cache server in a process of its own, for machines that have no Redis. It has no streams.</summary>
internal static class EmbeddedCache
{
    /// <summary>A server that is not started yet. It keeps nothing on disk.</summary>
    public static GarnetServer Create(int port) =>
        new(["--port", port.ToString(CultureInfo.InvariantCulture), "--bind", "127.0.0.1", "--lua", "true", "--memory", "64m", "--index", "8m", "-q"]);

    /// <summary>Serves until it is told to stop.</summary>
    public static int Run(string port)
    {
        using var stop = new ManualResetEventSlim();
        using var onTerminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var onInterrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var server = Create(int.Parse(port, CultureInfo.InvariantCulture));

        server.Start();
        Console.WriteLine($"The embedded cache listens on 127.0.0.1:{port}.");
        stop.Wait();
        return 0;

        void Stop(PosixSignalContext context)
        {
            context.Cancel = true;
            stop.Set();
        }
    }
}
