using System.Numerics;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Voxels;

/// <summary>
/// The priority queue for chunk generation. It orders the missing chunks around the players and bodies of one <see cref="VoxelField"/> nearest first, favouring
/// the direction of movement. It only schedules; the caller's workers generate the chunks. Not thread-safe.
/// </summary>
/// <remarks>
/// <para>A round consists of <see cref="Begin"/>, <see cref="Add"/> for each position, and <see cref="Arrange"/>. Until the next round, <see cref="TryTake"/>
/// then returns chunks in priority order. Pass each generated chunk to <see cref="Install"/> and each abandoned one to <see cref="GiveUp"/>. Ties go to the
/// lower chunk id, so the result is deterministic and independent of the order in which positions were added.</para>
/// <para>Limits: a round considers at most <see cref="CandidatesMax"/> distinct chunks and classifies the nearest <see cref="AskedMax"/> unclassified ones. It
/// queues the nearest <see cref="WaitingMax"/> missing chunks, but never more than the field can hold alongside the chunks wanted in this round, because they
/// would keep evicting each other. At most <see cref="TakenMax"/> chunks are with workers at a time. Chunks beyond a limit are counted in <see cref="Dropped"/>
/// and return in a later round, once the nearer ones are loaded. Until then the field computes their voxels on demand.</para>
/// </remarks>
public sealed class ChunkDemand
{
    /// <summary>The maximum number of distinct chunks that a round considers.</summary>
    public const int CandidatesMax = 1 << 16;

    /// <summary>
    /// The maximum number of chunks that a round classifies, because each takes up to 6 µs. The others are cached already or wait for a later round.
    /// </summary>
    public const int AskedMax = 256;

    /// <summary>The default for <see cref="WaitingMax"/>.</summary>
    public const int WaitingMaxDefault = 4096;

    /// <summary>The maximum number of chunks that are with workers at a time.</summary>
    public const int TakenMax = 256;

    /// <summary>The maximum radius around a position in metres.</summary>
    public const int RadiusMetresMax = 100;

    /// <summary>The look-ahead time for a moving entity in seconds.</summary>
    public const double LeadSeconds = 1;

    /// <summary>The maximum look-ahead distance in metres.</summary>
    public const double LeadMetresMax = 50;

    private const int SlotBits = 17;
    private const double ChunksPerUnit = 1.0 / (ChunkId.EdgeVoxels * ChunkId.VoxelUnits);

    private readonly VoxelField _field;
    private readonly Candidate[] _candidates = new Candidate[CandidatesMax];

    // The place of each chunk among the candidates, plus one: open addressing, at most half full. Only slots that this round has filled are read, by
    // the round's number, so that a new round has nothing to clear.
    private readonly int[] _slots = new int[1 << SlotBits];
    private readonly uint[] _slotRounds = new uint[1 << SlotBits];
    private readonly ChunkId[] _taken = new ChunkId[TakenMax];
    private uint _round;
    private int _candidateCount;
    private int _wantedHere;
    private int _waiting;
    private int _next;

    /// <summary>Creates an empty queue.</summary>
    /// <param name="field">The field to generate chunks for.</param>
    /// <param name="waitingMax">The maximum number of queued chunks, 1 to <see cref="CandidatesMax"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="waitingMax"/> is out of range.</exception>
    public ChunkDemand(VoxelField field, int waitingMax = WaitingMaxDefault)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(waitingMax, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(waitingMax, CandidatesMax);
        _field = field;
        WaitingMax = waitingMax;
    }

    /// <summary>The maximum number of queued chunks.</summary>
    public int WaitingMax { get; }

    /// <summary>The number of queued chunks that have not been taken.</summary>
    public int Waiting => _waiting - _next;

    /// <summary>The number of chunks that were taken and are not yet installed or given up.</summary>
    public int Taken { get; private set; }

    /// <summary>The number of chunks that the last round dropped at a limit.</summary>
    public int Dropped { get; private set; }

    /// <summary>Begins a round: clears the positions and the queue. Chunks that are with workers stay taken.</summary>
    public void Begin()
    {
        if (++_round == 0)
        {
            Array.Clear(_slotRounds);
            _round = 1;
        }

        (_candidateCount, _wantedHere, _waiting, _next, Dropped) = (0, 0, 0, 0, 0);
    }

    /// <summary>Adds the chunks around a player or body. A position out of range adds nothing, and a non-finite velocity counts as zero.</summary>
    /// <param name="place">The entity's position.</param>
    /// <param name="velocity">Its velocity in m/s.</param>
    /// <param name="radiusMetres">The radius in which chunks are wanted, clamped to <see cref="RadiusMetresMax"/>.</param>
    public void Add(WorldPosition place, Vector3 velocity, int radiusMetres)
    {
        if (ChunkId.At(place) is not { IsNone: false } home)
            return;

        // In edges of chunks from the middle of the chunk that it is in: small numbers everywhere.
        var (x, y, z) = (Inside(place.X, home.X), Inside(place.Y, home.Y), Inside(place.Z, home.Z));
        var (leadX, leadY, leadZ) = Lead(velocity);
        var radius = Math.Clamp(radiusMetres, 0, RadiusMetresMax) / (double)ChunkId.EdgeMetres;

        // A chunk counts when its cube comes as near as the radius; its middle is then at most half a diagonal further.
        const double halfDiagonal = 0.867;
        var reach = radius + halfDiagonal;
        for (var i = Low(x, leadX); i <= High(x, leadX); i++)
        {
            for (var j = Low(y, leadY); j <= High(y, leadY); j++)
            {
                for (var k = Low(z, leadZ); k <= High(z, leadZ); k++)
                {
                    var (dx, dy, dz) = (i - x, j - y, k - z);
                    var squared = dx * dx + dy * dy + dz * dz;
                    var (ax, ay, az) = (dx - leadX, dy - leadY, dz - leadZ);
                    var ahead = ax * ax + ay * ay + az * az;
                    if (Math.Min(squared, ahead) <= reach * reach)
                        Consider(home.Neighbour(i, j, k), Urgency(squared, ahead));
                }
            }
        }

        int Low(double at, double lead) => (int)Math.Floor(at + Math.Min(0, lead) - reach);
        int High(double at, double lead) => (int)Math.Ceiling(at + Math.Max(0, lead) + reach);

        static double Inside(long units, int chunk) => units * ChunksPerUnit - chunk - 0.5;
    }

    /// <summary>Ends a round: sorts the missing chunks by priority.</summary>
    public void Arrange()
    {
        var missing = 0;
        for (var i = 0; i < _candidateCount; i++)
        {
            // Also those at hand have been added once, so that each was counted and touched once.
            if (!_candidates[i].IsHere)
                _candidates[missing++] = _candidates[i];
        }

        _candidates.AsSpan(0, missing).Sort();
        missing = WithoutUniform(missing);
        _waiting = Math.Min(missing, Math.Min(WaitingMax, Math.Max(0, _field.ChunksMax - _wantedHere - Taken)));
        Dropped += missing - _waiting;
        _next = 0;
    }

    /// <summary>Takes the next chunk to generate. Returns false if the queue is empty or <see cref="TakenMax"/> chunks are already taken.</summary>
    public bool TryTake(out ChunkId chunk)
    {
        chunk = default;
        if (Taken == TakenMax)
            return false;

        while (_next < _waiting)
        {
            var next = _candidates[_next++].Chunk;

            // It may have come since the round began.
            if (_field.IsAtHand(next) || IsTaken(next))
                continue;

            _taken[Taken++] = next;
            chunk = next;
            return true;
        }

        return false;
    }

    /// <summary>Installs a generated chunk in the field, whether or not it was taken from this queue.</summary>
    public void Install(ChunkVoxels chunk)
    {
        GiveUp(chunk.Id);
        _field.Install(chunk);
    }

    /// <summary>Abandons a chunk that was taken, so that a later round can queue it again.</summary>
    public void GiveUp(ChunkId chunk)
    {
        var place = _taken.AsSpan(0, Taken).IndexOf(chunk);
        if (place >= 0)
            _taken[place] = _taken[--Taken];
    }

    /// <summary>Takes those out that turn out to be all air or all rock, and those of which the planet cannot be asked in this round.</summary>
    private int WithoutUniform(int count)
    {
        var (kept, asked) = (0, 0);
        for (var i = 0; i < count; i++)
        {
            var chunk = _candidates[i].Chunk;
            if (!_field.IsKnown(chunk) && ++asked > AskedMax)
                Dropped++;
            else if (!_field.IsAtHand(chunk))
                _candidates[kept++] = _candidates[i];
        }

        return kept;
    }

    private bool IsTaken(ChunkId chunk) => _taken.AsSpan(0, Taken).Contains(chunk);

    private void Consider(ChunkId chunk, int urgency)
    {
        if (chunk.IsNone)
            return;

        var mask = _slots.Length - 1;
        var slot = (int)((chunk.Packed * 0x9E3779B97F4A7C15) >> (64 - SlotBits));
        for (; _slotRounds[slot] == _round; slot = (slot + 1) & mask)
        {
            ref var known = ref _candidates[_slots[slot]];
            if (known.Chunk != chunk)
                continue;

            known = known with { Urgency = Math.Min(known.Urgency, urgency) };
            return;
        }

        if (_candidateCount == CandidatesMax)
        {
            Dropped++;
            return;
        }

        var isHere = (_field.IsKnown(chunk) && _field.Want(chunk)) || IsTaken(chunk);
        _wantedHere += isHere && _field.Find(chunk) is { Voxels: not null } ? 1 : 0;
        (_slots[slot], _slotRounds[slot]) = (_candidateCount, _round);
        _candidates[_candidateCount++] = new Candidate(urgency, chunk, isHere);
    }

    // 64ths of a squared edge: the nearer of here and, at half the weight, there in a second; so what is ahead comes before what is as far behind.
    private static int Urgency(double squared, double ahead) => (int)(64 * Math.Min(squared, 0.5 * (squared + ahead)));

    private static (double X, double Y, double Z) Lead(Vector3 velocity)
    {
        double x = velocity.X, y = velocity.Y, z = velocity.Z;
        var speed = Math.Sqrt(x * x + y * y + z * z);
        if (!double.IsFinite(speed) || speed == 0)
            return default;

        var chunks = Math.Min(speed * LeadSeconds, LeadMetresMax) / (speed * ChunkId.EdgeMetres);
        return (x * chunks, y * chunks, z * chunks);
    }

    private readonly record struct Candidate(int Urgency, ChunkId Chunk, bool IsHere) : IComparable<Candidate>
    {
        public int CompareTo(Candidate other) => Urgency != other.Urgency ? Urgency.CompareTo(other.Urgency) : Chunk.CompareTo(other.Chunk);
    }
}
