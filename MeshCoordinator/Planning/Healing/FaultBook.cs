using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// Where the ticks of servers have lately ended, and which regions and players were isolated for it (rule F3). It is in the leader's
/// memory, so that a verdict is in force before the next owner gets its lease. The planner then commits the verdict.
/// </summary>
internal sealed class FaultBook : IFaults
{
    private const int FaultsMax = 256;

    private static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan VanishedKeptFor = TimeSpan.FromSeconds(30);

    /// <summary>A heartbeat this soon after the report of a hang may have been sent before it.</summary>
    private static readonly TimeSpan OvertakenFor = TimeSpan.FromMilliseconds(500);

    /// <summary>By then a hung server has exited, or has shown that it was only slow.</summary>
    private static readonly TimeSpan HangProvenAfter = TimeSpan.FromSeconds(10);

    private readonly List<Entry> _entries = [];

    /// <summary>Oldest first.</summary>
    public IEnumerable<TickFault> All => _entries.Select(entry => entry.Fault);

    // A process that vanished at no player or entity was most likely killed.
    public IEnumerable<WorldPart> Suspects => All
        .Where(fault => !fault.Player.IsNone || (!fault.Region.IsNone && (fault.IsExact || fault.IsCertain)))
        .Select(fault => fault.Player.IsNone ? new WorldPart(fault.Region) : new WorldPart(Player: fault.Player)).Distinct();

    public IEnumerable<Isolation> Isolations(MeshState state) => _entries.Count == 0
        ? state.Isolations
        : state.Isolations.UnionBy(_entries.Select(entry => entry.Verdict).OfType<Isolation>(), isolation => isolation.Part);

    public bool IsDown(IncarnationId server) => _entries.Count > 0 && _entries.Exists(entry => entry.Fault.Server.Incarnation == server);

    /// <summary>Records a fault, and the part that is isolated for it, if any.</summary>
    public void Add(TickFault fault, WorldPart? isolated, TimeSpan now)
    {
        var detail = $"It ended servers in turn, the last one {fault.Server.Server} in {fault.Place}.";
        _entries.Add(new Entry(fault, now) { Verdict = isolated is null ? null : new Isolation(isolated, MeshFields.Shortened(detail)) });
        if (_entries.Count > FaultsMax)
            _entries.RemoveAt(0);
    }

    /// <summary>A server that sends heartbeats again was only slow.</summary>
    public void Heard(IncarnationId server, TimeSpan now) =>
        _entries.RemoveAll(entry =>
            entry.Fault.Kind == FaultKind.Hung && entry.Fault.Server.Incarnation == server && now - entry.At > OvertakenFor);

    /// <summary>A part is reopened. Its faults are forgotten, except those that still count against their builds.</summary>
    public void Forgive(WorldPart part, Func<TickFault, bool>? stillCounts = null)
    {
        _entries.RemoveAll(entry => entry.Fault.IsAt(part) && stillCounts?.Invoke(entry.Fault) != true &&
            (entry.Verdict is null || entry.Verdict.Part == part));
        foreach (var entry in _entries.Where(entry => entry.Verdict?.Part == part))
            entry.Verdict = null;
    }

    /// <summary>Forgets old faults, and returns the verdicts to commit.</summary>
    public Isolation[] Due(MeshState state, TimeSpan now)
    {
        _entries.RemoveAll(one => !IsOpen(one) && now - one.At > (one.Fault.IsCertain ? KeptFor : VanishedKeptFor));
        return
        [
            .. _entries.Where(entry => IsOpen(entry) && (entry.Fault.Kind != FaultKind.Hung || now - entry.At > HangProvenAfter))
                .Select(entry => entry.Verdict!).Take(MeshLimits.IsolationsMax - state.Isolations.Length),
        ];

        bool IsOpen(Entry entry) => entry.Verdict is { } verdict && !state.Isolations.Any(known => known.Part == verdict.Part);
    }

    private sealed record Entry(TickFault Fault, TimeSpan At)
    {
        public Isolation? Verdict { get; set; }
    }
}

/// <summary>The queries of a <see cref="FaultBook"/>.</summary>
internal interface IFaults
{
    /// <summary>The regions and players that have ended one server.</summary>
    IEnumerable<WorldPart> Suspects { get; }

    /// <summary>The committed isolations, and the verdicts that are not committed yet.</summary>
    IEnumerable<Isolation> Isolations(MeshState state);

    /// <summary>Whether an incarnation has crashed, hung or vanished lately.</summary>
    bool IsDown(IncarnationId server);
}
