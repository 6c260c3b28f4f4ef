using System.Numerics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Bodies;

/// <summary>
/// The rigid-body simulation of one region: spheres and boxes that fall, roll, bounce, stack and come to rest. Not thread-safe. It is deterministic: bodies are
/// stored and processed in id order regardless of insertion order, so the same bodies, terrain and players give bit-identical results on every machine.
/// </summary>
/// <remarks>
/// The data is a structure of arrays, because each stage streams through only a few fields; the solver gathers what it needs into one struct per body for each
/// tick. Positions are doubles relative to the planet's centre, and everything else is a float. Gyroscopic torque is omitted: without it a free spin conserves
/// its energy exactly, and item drops need no more.
/// </remarks>
/// <param name="region">The region to simulate.</param>
/// <param name="bodiesMax">The capacity in bodies. Memory grows with it, to 13 MB at <see cref="BodiesPerRegionMax"/>.</param>
public sealed partial class BodyWorld(RegionId region, int bodiesMax = BodyWorld.BodiesPerRegionMax)
{
    /// <summary>The default capacity of a region in bodies. Further bodies are rejected with <see cref="BodyRefusal.RegionFull"/>.</summary>
    public const int BodiesPerRegionMax = 4096;

    /// <summary>
    /// The maximum number of touching body pairs per tick at the default capacity. Further pairs, in id order, are ignored for that tick and counted in
    /// <see cref="ContactsDropped"/>.
    /// </summary>
    public const int PairsMax = PairsPerBody * BodiesPerRegionMax;

    /// <summary>The maximum number of contact points between bodies per tick. The excess is handled as for <see cref="PairsMax"/>.</summary>
    public const int PairPointsMax = PairPointsPerBody * BodiesPerRegionMax;

    /// <summary>
    /// The maximum number of contact points with terrain, structures and players per tick. The excess is handled as for <see cref="PairsMax"/>.
    /// </summary>
    public const int GroundPointsMax = GroundPointsPerBody * BodiesPerRegionMax;

    /// <summary>The maximum number of players that collide with bodies. Further players are ignored.</summary>
    public const int PlayersMax = 2048;

    /// <summary>The maximum number of pairs of a player and a nearby body. The excess is handled as for <see cref="PairsMax"/>.</summary>
    public const int PlayerPairsMax = 4 * PlayersMax;

    /// <summary>The maximum number of broad-phase neighbours per body. Further ones, by grid level and cell, are ignored for that tick.</summary>
    public const int NeighboursMax = 512;

    /// <summary>The maximum speed. Faster bodies are clamped to it.</summary>
    public const float SpeedMetresPerSecondMax = 60;

    /// <summary>The maximum angular speed. Faster spins are clamped to it.</summary>
    public const float SpinRadiansPerSecondMax = 40;

    /// <summary>The minimum mass of a body.</summary>
    public const float MassKilogramsMin = 0.01f;

    /// <summary>The maximum mass of a body.</summary>
    public const float MassKilogramsMax = 100_000;

    /// <summary>The maximum friction coefficient.</summary>
    public const float FrictionMax = 2;

    /// <summary>How far outside the region a body may be. A body that would go further stops and sleeps until its owner transfers it.</summary>
    public const double MarginMetres = 2 * RegionId.BorderZoneMetres;

    /// <summary>The number of ticks for which all bodies of an island must be at rest before it sleeps.</summary>
    public const int RestTicksToSleep = ProtocolLimits.TickRate / 2;

    private const float SecondsPerTick = 1f / ProtocolLimits.TickRate;

    // The bounds above are those of a region with as many bodies as there can be; one for fewer has less room, in proportion.
    private const int PairsPerBody = 3;
    private const int PairPointsPerBody = 8;
    private const int GroundPointsPerBody = 5;

    private readonly DoubleVector _origin = DoubleVector.From(region.Origin);
    private readonly double _edgeMetres = region.EdgeMetres;

    private readonly ulong[] _ids = new ulong[bodiesMax];
    private readonly DoubleVector[] _places = new DoubleVector[bodiesMax];
    private readonly BodyRotation[] _rotations = new BodyRotation[bodiesMax];
    private readonly FloatVector[] _velocities = new FloatVector[bodiesMax];
    private readonly FloatVector[] _spins = new FloatVector[bodiesMax];
    private readonly BodyShape[] _shapes = new BodyShape[bodiesMax];
    private readonly float[] _masses = new float[bodiesMax];
    private readonly FloatVector[] _inverseInertias = new FloatVector[bodiesMax];
    private readonly BodySurface[] _surfaces = new BodySurface[bodiesMax];
    private readonly ulong[] _islands = new ulong[bodiesMax];
    private readonly ushort[] _restTicks = new ushort[bodiesMax];
    private readonly bool[] _asleep = new bool[bodiesMax];

    // Follow from the columns above.
    private readonly BodyAxes[] _axes = new BodyAxes[bodiesMax];
    private readonly BodyBounds[] _bounds = new BodyBounds[bodiesMax];

    private int _asleepCount;
    private bool _sleepersChanged = true;

    /// <summary>The simulated region.</summary>
    public RegionId Region { get; } = region.IsNone ? throw new ArgumentException("The region id must not be the default value.", nameof(region)) : region;

    /// <summary>The capacity in bodies.</summary>
    public int BodiesMax { get; } = bodiesMax;

    /// <summary>The number of bodies.</summary>
    public int Count { get; private set; }

    /// <summary>The number of awake bodies.</summary>
    public int AwakeCount => Count - _asleepCount;

    /// <summary>The number of contact points in the last tick, including speculative ones.</summary>
    public int ContactCount => _pairPointCount + _groundPointCount;

    /// <summary>The total number of pairs and contact points that were dropped at a limit.</summary>
    public long ContactsDropped { get; private set; }

    /// <summary>The total number of times that a body was stopped at the margin or because its motion was not finite.</summary>
    public long BodiesStopped { get; private set; }

    /// <summary>Adds a body, or returns why it was rejected. A rejection changes nothing.</summary>
    public BodyRefusal Add(in BodyRecord record)
    {
        var refusal = Judge(record);
        if (refusal != BodyRefusal.None)
            return refusal;

        var row = FindRow(record.Id);
        if (row >= 0)
            return BodyRefusal.IdTaken;

        row = ~row;
        Insert(row);
        Fill(row, record);
        return BodyRefusal.None;
    }

    /// <summary>Removes a body and wakes those near it. Returns false if the id is unknown.</summary>
    public bool Remove(BodyId id)
    {
        var row = FindRow(id);
        if (row < 0)
            return false;

        WakeNear(_places[row], _shapes[row].ReachMetres);
        if (_asleep[row])
            _asleepCount--;
        Delete(row);
        return true;
    }

    /// <summary>Gets a body's current state. Returns false if the id is unknown.</summary>
    public bool TryGet(BodyId id, out BodyRecord record)
    {
        var row = FindRow(id);
        record = row < 0 ? default : this[row];
        return row >= 0;
    }

    /// <summary>The body in a row from 0 to <see cref="Count"/> - 1, in ascending id order. Rows shift when bodies are added or removed.</summary>
    public BodyRecord this[int row]
    {
        get
        {
            if ((uint)row >= (uint)Count)
                throw new ArgumentOutOfRangeException(nameof(row), row, $"The row must be at least 0 and less than the body count, {Count}.");

            var (place, rotation) = (_places[row], _rotations[row]);
            return new BodyRecord(
                new BodyId(_ids[row]), _shapes[row], _masses[row], _surfaces[row].Friction, _surfaces[row].Restitution, place.X, place.Y, place.Z,
                new Vector4(rotation.X, rotation.Y, rotation.Z, rotation.W), _velocities[row].ToNumerics(), _spins[row].ToNumerics(),
                new BodyId(_islands[row]), _restTicks[row], _asleep[row]);
        }
    }

    /// <summary>Applies an impulse to a body and wakes it. Returns false if the id is unknown or the impulse or its result is not finite.</summary>
    /// <param name="id">The body's id.</param>
    /// <param name="impulse">The impulse in newton seconds.</param>
    /// <param name="arm">The offset from the body's centre to the point of application, in metres.</param>
    public bool Push(BodyId id, Vector3 impulse, Vector3 arm)
    {
        var row = FindRow(id);
        var (push, at) = (FloatVector.From(impulse), FloatVector.From(arm));
        if (row < 0 || !push.IsFinite || !at.IsFinite)
            return false;

        var velocity = _velocities[row] + push * (1 / _masses[row]);
        var spin = _spins[row] + SymmetricMatrix.Along(_axes[row], _inverseInertias[row]) * FloatVector.Cross(at, push);
        if (!float.IsFinite(velocity.LengthSquared) || !float.IsFinite(spin.LengthSquared))
            return false;

        Wake(row);
        _velocities[row] = velocity.NoLongerThan(SpeedMetresPerSecondMax);
        _spins[row] = spin.NoLongerThan(SpinRadiansPerSecondMax);
        return true;
    }

    /// <summary>Wakes the bodies near a position, with their islands. Call it after the terrain there has changed.</summary>
    /// <param name="place">The centre of the change.</param>
    /// <param name="radiusMetres">The radius of the change.</param>
    public void WakeNear(WorldPosition place, double radiusMetres) => WakeNear(DoubleVector.From(place), radiusMetres);

    /// <summary>Returns a hash of all body state that the next tick depends on, except the warm-start impulses.</summary>
    public ulong StateHash()
    {
        var hash = (ulong)Count;
        for (var row = 0; row < Count; row++)
        {
            var (place, rotation, velocity, spin) = (_places[row], _rotations[row], _velocities[row], _spins[row]);
            hash = Mix(hash, _ids[row]);
            hash = Mix(hash, BitConverter.DoubleToUInt64Bits(place.X));
            hash = Mix(hash, BitConverter.DoubleToUInt64Bits(place.Y));
            hash = Mix(hash, BitConverter.DoubleToUInt64Bits(place.Z));
            hash = Mix(hash, Pack(rotation.X, rotation.Y));
            hash = Mix(hash, Pack(rotation.Z, rotation.W));
            hash = Mix(hash, Pack(velocity.X, velocity.Y));
            hash = Mix(hash, Pack(velocity.Z, spin.X));
            hash = Mix(hash, Pack(spin.Y, spin.Z));
            hash = Mix(hash, Pack(_shapes[row].HalfX, _shapes[row].HalfY));
            hash = Mix(hash, Pack(_shapes[row].HalfZ, _masses[row]));
            hash = Mix(hash, Pack(_surfaces[row].Friction, _surfaces[row].Restitution));
            hash = Mix(hash, _islands[row]);
            hash = Mix(hash, ((ulong)_shapes[row].Kind << 32) | ((ulong)_restTicks[row] << 1) | (_asleep[row] ? 1u : 0u));
        }

        return hash;

        static ulong Pack(float a, float b) => ((ulong)BitConverter.SingleToUInt32Bits(a) << 32) | BitConverter.SingleToUInt32Bits(b);

        // The finisher of SplitMix64 over what was and what comes.
        static ulong Mix(ulong hash, ulong value)
        {
            hash = (hash ^ value) + 0x9E3779B97F4A7C15;
            hash = (hash ^ (hash >> 30)) * 0xBF58476D1CE4E5B9;
            hash = (hash ^ (hash >> 27)) * 0x94D049BB133111EB;
            return hash ^ (hash >> 31);
        }
    }

    internal WorldPosition PlaceOf(int row) => WorldPosition.FromMetres(_places[row].X, _places[row].Y, _places[row].Z);

    internal BodyId IdOf(int row) => new(_ids[row]);

    internal BodyId IslandOf(int row) => new(_islands[row]);

    /// <summary>The first row from this one on whose body is within a distance of a place; -1 if there is none.</summary>
    internal int NextNear(int row, WorldPosition place, double metres)
    {
        for (var centre = DoubleVector.From(place); row < Count; row++)
        {
            if ((_places[row] - centre).LengthSquared <= metres * metres)
                return row;
        }

        return -1;
    }

    /// <summary>The rows of the bodies that the last step moved. Valid until a body is added or removed.</summary>
    internal ReadOnlySpan<int> MovedRows => _awake.AsSpan(0, _awakeCount);

    internal bool IsAsleep(int row) => _asleep[row];

    private BodyRefusal Judge(in BodyRecord record)
    {
        if (record.Id.IsNone)
            return BodyRefusal.IdMissing;
        if (!record.Shape.IsValid)
            return BodyRefusal.ShapeOutOfBounds;
        if (record.MassKilograms is not (>= MassKilogramsMin and <= MassKilogramsMax))
            return BodyRefusal.MassOutOfBounds;
        if (record.Friction is not (>= 0 and <= FrictionMax) || record.Restitution is not (>= 0 and <= 1))
            return BodyRefusal.SurfaceOutOfBounds;

        var place = new DoubleVector(record.X, record.Y, record.Z);
        var velocity = FloatVector.From(record.Velocity);
        var spin = FloatVector.From(record.Spin);
        var rotation = Rotation(record);
        if (!place.IsFinite || !velocity.IsFinite || !spin.IsFinite || !float.IsFinite(rotation.LengthSquared))
            return BodyRefusal.NotFinite;
        if (rotation.LengthSquared is not (> 0.998f and < 1.002f))
            return BodyRefusal.RotationNotUnit;

        // A little over, so that what a tick has slowed to the bound is taken.
        if (!(velocity.Length <= SpeedMetresPerSecondMax * 1.0001f) || !(spin.Length <= SpinRadiansPerSecondMax * 1.0001f))
            return BodyRefusal.TooFast;
        if (!IsWithinBounds(place))
            return BodyRefusal.OutsideRegion;
        return Count == BodiesMax && FindRow(record.Id) < 0 ? BodyRefusal.RegionFull : BodyRefusal.None;
    }

    private void Fill(int row, in BodyRecord record)
    {
        _ids[row] = record.Id.Value;
        _places[row] = new DoubleVector(record.X, record.Y, record.Z);
        _rotations[row] = Rotation(record);
        _velocities[row] = record.IsAsleep ? default : FloatVector.From(record.Velocity);
        _spins[row] = record.IsAsleep ? default : FloatVector.From(record.Spin);
        _shapes[row] = record.Shape;
        _masses[row] = record.MassKilograms;
        _inverseInertias[row] = InverseInertia(record.Shape, record.MassKilograms);
        _surfaces[row] = new BodySurface(record.Friction, record.Restitution);
        _islands[row] = record.Island.IsNone ? record.Id.Value : record.Island.Value;
        _restTicks[row] = record.RestTicks;
        _asleep[row] = record.IsAsleep;
        _axes[row] = _rotations[row].ToAxes();
        RefreshBounds(row);
        if (record.IsAsleep)
            _asleepCount++;
    }

    private bool IsWithinBounds(DoubleVector place)
    {
        var own = place - _origin;
        var (low, high) = (-MarginMetres, _edgeMetres + MarginMetres);

        // At the planet's centre there is no up.
        return own.X >= low && own.X <= high && own.Y >= low && own.Y <= high && own.Z >= low && own.Z <= high && place.LengthSquared >= 1;
    }

    private static BodyRotation Rotation(in BodyRecord record) =>
        new(record.Rotation.X, record.Rotation.Y, record.Rotation.Z, record.Rotation.W);

    private static FloatVector InverseInertia(in BodyShape shape, float mass)
    {
        if (shape.Kind == BodyShapeKind.Sphere)
        {
            var inverse = 2.5f / (mass * shape.HalfX * shape.HalfX);
            return new FloatVector(inverse, inverse, inverse);
        }

        var (x, y, z) = (shape.HalfX * shape.HalfX, shape.HalfY * shape.HalfY, shape.HalfZ * shape.HalfZ);
        return new FloatVector(3 / (mass * (y + z)), 3 / (mass * (x + z)), 3 / (mass * (x + y)));
    }

    private int FindRow(BodyId id) => Array.BinarySearch(_ids, 0, Count, id.Value);

    private void Insert(int row)
    {
        var moved = Count - row;
        if (moved > 0)
            Shift(row, row + 1, moved);
        Count++;
        _sleepersChanged = true;
    }

    private void Delete(int row)
    {
        Count--;
        if (Count > row)
            Shift(row + 1, row, Count - row);
        _sleepersChanged = true;
    }

    private void Shift(int from, int to, int count)
    {
        Array.Copy(_ids, from, _ids, to, count);
        Array.Copy(_places, from, _places, to, count);
        Array.Copy(_rotations, from, _rotations, to, count);
        Array.Copy(_velocities, from, _velocities, to, count);
        Array.Copy(_spins, from, _spins, to, count);
        Array.Copy(_shapes, from, _shapes, to, count);
        Array.Copy(_masses, from, _masses, to, count);
        Array.Copy(_inverseInertias, from, _inverseInertias, to, count);
        Array.Copy(_surfaces, from, _surfaces, to, count);
        Array.Copy(_islands, from, _islands, to, count);
        Array.Copy(_restTicks, from, _restTicks, to, count);
        Array.Copy(_asleep, from, _asleep, to, count);
        Array.Copy(_axes, from, _axes, to, count);
        Array.Copy(_bounds, from, _bounds, to, count);
    }

    /// <summary>Friction with its square root, since of two surfaces the geometric mean counts, and restitution.</summary>
    private readonly struct BodySurface(float friction, float restitution)
    {
        public readonly float Friction = friction;
        public readonly float FrictionRoot = (float)Math.Sqrt(friction);
        public readonly float Restitution = restitution;
    }
}
