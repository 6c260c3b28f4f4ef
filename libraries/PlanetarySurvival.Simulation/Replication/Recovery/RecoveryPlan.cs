using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>
/// Decides which journals a region needs beyond its checkpoint, and whether it may open with them (rules R1, R2). It does no I/O: the caller answers each
/// of <see cref="Reads"/> before it takes the next, and then takes <see cref="Result"/>.
/// </summary>
internal sealed class RecoveryPlan(RegionLoad rows, Planet planet)
{
    private readonly List<JournalRead> _asked = [];
    private RegionClosure? _closure;

    /// <summary>The journals that were replayed.</summary>
    public List<(JournalRead Read, Replica State)> Used { get; } = [];

    /// <summary>There is a checkpoint for each region that last had a part of this space: several if it was split.</summary>
    public IEnumerable<JournalRead> Reads()
    {
        foreach (var (region, note) in rows.Notes.Where(note => note.Value.Use != JournalUse.None))
        {
            var isNeeded = note.Use == JournalUse.Needed;

            // The heir can only have acted in the epoch right after the checkpoint's. If it did, its journal includes the owner's.
            if (note.Heir is { } heir && rows.Epoch > note.Epoch + 1)
            {
                var later = new JournalRead(heir.Server, region, note.Epoch + 1, heir.Incarnation);
                if (IsWorthAsking(later))
                    yield return later;
                if (TryReplay(later, leastNumber: 0))
                    continue;
                if (isNeeded && (later.Problem is not null || later.Records.Count > 0))
                {
                    _closure = later.Problem ?? Damaged(later, "cannot be replayed");
                    yield break;
                }
            }

            var own = new JournalRead(note.Server, region, note.Epoch, default);
            if (IsWorthAsking(own))
                yield return own;
            if (!TryReplay(own, note.Number) && isNeeded)
            {
                _closure = own.Problem ?? Damaged(own, own.Records.Count == 0 ? "is missing" : $"cannot be replayed up to entry {note.Number}");
                yield break;
            }
        }
    }

    /// <summary>The rows, the rows with a newer state, or a failure with the reason why the region stays closed.</summary>
    public RegionLoad Result()
    {
        if (_closure is not null)
            return rows with { Outcome = SaveOutcome.Failed, Closure = _closure };
        if (Used.Count == 0 && rows.Notes.Count <= 1)
            return rows;
        if (rows.Notes.Count == 1 && Used[0].State.Region == rows.Region)
            return rows with { Journaled = Used[0].State };

        try
        {
            return rows with { Journaled = Replica.Of(rows, [.. Used.Select(used => used.State)], planet) };
        }
        catch (InvalidDataException exception)
        {
            return rows with { Outcome = SaveOutcome.Failed, Closure = new RegionClosure(ClosureReason.UnreadableData, exception.Message) };
        }
    }

    // A split region has up to 64 journals. A server that did not answer once would cost a time-out for each.
    private bool IsWorthAsking(JournalRead read)
    {
        if (_asked.Exists(earlier => earlier.Server == read.Server && earlier.Problem?.Reason == ClosureReason.JournalUnavailable))
        {
            read.Unavailable();
            return false;
        }

        _asked.Add(read);
        return true;
    }

    private bool TryReplay(JournalRead read, ulong leastNumber)
    {
        if (JournalReplay.Run(read.Region, read.Epoch, read.Records, planet) is not { } replica || replica.Number < leastNumber)
            return false;

        Used.Add((read, replica));
        return true;
    }

    private static RegionClosure Damaged(JournalRead read, string problem) =>
        new(ClosureReason.JournalDamaged, $"The journal of {read.Server} for epoch {read.Epoch} {problem}.");
}

/// <summary>One request for a region's records in a server's journal, and its answer.</summary>
/// <param name="Server">Whose journal.</param>
/// <param name="Region">Which region.</param>
/// <param name="Epoch">Which of its epochs.</param>
/// <param name="Incarnation">If not default, an empty answer only counts from the volume that this incarnation wrote to.</param>
internal sealed record JournalRead(string Server, RegionId Region, ulong Epoch, Guid Incarnation)
{
    public IReadOnlyList<byte[]> Records { get; set; } = [];

    public RegionClosure? Problem { get; private set; }

    public void Unavailable() =>
        Problem = new RegionClosure(ClosureReason.JournalUnavailable, $"The journal of {Server} is needed, but that server is unreachable.");

    public void Damaged(string cause) => Problem = new RegionClosure(ClosureReason.JournalDamaged, $"The journal of {Server} cannot be used: {cause}");
}
