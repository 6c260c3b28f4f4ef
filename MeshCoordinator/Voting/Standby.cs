namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>
/// Rule L9: decides whether coordinators without a log may begin one, or stand by because the world belongs to another mesh. It does no
/// I/O, and any thread may use it.
/// </summary>
/// <param name="isConfigured">The setting <c>Mesh:Standby</c>.</param>
/// <param name="time">Only its monotonic clock is read.</param>
internal sealed class Standby(bool isConfigured, TimeProvider time)
{
    /// <summary>A leader writes every two seconds. After this long, it has missed two writes.</summary>
    public static readonly TimeSpan SilenceOfLostMesh = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan ServerHeardWithin = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, long> _serversHeardAt = [];
    private ActiveMesh? _seen;
    private long _changedAt;
    private long _seenAt;
    private int _signsOfLife;
    private MeshGroup? _takenOver;
    private volatile bool _isStandingBy;

    public bool IsStandingBy => _isStandingBy;

    /// <summary>The mesh that had the world at the last reading.</summary>
    public Guid ActiveMeshId => Volatile.Read(ref _seen)?.Id ?? Guid.Empty;

    /// <summary>For how long this process has watched the database without a write of the active mesh.</summary>
    public TimeSpan Silence
    {
        get
        {
            lock (_gate)
                return time.GetElapsedTime(_changedAt, _seenAt);
        }
    }

    /// <summary>How many game servers have just asked to register.</summary>
    public int Servers
    {
        get
        {
            lock (_gate)
                return _serversHeardAt.Values.Count(heard => time.GetElapsedTime(heard) < ServerHeardWithin);
        }
    }

    /// <summary>Decides for coordinators of which most have no log.</summary>
    /// <param name="active">What the database has just said.</param>
    /// <param name="known">The newest group that any of them remembers.</param>
    /// <param name="hasStoodDown">Whether this one has noted on its disk that another mesh runs the world.</param>
    public Claim Judge(ActiveMesh active, MeshGroup known, bool hasStoodDown)
    {
        lock (_gate)
        {
            Observe(active);
            var claim = Decide(active, known, hasStoodDown);
            _isStandingBy = _takenOver is null && claim is Claim.StandBy or Claim.StandDown;
            return claim;
        }
    }

    /// <summary>The coordinator has a log, or is about to get one.</summary>
    public void End() => _isStandingBy = false;

    /// <summary>An operator has given the world to this group in the database.</summary>
    public void TakeOver(MeshGroup group)
    {
        lock (_gate)
        {
            _takenOver = group;
            _isStandingBy = false;
        }
    }

    /// <summary>The group of the last <see cref="TakeOver"/>, once.</summary>
    public MeshGroup? CollectTakeover()
    {
        lock (_gate)
        {
            var group = _takenOver;
            _takenOver = null;
            return group;
        }
    }

    public void Hear(string server)
    {
        lock (_gate)
        {
            foreach (var (name, _) in _serversHeardAt.Where(heard => time.GetElapsedTime(heard.Value) >= ServerHeardWithin))
                _serversHeardAt.Remove(name);
            _serversHeardAt[server] = time.GetTimestamp();
        }
    }

    /// <summary>Notes what the database has just said.</summary>
    /// <remarks>A gap in the readings, as in an outage of the database, is no silence: the other mesh could not write either.</remarks>
    public void Observe(ActiveMesh active)
    {
        lock (_gate)
        {
            var now = time.GetTimestamp();
            if (_seen is not null && active.AliveAt != _seen.AliveAt)
                _signsOfLife++;
            if (active != _seen || time.GetElapsedTime(_seenAt, now) >= SilenceOfLostMesh / 2)
                _changedAt = now;
            _seen = active;
            _seenAt = now;
        }
    }

    private Claim Decide(ActiveMesh active, MeshGroup known, bool hasStoodDown)
    {
        if (!known.IsNone && active.Id == known.Id)
            return Claim.Begin;
        if (hasStoodDown || (known.IsNone && isConfigured))
            return Claim.StandBy;

        // One write may be the last of a leader that has just lost its disk.
        if (active.Replaces(known) || (known.IsNone && _signsOfLife > 1))
            return Claim.StandDown;

        return known.IsNone && active.Id != Guid.Empty && Silence < SilenceOfLostMesh ? Claim.Watch : Claim.Begin;
    }
}

/// <summary>What coordinators without a log may do with the world.</summary>
internal enum Claim
{
    /// <summary>Begin the next generation.</summary>
    Begin,

    /// <summary>Ask again: it is not known yet whether the mesh that the database names still runs.</summary>
    Watch,

    /// <summary>Wait for a takeover.</summary>
    StandBy,

    /// <summary>The same, and note it on disk, so that neither a restart nor a restore ends the wait.</summary>
    StandDown,
}
