using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Simulation.Status;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>Wakes background services when players come or go, and when regions are closed or opened.</summary>
internal sealed class StatusWatch(Simulation.Simulation simulation, TimeProvider time)
{
    /// <summary>Watchers also have periodic work, and can read the former status while another thread copies the new one.</summary>
    private static readonly TimeSpan IntervalMax = TimeSpan.FromSeconds(2);

    private ImmutableList<AsyncSignal> _watchers = [];
    private ulong _fingerprint;

    /// <summary>Called by the tick thread after each step.</summary>
    public void Check()
    {
        if (_fingerprint == simulation.RosterFingerprint)
            return;

        _fingerprint = simulation.RosterFingerprint;
        foreach (var watcher in Volatile.Read(ref _watchers))
            watcher.Set();
    }

    /// <summary>The status now, after each change, and at least every two seconds. Ends without an exception when it is cancelled.</summary>
    public async IAsyncEnumerable<SimulationStatus> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        var signal = new AsyncSignal();
        ImmutableInterlocked.Update(ref _watchers, watchers => watchers.Add(signal));
        await using var timer = time.CreateTimer(_ => signal.Set(), null, IntervalMax, IntervalMax);
        await using var wakeAtEnd = cancellation.Register(signal.Set);
        while (!cancellation.IsCancellationRequested)
        {
            yield return simulation.Status;
            await signal.WaitAsync();
        }
    }
}
