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
    internal const int StandaloneViewMetres = 1000;
    internal const int DefaultMeshesPerUpdate = 16;
    internal const int DefaultVerticesPerUpdate = 50_000;

    // Hysteresis: a player who walks back and forth does not change the levels of detail.
    private const double RecentreMetres = 10;

    private readonly GameClient _client;
    private readonly TerrainRange _range;
    private readonly MeshScene _scene;
    private readonly HashSet<ChunkId> _edited = [];
    private readonly MeshThread _thread = new(idleMax: TimeSpan.FromMinutes(1));

    // The tree belongs to the job while one runs, and to the caller's thread between jobs.
    private MeshTree? _tree;
    private Task<List<MeshChange>>? _job;
    private VoxelField? _field;
    private int _meshesPerUpdate = DefaultMeshesPerUpdate;
    private int _verticesPerUpdate = DefaultVerticesPerUpdate;
    private bool _isDisposed;

    /// <summary>Follows a client, which need not be connected yet.</summary>
    /// <param name="client">The client whose player and terrain to follow.</param>
    /// <param name="detailMetres">The distance with full resolution and edits, 25 to 200; other values throw. Resolution halves at each doubling of it.</param>
    /// <param name="viewMetres">The distance up to which there is terrain, from <paramref name="detailMetres"/> to 10,000; other values throw.</param>
    public TerrainMeshes(GameClient client, int detailMetres = 60, int viewMetres = 2500)
        : this(client, detailMetres, viewMetres, isStandalone: false)
    {
    }

    /// <summary>With <paramref name="isStandalone"/>, it is <see cref="ForStandaloneHeadset"/> at other distances.</summary>
    internal TerrainMeshes(GameClient client, int detailMetres, int viewMetres, bool isStandalone)
    {
        ArgumentNullException.ThrowIfNull(client);
        CheckDistances(detailMetres, viewMetres);
        _client = client;
        _range = new TerrainRange(detailMetres, viewMetres, isStandalone);
        _scene = new MeshScene(mesh => Added?.Invoke(mesh), mesh => Removed?.Invoke(mesh));
        client.GroundChanged += OnGroundChanged;
    }

    /// <summary>Raised by <see cref="Update"/> for a mesh to show.</summary>
    public event Action<TerrainMesh>? Added;

    /// <summary>
    /// Raised by <see cref="Update"/> for a mesh that is outdated or too far away. The same call adds its replacements, so no gap shows.
    /// Only replacements that exceed the limits of one call begin in earlier calls, and overlap the mesh until then.
    /// </summary>
    public event Action<TerrainMesh>? Removed;

    /// <summary>The meshes that were added and not removed since.</summary>
    public IReadOnlyCollection<TerrainMesh> Current => _scene.Meshes;

    /// <summary>Whether the last <see cref="Update"/> found every mesh present and up to date.</summary>
    public bool IsComplete => _tree is not null && _job is null && _scene.ChangesWaiting == 0;

    /// <summary>
    /// The most meshes that one <see cref="Update"/> adds, and the most that it removes: 16 by default. Below 1 throws. A change of the
    /// level of detail has up to 8 meshes, or 15 after a teleport, so with a lower limit old and new ones overlap for a few calls.
    /// </summary>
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

    /// <summary>
    /// Follows a client within the budget of a standalone headset: at most 60 meshes and 200,000 triangles in an eye's view. Full
    /// resolution, edits and caves reach 25 m. Resolution then falls to a quarter, and halves at each doubling of the distance. The view
    /// reaches 1,000 m, or less where the budget ends sooner.
    /// </summary>
    public static TerrainMeshes ForStandaloneHeadset(GameClient client) =>
        new(client, StandaloneDetailMetres, StandaloneViewMetres, isStandalone: true);

    /// <summary>Raises the events for finished meshes, within the limits, and starts building the next ones. It never waits.</summary>
    public void Update()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (_client.Field is not { } field || _client.Region.IsNone)
            return;

        if (_job is { IsCompleted: true })
        {
            _scene.Enqueue(_job.GetAwaiter().GetResult());
            _job = null;
        }

        if (_job is null && field != _field)
            BeginPlanet(field);

        _scene.ShowFrame(_meshesPerUpdate, _verticesPerUpdate);

        // Backpressure: meshes that would only wait would delay newer edits and the ground after a teleport.
        if (_job is null && _scene.ChangesWaiting <= 1 && !_isDisposed)
            StartJob(_tree!, field);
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

    private void BeginPlanet(VoxelField field)
    {
        _scene.DiscardWaiting();
        _field = field;
        var position = _client.Position;
        _tree = new MeshTree(field.Planet, _range, Current.OrderBy(mesh => mesh.Origin.DistanceMetres(position)), TimeProvider.System);
    }

    private void StartJob(MeshTree tree, VoxelField field)
    {
        foreach (var chunk in _edited)
            tree.Edit(chunk, field);
        _edited.Clear();
        if (tree.Centre is not { } centre || centre.DistanceMetres(_client.Position) > RecentreMetres)
            tree.MoveTo(_client.Position, field);
        if (tree.HasWork)
            _job = _thread.Start(Job(tree, _meshesPerUpdate), Cores);

        // Apart, so that a frame without work allocates no closure.
        static Func<List<MeshChange>> Job(MeshTree tree, int meshes) => () => tree.Work(meshes);
    }

    private void OnGroundChanged(ChunkId chunk) => _edited.Add(chunk);
}
