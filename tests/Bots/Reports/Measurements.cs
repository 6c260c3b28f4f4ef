using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Bots.Reports;

/// <summary>What all bots of a crowd measured together, since everyone was in. For the thread that steps them.</summary>
public sealed class Measurements
{
    /// <summary>The length of each list of pauses, gaps and moves; the oldest go first.</summary>
    public const int PausesMax = 100_000;

    private const double PauseMillisecondsMin = 250;

    private readonly Dictionary<(PlayerActionKind Kind, string Outcome), long> _actions = [];
    private readonly Queue<PauseReport> _pauses = [];
    private readonly Queue<PauseReport> _longestGaps = [];
    private readonly Queue<MoveReport> _moves = [];
    private (long Second, string Player, DateTimeOffset Until, TimeSpan Gap)? _longest;

    /// <summary>From making an input to a snapshot that contains it, steps of the client.</summary>
    public Distribution AgeTicks { get; } = new();

    /// <summary>The same in milliseconds.</summary>
    public Distribution AgeMilliseconds { get; } = new();

    /// <summary>Corrections of a player's own movement by more than a millimetre, metres.</summary>
    public Distribution CorrectionMetres { get; } = new();

    /// <summary>The longest gap between applied inputs at each transfer to another server, milliseconds.</summary>
    public Distribution TransferMilliseconds { get; } = new();

    /// <summary>What one player received in a second, kbit/s of UDP payload.</summary>
    public Distribution DownKilobits { get; } = new();

    /// <summary>What one player sent in a second, kbit/s of UDP payload.</summary>
    public Distribution UpKilobits { get; } = new();

    /// <summary>Snapshots that one player did not get in a second.</summary>
    public Distribution SnapshotsMissed { get; } = new();

    /// <summary>From where another's head was to where it was seen, metres.</summary>
    public Distribution HeadMetres { get; } = new();

    /// <summary>From where another's hand was to where it was seen, metres.</summary>
    public Distribution HandMetres { get; } = new();

    /// <summary>How long ago others were where they are seen now, milliseconds.</summary>
    public Distribution SeenMilliseconds { get; } = new();

    /// <summary>Times in which a player stood still against its will.</summary>
    public IReadOnlyCollection<PauseReport> Pauses => _pauses;

    /// <summary>The longest gap between applied inputs of any player in each second, however short.</summary>
    public IReadOnlyCollection<PauseReport> LongestGaps => _longestGaps;

    /// <summary>Each change of server.</summary>
    public IReadOnlyCollection<MoveReport> Moves => _moves;

    /// <summary>Answers to actions, by what was done and how it ended: a refusal by its reason.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, long>> Actions => _actions
        .GroupBy(pair => pair.Key.Kind)
        .OrderBy(kind => kind.Key)
        .ToDictionary(
            kind => Name(kind.Key.ToString()),
            IReadOnlyDictionary<string, long> (kind) => kind
                .OrderByDescending(pair => pair.Value)
                .ToDictionary(pair => Name(pair.Key.Outcome), pair => pair.Value));

    /// <summary>Counts an answer.</summary>
    public void Add(in ActionResult answer)
    {
        var key = (answer.Kind, answer.Outcome == ActionOutcome.Refused ? answer.Refusal.ToString() : answer.Outcome.ToString());
        _actions[key] = _actions.GetValueOrDefault(key) + 1;
    }

    /// <summary>Counts a gap between applied inputs that has just ended.</summary>
    public void AddGap(string player, TimeSpan gap)
    {
        var now = DateTimeOffset.UtcNow;
        if (gap.TotalMilliseconds >= PauseMillisecondsMin)
            Keep(_pauses, Pause(player, now, gap));

        var second = now.ToUnixTimeSeconds();
        if (_longest is { } past && past.Second != second)
            Keep(_longestGaps, Pause(past.Player, past.Until, past.Gap));
        if (_longest?.Second != second || gap > _longest.Value.Gap)
            _longest = (second, player, now, gap);
    }

    /// <summary>Counts a change of server that has just ended.</summary>
    public void AddMove(TimeSpan gap, bool isTransfer)
    {
        Keep(_moves, new MoveReport(DateTimeOffset.UtcNow, isTransfer, Math.Round(gap.TotalMilliseconds, 1)));
        if (isTransfer)
            TransferMilliseconds.Add(gap.TotalMilliseconds);
    }

    /// <summary>Begins anew.</summary>
    public void Clear()
    {
        _actions.Clear();
        _pauses.Clear();
        _longestGaps.Clear();
        _moves.Clear();
        _longest = null;
        Span<Distribution> all =
        [
            AgeTicks, AgeMilliseconds, CorrectionMetres, TransferMilliseconds, DownKilobits, UpKilobits, SnapshotsMissed, HeadMetres, HandMetres,
            SeenMilliseconds,
        ];
        foreach (var distribution in all)
            distribution.Clear();
    }

    private static PauseReport Pause(string player, DateTimeOffset until, TimeSpan gap) => new(player, until - gap, Math.Round(gap.TotalMilliseconds, 1));

    private static void Keep<T>(Queue<T> newest, T item)
    {
        if (newest.Count == PausesMax)
            newest.Dequeue();
        newest.Enqueue(item);
    }

    // As in the rest of the report.
    private static string Name(string name) => char.ToLowerInvariant(name[0]) + name[1..];
}
