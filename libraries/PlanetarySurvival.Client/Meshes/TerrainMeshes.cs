using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client;

/// <summary>
/// Keeps the terrain meshes around a player: full resolution with edits nearby, and coarser levels of detail up to the horizon. Meshes are built on another
/// thread, nearest first, and rebuilt after edits. Call <see cref="Update"/> once per frame on the thread that updates the client, and mirror
/// <see cref="Added"/> and <see cref="Removed"/> in the scene.
/// </summary>
public sealed class TerrainMeshes : IDisposable
{
    internal const int StandaloneDetailMetres = 25;
    internal const int StandaloneViewMetres = 600;
    internal const int DefaultMeshesPerUpdate = 16;
    internal const int DefaultVerticesPerUpdate = 50_000;

    // Hysteresis: a player who walks back and forth does not change the levels of detail.
    private const double RecentreMetres = 10;

    private readonly GameClient _client;
    private readonly int _detailMetres;
    private readonly int _viewMetres;
    private readonly HashSet<TerrainMesh> _meshes = [];
    private readonly HashSet<ChunkId> _edited = [];
    private readonly MeshThread _thread = new(idleMax: TimeSpan.FromMinutes(1));

    // The tree belongs to the job while one runs, and to the caller's thread between jobs.
    private MeshTree? _tree;
    private Task<MeshChanges>? _job;
    private VoxelField? _field;
    private int _meshesPerUpdate = DefaultMeshesPerUpdate;
    private int _verticesPerUpdate = DefaultVerticesPerUpdate;
    private bool _isDisposed;

    /// <summary>Follows a client, which need not be connected yet.</summary>
    /// <param name="client">The client whose player and terrain to follow.</param>
    /// <param name="detailMetres">The distance with full resolution and edits, 25 to 200; other values throw. Resolution halves at each doubling of it.</param>
    /// <param name="viewMetres">The distance up to which there is terrain, from <paramref name="detailMetres"/> to 10,000; other values throw.</param>
    public TerrainMeshes(GameClient client, int detailMetres = 60, int viewMetres = 2500)
    {
        ArgumentNullException.ThrowIfNull(client);
        CheckDistances(detailMetres, viewMetres);
        (_client, _detailMetres, _viewMetres) = (client, detailMetres, viewMetres);
        client.GroundChanged += OnGroundChanged;
    }

    /// <summary>Raised by <see cref="Update"/> for a mesh to show.</summary>
    public event Action<TerrainMesh>? Added;

    /// <summary>Raised by <see cref="Update"/> for a mesh that is outdated or too far away. The same call adds its replacements, so no gap shows.</summary>
    public event Action<TerrainMesh>? Removed;

    /// <summary>The meshes that were added and not removed since.</summary>
    public IReadOnlyCollection<TerrainMesh> Current => _meshes;

    /// <summary>Whether the last <see cref="Update"/> found every mesh present and up to date.</summary>
    public bool IsComplete => _tree is not null && _job is null;

    /// <summary>The most meshes that one <see cref="Update"/> adds, and the most that it removes: 16 by default. Below 1 throws.</summary>
    public int MeshesPerUpdate
    {
        get => _meshesPerUpdate;
        set
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(value, 1, nameof(MeshesPerUpdate));
            _meshesPerUpdate = value;
        }
    }

    /// <summary>
    /// The most vertices in the meshes that one <see cref="Update"/> adds: 50,000 by default. A larger mesh comes alone. Below 1 throws.
    /// </summary>
    public int VerticesPerUpdate
    {
        get => _verticesPerUpdate;
        set
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(value, 1, nameof(VerticesPerUpdate));
            _verticesPerUpdate = value;
        }
    }

    /// <summary>
    /// The affinity mask of the meshing thread on Linux, Android and Windows: bit n allows core n. The default of 0, like a mask without
    /// a usable core, allows every core of the process, even if the caller is pinned. On Linux those are the cores of its cpuset, whatever
    /// <c>taskset</c> chose. Other systems ignore the mask.
    /// </summary>
    public ulong Cores { get; set; }

    /// <summary>Follows a client at distances for a standalone headset: at most 60 meshes and 200,000 triangles for an eye.</summary>
    public static TerrainMeshes ForStandaloneHeadset(GameClient client) => new(client, StandaloneDetailMetres, StandaloneViewMetres);

    /// <summary>Raises the events for finished meshes and starts building the next ones. It never waits.</summary>
    public void Update()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (_job is { IsCompleted: false } || _client.Field is not { } field || _client.Region.IsNone)
            return;

        var changes = _job?.GetAwaiter().GetResult();
        if (_tree is null || field != _field)
        {
            (_field, _tree) = (field, new MeshTree(field.Planet, _detailMetres, _viewMetres));
            changes = new MeshChanges([.. _meshes], []);
        }

        foreach (var chunk in _edited)
            _tree.Edit(chunk, field);
        _edited.Clear();
        if (_tree.Centre is not { } centre || centre.DistanceMetres(_client.Position) > RecentreMetres)
            _tree.MoveTo(_client.Position, field);

        _job = _tree.HasWork ? _thread.Start(_tree.Work, Cores) : null;

        if (changes is not null)
            Apply(changes);
    }

    /// <summary>Stops following the client. It raises no events.</summary>
    public void Dispose()
    {
        _isDisposed = true;
        _client.GroundChanged -= OnGroundChanged;
        _thread.Dispose();
    }

    internal static void CheckDistances(int detailMetres, int viewMetres)
    {
        if (detailMetres is < 25 or > 200)
            throw new ArgumentOutOfRangeException(nameof(detailMetres), detailMetres, "The full-resolution distance must be 25 to 200 m.");
        if (viewMetres < detailMetres || viewMetres > 10_000)
            throw new ArgumentOutOfRangeException(nameof(viewMetres), viewMetres, $"The view distance must be {detailMetres} to 10,000 m.");
    }

    private void Apply(MeshChanges changes)
    {
        foreach (var mesh in changes.Removed)
        {
            _meshes.Remove(mesh);
            Removed?.Invoke(mesh);
        }

        foreach (var mesh in changes.Added)
        {
            _meshes.Add(mesh);
            Added?.Invoke(mesh);
        }
    }

    private void OnGroundChanged(ChunkId chunk) => _edited.Add(chunk);
}
