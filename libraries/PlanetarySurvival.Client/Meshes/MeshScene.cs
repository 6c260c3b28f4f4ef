namespace PlanetarySurvival.Client.Meshes;

/// <summary>The meshes that the host shows, and the changes that wait for a frame with room for them.</summary>
internal sealed class MeshScene(Action<TerrainMesh> added, Action<TerrainMesh> removed)
{
    private readonly HashSet<TerrainMesh> _meshes = [];
    private readonly Queue<MeshChange> _waiting = [];

    // Of the current frame.
    private readonly List<TerrainMesh> _additions = [];
    private readonly List<TerrainMesh> _removals = [];

    public IReadOnlyCollection<TerrainMesh> Meshes => _meshes;

    public int ChangesWaiting => _waiting.Count;

    public void Enqueue(List<MeshChange> changes)
    {
        foreach (var change in changes)
            _waiting.Enqueue(change);
    }

    public void DiscardWaiting() => _waiting.Clear();

    /// <summary>
    /// Applies whole changes in their order, as far as the limits allow. A change that fits in no frame takes several, and keeps its old
    /// meshes until the frame of its last new one: an overlap is less visible than a hole.
    /// </summary>
    public void ShowFrame(int meshesMax, int verticesMax)
    {
        _additions.Clear();
        _removals.Clear();
        for (var isFirst = true; _waiting.TryPeek(out var change); isFirst = false)
        {
            var additions = AdditionsThatFit(change, meshesMax, verticesMax);
            var removals = additions == change.Added.Count ? Math.Min(change.Removed.Count, meshesMax - _removals.Count) : 0;
            var isWhole = additions == change.Added.Count && removals == change.Removed.Count;
            if (isWhole || isFirst)
                Take(change, removals, additions);
            if (!isWhole)
                break;
            _waiting.Dequeue();
        }

        RaiseEvents();
    }

    private int AdditionsThatFit(MeshChange change, int meshesMax, int verticesMax)
    {
        var count = _additions.Count;
        var vertices = _additions.Sum(mesh => (long)mesh.Vertices.Length);
        foreach (var mesh in change.Added)
        {
            vertices += mesh.Vertices.Length;
            if (count == meshesMax || (count > 0 && vertices > verticesMax))
                break;
            count++;
        }

        return count - _additions.Count;
    }

    private void Take(MeshChange change, int removals, int additions)
    {
        for (var i = 0; i < removals; i++)
        {
            // The host never hears of a mesh that comes and goes within a frame.
            var mesh = change.Removed.Dequeue();
            if (!_additions.Remove(mesh))
                _removals.Add(mesh);
        }

        for (var i = 0; i < additions; i++)
            _additions.Add(change.Added.Dequeue());
    }

    // Removals come first, for hosts that look a mesh up by its place.
    private void RaiseEvents()
    {
        foreach (var mesh in _removals)
        {
            _meshes.Remove(mesh);
            removed(mesh);
        }

        foreach (var mesh in _additions)
        {
            _meshes.Add(mesh);
            added(mesh);
        }
    }
}
