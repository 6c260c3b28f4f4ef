using System.Numerics;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>
/// Ends the view where an eye would see more terrain than a standalone headset can draw, by withholding the farthest meshes. No fixed
/// distance would do: rugged land with caves has twice the meshes and triangles of a plain.
/// </summary>
internal sealed class EyeBudget(Planet planet)
{
    public const int MeshesMax = 60;
    public const int TrianglesMax = 200_000;

    // Hysteresis: a mesh needs more room to appear than to stay, so that the horizon does not flicker.
    private const double ShareToAppear = 0.9;
    private const double ShareToStay = 0.95;

    // The eye is up to 10 m from the centre. This margin and the shares cover that in measurements.
    private const float MarginMetres = 6;

    // From above ground, hardly any cave shows. Those beyond the first distance rank as if they were farther by the second.
    private const float NearCaveMetres = 15;
    private const float HiddenCaveMetres = 400;
    private const float BuriedMetres = 2;

    private readonly Dictionary<TerrainMesh, Box> _boxes = [];
    private readonly HashSet<TerrainMesh> _withheld = [];

    /// <summary>The distance from which meshes are withheld, if any are.</summary>
    public float? EndMetres { get; private set; }

    /// <summary>Turns the changes of the whole terrain into those of its part within the budget.</summary>
    /// <param name="changes">The changes since the last call.</param>
    /// <param name="centre">Where the player is.</param>
    /// <param name="isSettled">False while levels of detail are changing. Their excess soon ends, so no mesh is taken away for it.</param>
    public List<MeshChange> Filter(List<MeshChange> changes, WorldPosition centre, bool isSettled)
    {
        var filtered = changes.ConvertAll(Track);
        var views = new EyeViews(Vector3.Normalize(centre.RelativeTo(default)));
        EndMetres = null;
        var isOutside = !IsBuried(centre);
        foreach (var (mesh, box) in _boxes.OrderBy(pair => RankMetres(pair.Key, centre, isOutside)))
        {
            var middle = mesh.Origin.RelativeTo(centre) + box.Middle;
            var load = views.Add(middle, box.Half + new Vector3(MarginMetres), mesh.Indices.Length / 3);
            var share = _withheld.Contains(mesh) ? ShareToAppear : ShareToStay;
            if (load.Meshes > share * MeshesMax || load.Triangles > share * TrianglesMax)
                EndMetres ??= RankMetres(mesh, centre, isOutside);

            var fits = EndMetres is null;
            if (fits && _withheld.Remove(mesh))
                filtered.Add(new MeshChange([], new([mesh])));
            else if (!fits && isSettled && _withheld.Add(mesh))
                filtered.Add(new MeshChange(new([mesh]), []));
        }

        filtered.RemoveAll(change => change.Removed.Count + change.Added.Count == 0);
        return filtered;
    }

    // What replaces a visible mesh is visible at once. Everything else has to fit first.
    private MeshChange Track(MeshChange change)
    {
        var visible = new MeshChange([], []);
        foreach (var mesh in change.Removed)
        {
            _boxes.Remove(mesh);
            if (!_withheld.Remove(mesh))
                visible.Removed.Enqueue(mesh);
        }

        foreach (var mesh in change.Added)
        {
            _boxes.Add(mesh, BoxOf(mesh));
            if (visible.Removed.Count > 0)
                visible.Added.Enqueue(mesh);
            else
                _withheld.Add(mesh);
        }

        return visible;
    }

    private float RankMetres(TerrainMesh mesh, WorldPosition centre, bool isOutside)
    {
        var box = _boxes[mesh];
        var metres = Vector3.Max(Vector3.Abs(mesh.Origin.RelativeTo(centre) + box.Middle) - box.Half, Vector3.Zero).Length();
        return isOutside && box.IsBuried && metres > NearCaveMetres ? metres + HiddenCaveMetres : metres;
    }

    private Box BoxOf(TerrainMesh mesh)
    {
        var low = new Vector3(float.MaxValue);
        var high = new Vector3(float.MinValue);
        var isBuried = mesh.Level == 0;
        foreach (var vertex in mesh.Vertices.Span)
        {
            low = Vector3.Min(low, vertex.Metres);
            high = Vector3.Max(high, vertex.Metres);
            isBuried = isBuried && IsBuried(WorldPosition.From(mesh.Origin, vertex.Metres));
        }

        return new Box((low + high) * mesh.Scale / 2, (high - low) * mesh.Scale / 2, isBuried);
    }

    private bool IsBuried(WorldPosition place) => planet.DepthWithoutCaves(place) > BuriedMetres;

    /// <summary>A mesh's bounding box, relative to its origin, and whether all of the mesh is underground.</summary>
    private readonly record struct Box(Vector3 Middle, Vector3 Half, bool IsBuried);
}
