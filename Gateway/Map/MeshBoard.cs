namespace PlanetarySurvival.Gateway.Map;

/// <summary>Where the newest picture of the mesh hangs. Readers take it whole and never wait.</summary>
internal sealed class MeshBoard(int coordinators)
{
    private readonly Lock _lock = new();
    private readonly CoordinatorView?[] _views = new CoordinatorView?[coordinators];
    private volatile MeshSnapshot _current = MeshSnapshot.Nothing;

    /// <summary>The newest picture.</summary>
    public MeshSnapshot Current => _current;

    /// <summary>
    /// Raised on the polling thread, before the snapshot becomes <see cref="Current"/>, so the proxy's routes are never older than the map.
    /// </summary>
    public event Action<MeshSnapshot>? Changed;

    /// <summary>Takes what a coordinator said, or null if it does not answer.</summary>
    public void Post(int coordinator, CoordinatorView? view)
    {
        lock (_lock)
        {
            _views[coordinator] = view;
            var next = MeshSurvey.Combine(_current, _views);

            // Followers are polled less often than the leader, so after a failed poll only older maps may be left.
            if (view is null && !next.IsStandby && next.Revision < _current.Revision)
                next = next with { Revision = _current.Revision, Servers = _current.Servers, Regions = _current.Regions };
            Changed?.Invoke(next);
            _current = next;
        }
    }
}
