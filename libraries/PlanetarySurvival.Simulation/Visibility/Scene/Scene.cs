using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>
/// Everything that clients may be shown: its state in this tick and in the last 64. An entity keeps its row for as long as it is shown.
/// Between <see cref="End"/> and the next <see cref="Begin"/> nothing changes it, so several threads may read it.
/// </summary>
internal sealed class Scene
{
    /// <summary>Entities at a time; further ones are not shown until others are gone.</summary>
    public const int EntitiesMax = FarEntry.NumbersMax;

    /// <summary>A client sees entities within 150 m.</summary>
    public const long ViewSteps = 150 * GridPlace.StepsPerMetre;

    /// <summary>A client forgets entities a little beyond that.</summary>
    public const long ForgetSteps = 165 * GridPlace.StepsPerMetre;

    /// <summary>The most ticks between two snapshots to a client.</summary>
    public const int IntervalMax = 4;

    /// <summary>Ticks between two states of a ghost.</summary>
    public const uint TicksPerGhostSample = 3;

    /// <summary>Rows that item drops leave to structures, and structures to players.</summary>
    private const int ReservedRows = 512;

    /// <summary>The states of this many rows lie side by side for each tick, so that one tick's work touches few memory pages.</summary>
    private const int BlockRows = 32;

    /// <summary>A longer step between two ticks is a teleport.</summary>
    private const float StepMetresMax = 5;

    private readonly Dictionary<ulong, int> _playerRows = new(EntitiesMax);
    private readonly Dictionary<ulong, int> _bodyRows = new(EntitiesMax);
    private readonly List<int> _free = [];
    private readonly SceneEntity[] _entities = new SceneEntity[EntitiesMax];
    private readonly EntityTraits[] _traits = new EntityTraits[EntitiesMax];
    private readonly EntityFrame[] _frames = new EntityFrame[EntitiesMax];
    private readonly Course[] _courses = new Course[EntitiesMax];
    private readonly uint[] _teleportTicks = new uint[EntitiesMax];
    private readonly EntityFrame[][] _blocks = new EntityFrame[EntitiesMax / BlockRows][];
    private readonly List<(int Row, uint Tick)> _woken = new(EntitiesMax);
    private int _rowsEnd;
    private bool _skipsKept;

    /// <summary>The present tick.</summary>
    public uint Tick { get; private set; }

    /// <summary>The last tick in which something went.</summary>
    public uint GoneTick { get; private set; }

    /// <summary>The last tick in which something came.</summary>
    public uint CameTick { get; private set; }

    /// <summary>What began to move after a rest or left its <see cref="Course"/>, in the longest interval between two snapshots.</summary>
    public List<(int Row, uint Tick)> Woken => _woken;

    /// <summary>What is, or was, in each row.</summary>
    public ReadOnlySpan<SceneEntity> Entities => _entities.AsSpan(0, _rowsEnd);

    public ref readonly EntityTraits TraitsOf(int row) => ref _traits[row];

    /// <summary>The state of a present entity so many ticks ago, at most 63.</summary>
    public ref readonly EntityFrame Before(int row, int ticks) =>
        ref _entities[row].HasHistory ? ref Frame(row, Tick - (uint)ticks) : ref _frames[row];

    /// <summary>The row of a present entity; null if it is not shown.</summary>
    public int? RowOf(EntityId id) => (id.IsPlayer ? _playerRows : _bodyRows).TryGetValue(id.Value, out var row) ? row : null;

    /// <summary>The tick in which a present player was first shown after its last teleport; 0 if the scene has seen none.</summary>
    public uint TeleportTickOf(int row) => _teleportTicks[row];

    /// <summary>The state of a present entity that is nearest to a moment.</summary>
    public ref readonly EntityFrame FrameAt(int row, double tick) => ref Before(row, (int)Math.Round(TicksSince(row, tick)));

    /// <summary>Where clients were shown a present entity at a moment, which is clamped to the ticks that are kept.</summary>
    public WorldPosition PlaceAt(int row, double tick)
    {
        var ticks = TicksSince(row, tick);
        ref readonly var after = ref Before(row, (int)ticks);
        ref readonly var before = ref Before(row, (int)Math.Ceiling(ticks));
        var (later, earlier) = (after.Place.ToWorld(), before.Place.ToWorld());
        return after.TeleportCount != before.TeleportCount || later.DistanceMetres(earlier) > StepMetresMax
            ? later
            : WorldPosition.From(later, earlier.RelativeTo(later) * (float)(ticks % 1));
    }

    /// <summary>Begins a tick. The caller then shows every entity, or only those that are not kept if it skips the kept ones.</summary>
    public void Begin(uint tick, bool skipsKept = false)
    {
        Tick = tick;
        _skipsKept = skipsKept;
        var old = 0;
        while (old < _woken.Count && tick - _woken[old].Tick >= IntervalMax)
            old++;
        _woken.RemoveRange(0, old);
    }

    /// <summary>An entity as it is in this tick. Returns its row; null if the scene is full.</summary>
    public int? Show(in EntityTraits traits, in EntityFrame frame)
    {
        if (!RowsOf(traits).TryGetValue(traits.Id, out var row) && !TryAdd(traits, frame, out row))
            return null;

        _entities[row].SampleTick = 0;
        return Show(row, frame);
    }

    /// <summary>
    /// The same for a ghost, whose states arrive only every third tick, and with jitter. The scene samples the newest state at even
    /// intervals, and a late one shifts the samples that follow. Clients are updated only in the ticks of samples: in between they would
    /// get an old state with a new time.
    /// </summary>
    /// <param name="traits">Of the ghost.</param>
    /// <param name="frame">Its newest state.</param>
    /// <param name="heardTick">The tick after which that arrived.</param>
    public int? ShowGhost(in EntityTraits traits, in EntityFrame frame, uint heardTick)
    {
        if (!RowsOf(traits).TryGetValue(traits.Id, out var row) && !TryAdd(traits, frame, out row))
            return null;

        ref var entity = ref _entities[row];
        if (entity.SampleTick != 0 && (Tick - entity.SampleTick < TicksPerGhostSample || heardTick < entity.SampleTick))
            return Show(row, _frames[row]);

        entity.SampleTick = Tick;
        entity.Samples++;
        return Show(row, frame);
    }

    // A ghost keeps each sample for three ticks, while clients move it on towards the next.
    private double TicksSince(int row, double tick) =>
        Math.Clamp(Tick - tick - (_entities[row].SampleTick == 0 ? 0 : 1), 0, SnapshotLimits.TicksKept - 1);

    private int Show(int row, in EntityFrame frame)
    {
        ref var entity = ref _entities[row];
        if (frame != _frames[row])
        {
            if (entity.IsAtRest)
                _woken.Add((row, Tick));
            if (!entity.HasHistory)
                BeginHistory(row);
            if (frame.TeleportCount != _frames[row].TeleportCount)
                _teleportTicks[row] = Tick;

            _frames[row] = frame;
            entity.ChangedTick = Tick;
        }

        entity.Place = frame.Place;
        entity.Tick = Tick;
        entity.IsKept = false;
        entity.HasHistory &= Tick - entity.ChangedTick < SnapshotLimits.TicksKept;
        if (!entity.HasHistory)
            return row;

        Frame(row, Tick) = frame;

        // In between, the states of another server's entities stand still.
        if ((Tick + row) % TicksPerGhostSample == 0)
            FollowCourse(row, ref entity);
        return row;
    }

    private void FollowCourse(int row, ref SceneEntity entity)
    {
        ref var course = ref _courses[row];
        var isLeft = course.IsLeftAt(entity.Place, Tick);
        if (!isLeft && Tick - course.Tick < Course.TicksMax)
            return;

        if (isLeft && !entity.IsSwerving)
            _woken.Add((row, Tick));
        if (isLeft)
            entity.SwervesUntil = Tick + 2 * Course.VelocityTicks;
        course = Course.Through(Frame(row, Tick - Course.VelocityTicks).Place, entity.Place, Tick);
        entity.Speed = course.MetresPerSecond;
    }

    /// <summary>
    /// Shows an entity of the last tick unchanged. False if it has a history, which must be continued. Once it is at rest, it is kept.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryKeep(SceneRow shown)
    {
        ref var entity = ref _entities[shown.Row];
        if (entity.Serial != shown.Serial || !entity.IsPresent || entity.HasHistory)
            return false;

        entity.Tick = Tick;
        entity.IsKept = entity.IsAtRest;
        return true;
    }

    public bool IsKept(SceneRow shown) => _entities[shown.Row].Serial == shown.Serial && _entities[shown.Row].IsKept;

    /// <summary>Stops keeping an entity: it is removed at the end of the tick unless it is shown again.</summary>
    public void Release(SceneRow shown)
    {
        if (IsKept(shown))
            _entities[shown.Row].IsKept = false;
    }

    /// <summary>Whether a body was shown in this tick, or is kept.</summary>
    public bool Shows(BodyId body) => _bodyRows.TryGetValue(body.Value, out var row) && Stays(_entities[row]);

    /// <summary>Ends the collection: what was not shown is gone.</summary>
    public void End()
    {
        for (var row = 0; row < _rowsEnd; row++)
        {
            ref var entity = ref _entities[row];
            if (Stays(entity) || !entity.IsPresent)
                continue;

            GoneTick = Tick;
            entity.IsPresent = false;
            entity.IsKept = false;
            RowsOf(_traits[row]).Remove(_traits[row].Id);
            _free.Add(row);
        }
    }

    private Dictionary<ulong, int> RowsOf(in EntityTraits traits) => traits.Kind == EntityKind.Avatar ? _playerRows : _bodyRows;

    private bool Stays(in SceneEntity entity) => entity.Tick == Tick || (_skipsKept && entity.IsKept);

    private void BeginHistory(int row)
    {
        _blocks[row / BlockRows] ??= new EntityFrame[SnapshotLimits.TicksKept * BlockRows];
        _entities[row].HasHistory = true;
        _courses[row] = new Course(_frames[row].Place, default, Tick);
        for (var tick = 0u; tick < SnapshotLimits.TicksKept; tick++)
            Frame(row, tick) = _frames[row];
    }

    private ref EntityFrame Frame(int row, uint tick) =>
        ref _blocks[(uint)row / BlockRows][tick % SnapshotLimits.TicksKept * BlockRows + (uint)row % BlockRows];

    private bool TryAdd(in EntityTraits traits, in EntityFrame frame, out int row)
    {
        var group = traits.Kind switch
        {
            EntityKind.Avatar => EntityGroup.Players,
            EntityKind.GameEntity => EntityGroup.GameEntities,
            _ => traits.Item.IsStructure ? EntityGroup.Structures : EntityGroup.Drops,
        };
        row = _free.Count > 0 ? _free[^1] : _rowsEnd;
        var reserved = group == EntityGroup.Drops ? 2 * ReservedRows : group == EntityGroup.Players ? 0 : ReservedRows;
        if (_rowsEnd - _free.Count + reserved >= EntitiesMax)
            return false;

        if (_free.Count > 0)
            _free.RemoveAt(_free.Count - 1);
        else
            _rowsEnd++;

        RowsOf(traits).Add(traits.Id, row);
        _traits[row] = traits;
        _teleportTicks[row] = 0;
        CameTick = Tick;
        _entities[row] = new SceneEntity
        {
            Serial = _entities[row].Serial + 1,
            Tick = Tick,
            ChangedTick = Tick,
            Kind = traits.Kind,
            Group = group,
            IsPresent = true,
        };
        _frames[row] = frame;
        return true;
    }
}
