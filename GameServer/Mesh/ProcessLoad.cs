using System.Diagnostics;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>What this process costs the machine. Measured at most every half second; safe for use by several threads at once.</summary>
internal sealed class ProcessLoad(TickMeter meter, ClientConnections connections)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private readonly Lock _lock = new();
    private long _measured = Stopwatch.GetTimestamp();
    private TimeSpan _cpu = Environment.CpuUsage.TotalTime;

    /// <summary>Cores that were busy with this process.</summary>
    public double CpuCores { get; private set; }

    /// <summary>Memory in megabytes (working set).</summary>
    public double MemoryMegabytes { get; private set; } = Environment.WorkingSet / 1e6;

    // What a container may use is what it sees of the machine.
    private readonly double _memoryMegabytesMax = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 1e6;
    private double _tickMilliseconds;
    private (long Sent, long Received) _bytes;
    private (double Sent, double Received) _megabits;

    /// <summary>As it is reported.</summary>
    public Wire.Load Read(int players)
    {
        lock (_lock)
        {
            Measure();
            return new Wire.Load
            {
                Players = (uint)players,
                TickMillisecondsP99 = _tickMilliseconds,
                Cpu = CpuCores,
                MemoryMegabytes = MemoryMegabytes,
                CpuMax = Environment.ProcessorCount,
                MemoryMegabytesMax = _memoryMegabytesMax,
                SentMegabits = _megabits.Sent,
                ReceivedMegabits = _megabits.Received,
            };
        }
    }

    private void Measure()
    {
        var passed = Stopwatch.GetElapsedTime(_measured);
        if (passed < Interval)
            return;

        var cpu = Environment.CpuUsage.TotalTime;
        CpuCores = (cpu - _cpu) / passed;
        MemoryMegabytes = Environment.WorkingSet / 1e6;
        _tickMilliseconds = meter.DurationMilliseconds(0.99);
        var bytes = (Sent: connections.BytesSent, Received: connections.BytesReceived);
        _megabits = (Megabits(bytes.Sent - _bytes.Sent, passed), Megabits(bytes.Received - _bytes.Received, passed));
        (_measured, _cpu, _bytes) = (Stopwatch.GetTimestamp(), cpu, bytes);
    }

    private static double Megabits(long bytes, TimeSpan passed) => bytes * 8 / 1e6 / passed.TotalSeconds;
}
