namespace PlanetarySurvival.Client.Views;

/// <summary>Things of one kind that are around, each with its trail. Trails are used again, so that a warm client allocates none.</summary>
internal sealed class TrailSet<TId, TTraits>(int parts)
    where TId : struct, IEquatable<TId>
{
    private readonly Stack<Trail> _spares = new();
    private readonly HashSet<TId> _kept = [];

    public Dictionary<TId, (TTraits Traits, Trail Trail)> Trails { get; } = [];

    /// <summary>The trail of a thing; a new one for one that appears.</summary>
    public Trail TrailOf(TId id, in TTraits traits)
    {
        if (Trails.TryGetValue(id, out var known))
            return known.Trail;

        var trail = _spares.TryPop(out var spare) ? spare : new Trail(parts);
        Trails.Add(id, (traits, trail));
        return trail;
    }

    public void Forget(TId id)
    {
        if (!Trails.Remove(id, out var known))
            return;

        known.Trail.Clear();
        _spares.Push(known.Trail);
    }

    /// <summary>Marks a thing to outlast the next <see cref="ForgetOthers"/>.</summary>
    public void Keep(TId id) => _kept.Add(id);

    public void ForgetOthers()
    {
        foreach (var id in Trails.Keys)
        {
            if (!_kept.Contains(id))
                Forget(id);
        }

        _kept.Clear();
    }
}
