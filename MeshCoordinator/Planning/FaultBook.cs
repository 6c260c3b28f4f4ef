using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// Where the ticks of servers have lately ended, and what is to blame (rule F3). It is in the leader's memory, so that a verdict is in
/// force before the next owner gets its lease. The planner then commits the verdict.
/// </summary>
internal sealed class FaultBook
{
    private const int FaultsMax = 256;

    private static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan VanishedKeptFor = TimeSpan.FromSeconds(30);

    /// <summary>A heartbeat this soon after the report of a hang may have been sent before it.</summary>
    private static readonly TimeSpan OvertakenFor = TimeSpan.FromMilliseconds(500);

    /// <summary>By then a hung server has exited, or has shown that it was only slow.</summary>
    private static readonly TimeSpan HangProvenAfter = TimeSpan.FromSeconds(10);

    private readonly List<Entry> _entries = [];

    /// <summary>What has ended one server. A process that vanished at no player or entity was most likely killed.</summary>
    public IEnumerable<WorldPart> Suspects => _entries.Select(entry => entry.Fault)
        .Where(fault => !fault.Player.IsNone || (!fault.Region.IsNone && (fault.IsExact || fault.Kind != FaultKind.Vanished)))
        .Select(fault => fault.Player.IsNone ? new WorldPart(fault.Region) : new WorldPart(Player: fault.Player)).Distinct();

    /// <summary>The committed ones, and the verdicts that are not committed yet.</summary>
    public IEnumerable<Isolation> Isolations(MeshState state) => _entries.Count == 0
        ? state.Isolations
        : state.Isolations.UnionBy(_entries.Select(entry => entry.Verdict).OfType<Isolation>(), isolation => isolation.Part);

    public bool IsDown(IncarnationId server) => _entries.Count > 0 && _entries.Exists(entry => entry.Fault.Server.Incarnation == server);

    /// <summary>Only the first report about a process counts.</summary>
    public void Note(TickFault fault, TimeSpan now)
    {
        if (IsDown(fault.Server.Incarnation))
            return;

        var detail = $"It ended servers in turn, the last one {fault.Server.Server} in {fault.Place}.";
        _entries.Add(new Entry(fault, now, Blame(fault) is { } part ? new Isolation(part, MeshFields.Shortened(detail)) : null));
        if (_entries.Count > FaultsMax)
            _entries.RemoveAt(0);
    }

    /// <summary>A server that sends heartbeats again was only slow.</summary>
    public void Heard(IncarnationId server, TimeSpan now) =>
        _entries.RemoveAll(entry =>
            entry.Fault.Kind == FaultKind.Hung && entry.Fault.Server.Incarnation == server && now - entry.At > OvertakenFor);

    /// <summary>An operator reopens a part: its count of deaths starts again.</summary>
    public void Forgive(WorldPart part) => _entries.RemoveAll(entry => entry.Verdict is { } verdict
        ? verdict.Part == part
        : part == new WorldPart(entry.Fault.Region) || part == new WorldPart(Player: entry.Fault.Player));

    /// <summary>Forgets old faults, and returns the verdicts to commit.</summary>
    public Isolation[] Due(MeshState state, TimeSpan now)
    {
        _entries.RemoveAll(one => !IsOpen(one) && now - one.At > (one.Fault.Kind == FaultKind.Vanished ? VanishedKeptFor : KeptFor));
        return
        [
            .. _entries.Where(entry => IsOpen(entry) && (entry.Fault.Kind != FaultKind.Hung || now - entry.At > HangProvenAfter))
                .Select(entry => entry.Verdict!).Take(MeshLimits.IsolationsMax - state.Isolations.Length),
        ];

        bool IsOpen(Entry entry) => entry.Verdict is { } verdict && !state.Isolations.Any(known => known.Part == verdict.Part);
    }

    private WorldPart? Blame(TickFault fault)
    {
        // A kill finds the tick at some place by chance, but hardly twice at the same player or entity in the same stage.
        var isCertain = fault.Kind != FaultKind.Vanished;
        var earlier = _entries.Select(entry => entry.Fault)
            .Where(other => isCertain ? other.Kind != FaultKind.Vanished : other with { Server = fault.Server } == fault).ToList();
        var needed = isCertain && fault.FollowsFailover ? 0 : isCertain || fault.IsExact ? 1 : 2;
        var player = new WorldPart(Player: fault.Player);
        if (!fault.Player.IsNone && earlier.Count(other => other.Player == fault.Player) >= needed &&
            !_entries.Exists(entry => entry.Verdict?.Part == player))
            return player;

        return !fault.Region.IsNone && earlier.Count(other => !other.Region.IsNone && other.Region.Overlaps(fault.Region)) >= needed
            ? new WorldPart(fault.Region)
            : null;
    }

    private sealed record Entry(TickFault Fault, TimeSpan At, Isolation? Verdict);
}
