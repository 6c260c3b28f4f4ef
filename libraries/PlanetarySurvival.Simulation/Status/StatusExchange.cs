namespace PlanetarySurvival.Simulation.Status;

#pragma warning disable RS0030 // This is the boundary to other threads. It decides nothing and never waits.

/// <summary>Passes drafts from the tick to the threads that read the status. Readers pay for the immutable copy, and nobody waits.</summary>
internal sealed class StatusExchange
{
    private StatusDraft _filling = new();
    private StatusDraft? _unread;
    private StatusDraft? _spare = new();
    private SimulationStatus _status = SimulationStatus.None;
    private long _sequence;

    /// <summary>The newest status, or the one before while another thread copies the newest. It never goes back.</summary>
    public SimulationStatus Read()
    {
        var known = Volatile.Read(ref _status);
        if (Volatile.Read(ref _unread) is null || Interlocked.Exchange(ref _unread, null) is not { } draft)
            return Volatile.Read(ref _status);

        var status = draft.ToStatus(known);
        Volatile.Write(ref _spare, draft);
        while (known.Sequence < status.Sequence)
        {
            var found = Interlocked.CompareExchange(ref _status, status, known);
            known = ReferenceEquals(found, known) ? status : found;
        }

        return known;
    }

    /// <summary>An empty draft for the tick to fill before <see cref="Publish"/>.</summary>
    public StatusDraft Begin()
    {
        _filling.Clear();
        _filling.Sequence = ++_sequence;
        return _filling;
    }

    public void Publish() => _filling = Interlocked.Exchange(ref _unread, _filling) ?? Interlocked.Exchange(ref _spare, null) ?? new StatusDraft();
}
