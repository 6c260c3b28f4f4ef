using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Bots.Reports;

/// <summary>What all bots of a crowd measured together, since everyone was in. For the thread that steps them.</summary>
public sealed class Measurements
{
    /// <summary>Pauses that are kept; the oldest go first.</summary>
    public const int PausesMax = 100_000;

    private readonly Dictionary<(PlayerActionKind Kind, string Outcome), long> _actions = [];
    private readonly Queue<PauseReport> _pauses = [];

    /// <summary>From making an input to a snapshot that contains it, steps of the client.</summary>
    public Distribution AgeTicks { get; } = new();

    /// <summary>The same in milliseconds.</summary>
    public Distribution AgeMilliseconds { get; } = new();

    /// <summary>Corrections of a player's own movement by more than a millimetre, metres.</summary>
    public Distribution CorrectionMetres { get; } = new();

    /// <summary>From one server's last snapshot to the next server's first, milliseconds.</summary>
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

    /// <summary>Keeps a pause.</summary>
    public void Add(PauseReport pause)
    {
        if (_pauses.Count == PausesMax)
            _pauses.Dequeue();
        _pauses.Enqueue(pause);
    }

    /// <summary>Begins anew.</summary>
    public void Clear()
    {
        _actions.Clear();
        _pauses.Clear();
        Span<Distribution> all =
        [
            AgeTicks, AgeMilliseconds, CorrectionMetres, TransferMilliseconds, DownKilobits, UpKilobits, SnapshotsMissed, HeadMetres, HandMetres,
            SeenMilliseconds,
        ];
        foreach (var distribution in all)
            distribution.Clear();
    }

    // As in the rest of the report.
    private static string Name(string name) => char.ToLowerInvariant(name[0]) + name[1..];
}
