using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>What the coordinators said, on its way to the tick thread; and the newest map for everyone else.</summary>
internal sealed class MeshInbox(ServerMetrics metrics)
{
    /// <summary>Answers that wait for the next tick (six seconds of them).</summary>
    public const int RepliesQueuedMax = 64;

    private readonly BoundedQueue<Reply> _replies = new(RepliesQueuedMax);
    private readonly Lock _lock = new();
    private volatile MeshView _map = MeshView.Empty;
    private MeshView _queued = MeshView.Empty;
    private MeshView _given = MeshView.Empty;
    private long _advisedAt = long.MinValue;

    /// <summary>The newest map that was received.</summary>
    public MeshView Map => _map;

    /// <summary>Set when the <see cref="ServerNode"/> has something to do.</summary>
    public AsyncSignal StepDue { get; } = new();

    /// <summary>Raised after the map changed, on the thread that received it.</summary>
    public event Action? MapChanged;

    /// <summary>Takes an answer; an older map than the known one is ignored.</summary>
    public void Add(MeshView? map, LeaseGrant[] grants, RelayedFrame[]? relayed = null, TimedAdvice? advice = null)
    {
        relayed ??= [];
        bool changed;
        lock (_lock)
        {
            // Of two heartbeats that overlap, either may have been answered first. Older advice must never follow newer (rule T8).
            var isNewer = advice?.SentMicroseconds > _advisedAt;
            _advisedAt = isNewer ? advice!.ReceivedMicroseconds : _advisedAt;
            var next = (map is not null && map.Revision > _map.Revision ? map : _map).With(isNewer ? advice!.Advice : _map.Advice);
            changed = next != _map;
            _map = next;

            // Every answer carries the newest map, so that none is lost with an answer that finds the queue full, and permissions are
            // never applied before the revision that they were given for.
            if (_map != _queued || grants.Length + relayed.Length > 0)
            {
                if (_replies.TryEnqueue(new Reply(_map, grants, relayed)))
                    _queued = _map;
                else
                    metrics.PacketDropped(DropReason.MeshQueueFull);
            }
        }

        if (changed)
            MapChanged?.Invoke();
    }

    /// <summary>Gives the simulation what arrived since the last tick. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        while (_replies.TryDequeue(out var reply))
        {
            if (reply.Map != _given)
            {
                simulation.MapChanged(reply.Map);
                _given = reply.Map;
            }

            foreach (ref readonly var grant in reply.Grants.AsSpan())
                simulation.LeaseAnswered(grant);
            foreach (var frame in reply.Relayed)
                simulation.Relayed(frame);
        }
    }

    private readonly record struct Reply(MeshView Map, LeaseGrant[] Grants, RelayedFrame[] Relayed);
}

/// <summary>The advice in a heartbeat's reply, with the clock before the request was sent and after the reply arrived.</summary>
internal sealed record TimedAdvice(LeaderAdvice Advice, long SentMicroseconds, long ReceivedMicroseconds);
