using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

// From when and for how long leases count (rule L1), and their renewal by the database (rule L3).
internal partial class ServerNode
{
    private const long TickSilenceMax = 1_000_000;

    private readonly ILogger _renewalLogger = loggers.CreateLogger("PlanetarySurvival.GameServer.Storage.LeaseProlonging");
    private long _tickedAt = long.MinValue / 2;
    private long? _leaderHeardAt;

    // Null while the database is being asked.
    private long? _renewAt = 0;
    private bool _isRenewing;

    public Lease Lease { get; } = new(options.Lease);

    protected virtual TimeSpan NamedLease => Lease.Length;

    /// <summary>A server that does not tick asks for no lease.</summary>
    private bool IsTicking => _now - Volatile.Read(ref _tickedAt) < TickSilenceMax;

    /// <summary>Called by the tick thread after each tick. True if the host should <see cref="Step"/> at once.</summary>
    /// <param name="now">The lease clock.</param>
    /// <param name="processorTime">The microseconds that the process has computed for since its start.</param>
    public bool Ticked(long now, long processorTime)
    {
        Volatile.Write(ref _tickedAt, now);
        _lostTime.Add(simulation.Context.Now, now, processorTime, simulation.Context.Trail.TakeCost());
        return simulation.ExpectsRegion || !releases.IsEmpty;
    }

    /// <summary>For the tick thread, with the clock read after the tick: it may have paused for longer than its lease (I1).</summary>
    public virtual bool MayLeave(in OutputEntry entry, long now) => now < entry.Deadline;

    /// <summary>A renewal has ended; without answers the leases run out, and players are told to wait.</summary>
    public void Renewed(RenewLeases request, IReadOnlyList<LeaseAnswer>? answers, long now)
    {
        _renewAt = now + (long)Lease.ProlongEvery.TotalMicroseconds;
        if (answers is null)
            return;

        var start = LeaseStart(request.SentAt, now);
        inbox.Add(map: null, [.. request.Regions.Zip(
            answers, (pair, answer) => new LeaseGrant(pair.Region, pair.Epoch, answer, start, Lease.ProlongedMicroseconds))]);
        if (!_isRenewing)
            LogRenewing(_renewalLogger, answers.Count);
        _isRenewing = true;
    }

    protected virtual long LeaseStart(long sentAt, long receivedAt) => sentAt;

    /// <summary>Play goes on without any coordinator. A failover raises the fence first, which ends that in a third of a lease.</summary>
    private void RenewWithoutLeader()
    {
        if (_leaderHeardAt is not { } heard || !IsDue(heard + (long)Lease.ProlongAfter.TotalMicroseconds))
        {
            if (_isRenewing)
                LogRenewalEnded(_renewalLogger);
            _isRenewing = false;
        }
        else if (IsTicking && _renewAt is { } due && IsDue(due) &&
            simulation.Status.Regions.Where(one => one.WasGranted).Select(one => (one.Region, one.Epoch)).ToArray() is [_, ..] held)
        {
            _renewAt = null;
            Requests.Enqueue(new RenewLeases(held, _now));
        }
    }

    // Only answers to what this very request asked.
    private LeaseGrant[] Grants(Wire.HeartbeatRequest request, Wire.HeartbeatReply reply, long start)
    {
        var asked = request.Regions.Select(held => (held.Region, held.Epoch)).ToHashSet();
        asked.UnionWith(request.Expected.Select(pair => (pair.Region, pair.Epoch)));
        var grants = new List<LeaseGrant>(reply.Leases.Count);
        foreach (var lease in reply.Leases)
        {
            if (asked.Contains((lease.Region, lease.Epoch)) && RegionId.TryUnpack(lease.Region, out var region))
                grants.Add(new LeaseGrant(region, lease.Epoch, Answer(lease.Answer), start, Lease.HeldMicroseconds));
        }

        return [.. grants];
    }

    private static LeaseAnswer Answer(Wire.LeaseAnswer answer) => answer switch
    {
        Wire.LeaseAnswer.Granted => LeaseAnswer.Granted,
        Wire.LeaseAnswer.Refused => LeaseAnswer.Refused,
        Wire.LeaseAnswer.Reserved => LeaseAnswer.Reserved,
        _ => LeaseAnswer.NotYet,
    };

    [LoggerMessage(2240, LogLevel.Warning,
        "No coordinator leader is reachable. Renewing the leases of {Regions} regions through the database.")]
    private static partial void LogRenewing(ILogger logger, int regions);

    [LoggerMessage(2241, LogLevel.Information, "Stopped renewing leases through the database: a coordinator leader is reachable again.")]
    private static partial void LogRenewalEnded(ILogger logger);
}
