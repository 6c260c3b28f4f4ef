using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Reach;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// One client's far tier: the players in range who have no slot. Its snapshots go through them in rounds, in the order of the scene's rows,
/// and a player's number is its row. An entry names its player until the client has acknowledged one that did.
/// </summary>
internal sealed class FarFeed
{
    /// <summary>The far tier takes at most this share of a client's budget.</summary>
    private const float ShareMax = 0.6f;

    /// <summary>A round takes at least a third of a second.</summary>
    private const uint RoundTicksMin = 30;

    /// <summary>Rather than take longer than 1.5 s, a round leaves out the farthest players.</summary>
    private const uint RoundTicksMax = 135;

    /// <summary>A player who is shown may be a tenth farther away than one who is not yet.</summary>
    private const float Hysteresis = (float)Scene.ForgetSteps / Scene.ViewSteps;

    /// <summary>The budget, in bits a tick, that despawns get when no player is left in the far tier.</summary>
    private const float DespawnBudget = 64;

    private readonly Known[] _known = new Known[Scene.EntitiesMax];
    private readonly Queue<(ushort Row, Phase Phase, uint Tick)> _unacknowledged = new(256);

    // Rows whose first entry was lost. They do not wait for the next round.
    private readonly Queue<ushort> _lost = new(64);
    private int _knownCount;
    private Viewer _viewer;
    private float _reachSquare;
    private float _bitsPerTick;
    private float _bits;

    /// <summary>The row at which the round goes on; -1 between two rounds.</summary>
    private int _next;

    private uint _roundTick;
    private uint _lastTick;

    /// <summary>Until this round ends, the client may show players of whom only a former server has told it.</summary>
    private bool _isFirstRound;

    private enum Phase : byte
    {
        Unknown,
        Appearing,
        Shown,
        Vanishing,
    }

    /// <summary>It has states only for a client that shows the game, because no other can aim at a player.</summary>
    public FarLog Log { get; } = new();

    /// <summary>How many players the far tier carries on a budget, in bits a tick.</summary>
    public static int PlayersMax(float budget) => (int)(ShareMax * budget * RoundTicksMax / FarEntry.BitsUsually);

    /// <summary>The bits a tick that the far tier takes of a budget.</summary>
    public static float BitsFor(int players, float budget) =>
        Math.Min((float)players * FarEntry.BitsUsually / RoundTicksMin, ShareMax * budget);

    /// <summary>Whether the client is sent the player in a row.</summary>
    public bool Shows(int row) => _known[row].Phase is Phase.Appearing or Phase.Shown;

    /// <summary>The number in <see cref="Log"/> of the newest state of the player in a row.</summary>
    public uint NewestOf(int row) => _known[row].Newest;

    /// <param name="viewer">The client's eyes.</param>
    /// <param name="reachSquare">The square of the distance, in steps, up to which players are shown.</param>
    /// <param name="bitsPerTick">From <see cref="BitsFor"/>.</param>
    public void Plan(in Viewer viewer, float reachSquare, float bitsPerTick)
    {
        _viewer = viewer;
        _reachSquare = Math.Min(reachSquare, Scene.ViewSteps * Scene.ViewSteps);
        _bitsPerTick = _knownCount > 0 ? Math.Max(bitsPerTick, BitsFor(_knownCount, DespawnBudget)) : bitsPerTick;
    }

    /// <summary>Begins a snapshot, and returns the bits that the far tier will add to it.</summary>
    /// <param name="own">The client's player. The client completes positions from its place, so that must be the present one.</param>
    /// <param name="received">Bit i: the client has the snapshot of i ticks ago.</param>
    public int Begin(in Snapshot own, ulong received)
    {
        var tick = own.Tick;
        _viewer = _viewer with { Eyes = GridPlace.Of(WorldPosition.From(own.Region.Origin, own.Body.Position)) };
        if (tick - _lastTick >= SnapshotLimits.TicksKept)
            Restart();
        _bits = Math.Min(_bits, 0) + _bitsPerTick * Math.Min(tick - _lastTick, Scene.IntervalMax);
        _lastTick = tick;
        Log.Acknowledge(tick, received);
        while (_unacknowledged.TryPeek(out var sent) && tick - sent.Tick is var age && IsDecided(age, received))
        {
            _unacknowledged.Dequeue();
            if (_known[sent.Row].Phase != sent.Phase)
                continue;

            if (IsReceived(age, received))
                Acknowledge(ref _known[sent.Row]);
            else if (sent.Phase == Phase.Appearing)
                _lost.Enqueue(sent.Row);
        }

        if (_next < 0 && tick - _roundTick >= RoundTicksMin)
        {
            _next = 0;
            _roundTick = tick;
            _isFirstRound = false;
        }

        return _next < 0 && _lost.Count == 0 ? 0 : (int)Math.Max(_bits, 0);
    }

    /// <summary>Adds a player to the snapshot that takes its slot away, so that the client goes on showing it.</summary>
    public void TakeOver(ref SnapshotWriter writer, SceneEncoder encoder, int row)
    {
        if (!IsShown(encoder.Scene, row))
            return;

        Assume(encoder.Scene, row);
        Write(ref writer, encoder, row, isShown: true);
    }

    /// <summary>Notes that an entity gets a slot.</summary>
    public void HandOver(int row, uint tick)
    {
        if (_known[row].Newest != 0)
            _known[row].Newest = Log.End(_known[row].Newest, tick);
    }

    /// <summary>Goes on with the round, as far as this snapshot's share lasts.</summary>
    /// <param name="writer">The snapshot, whose slots are written.</param>
    /// <param name="encoder">This thread's.</param>
    /// <param name="slotOf">By row; 0 for an entity without a slot.</param>
    /// <param name="bitsMax">No entry begins beyond so many bits of the snapshot.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Continue(ref SnapshotWriter writer, SceneEncoder encoder, ReadOnlySpan<byte> slotOf, int bitsMax)
    {
        var scene = encoder.Scene;
        var began = writer.Bits;
        var end = Math.Min(began + (int)_bits, bitsMax);
        while ((_next >= 0 || _lost.Count > 0) && writer.Bits < end)
        {
            var row = _next;
            if (_lost.TryDequeue(out var lost))
                row = lost;
            else
                _next = row + 1 < scene.Entities.Length ? row + 1 : -1;

            var isShown = IsShown(scene, row);
            if (_isFirstRound && isShown && _known[row].Phase == Phase.Unknown && slotOf[row] == 0)
                Assume(scene, row);
            if (isShown ? slotOf[row] == 0 : _known[row].Phase != Phase.Unknown)
                Write(ref writer, encoder, row, isShown);
        }

        _bits -= writer.Bits - began;
    }

    /// <summary>The client has acknowledged this snapshot or a later one, or it is too late for that.</summary>
    public static bool IsDecided(uint age, ulong received) => age >= SnapshotLimits.TicksKept || received << (63 - (int)age) != 0;

    public static bool IsReceived(uint age, ulong received) => age < SnapshotLimits.TicksKept && (received >> (int)age & 1) != 0;

    private void Assume(Scene scene, int row) => _known[row].Newest =
        Log.Assume(_lastTick - FarCourse.VelocityTicksMin, CoarseCode.Pack(scene.Before(row, FarCourse.VelocityTicksMin)));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsShown(Scene scene, int row)
    {
        ref readonly var entity = ref scene.Entities[row];

        // A number is used again only after the client has acknowledged that its player is gone.
        if (entity.Group != EntityGroup.Players || !entity.IsPresent || _known[row].Phase == Phase.Vanishing)
            return false;

        var square = _viewer.SquareStepsTo(entity.Place);
        return _known[row].Phase == Phase.Unknown
            ? square <= _reachSquare && scene.TraitsOf(row).Id != _viewer.Player.Value
            : square <= _reachSquare * Hysteresis * Hysteresis && _known[row].Serial == (ushort)entity.Serial;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Write(ref SnapshotWriter writer, SceneEncoder encoder, int row, bool isShown)
    {
        ref var known = ref _known[row];
        known.Newest = isShown && _viewer.KnowsGame ? Log.Add(known.Newest, _lastTick, encoder.Coarse(row)) : 0;
        if (isShown && known.Phase == Phase.Shown)
        {
            writer.Far(new FarEntry(row, FarChange.Moves, 0, encoder.Coarse(row)));
            return;
        }

        _knownCount += known.Phase == Phase.Unknown ? 1 : 0;
        known.Phase = isShown ? Phase.Appearing : Phase.Vanishing;
        known.Serial = (ushort)encoder.Scene.Entities[row].Serial;
        _unacknowledged.Enqueue(((ushort)row, known.Phase, _lastTick));
        writer.Far(isShown
            ? new FarEntry(row, FarChange.Appears, encoder.Scene.TraitsOf(row).Id, encoder.Coarse(row))
            : new FarEntry(row, FarChange.Vanishes, 0, 0));
    }

    private void Acknowledge(ref Known known)
    {
        known.Phase = known.Phase == Phase.Appearing ? Phase.Shown : Phase.Unknown;
        _knownCount -= known.Phase == Phase.Unknown ? 1 : 0;
    }

    /// <summary>The client has followed another server meanwhile. It removes players whose entries do not resume.</summary>
    private void Restart()
    {
        Array.Clear(_known);
        _unacknowledged.Clear();
        _lost.Clear();
        _knownCount = _next = 0;
        _roundTick = 0;
        _isFirstRound = true;
    }

    private struct Known
    {
        public uint Newest;
        public ushort Serial;
        public Phase Phase;
    }
}
