using System.Numerics;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Views;

/// <summary>
/// What was heard of one thing that moves, and how it is shown: on smooth curves through the moments that were heard of; a little beyond the newest when
/// nothing came in time; then standing still. Where news change what is shown already, the difference is blended away. A thing has one part or
/// several: the first is placed in the world, the others relative to it.
/// </summary>
/// <remarks>
/// Waiting for the next of rare updates would show a walker a metre behind. Its place is extrapolated instead (dead reckoning), and the
/// server sends an update when it swerves. Rotations and the other parts follow no straight line, so they do wait.
/// </remarks>
internal sealed class Trail(int parts)
{
    /// <summary>Moments that are kept; when another comes the oldest goes.</summary>
    public const int MomentsMax = 48;

    /// <summary>Ticks between two states of what another server simulates.</summary>
    public const double GhostTicks = 3;

    /// <summary>How far beyond the newest moment a motion is continued, slower and slower, ticks.</summary>
    public const double BeyondTicksMax = 9;

    // Servers leave out what does not change: whoever was heard of longer ago than this stood still meanwhile.
    private const double GapTicksMax = 30;
    private const double GapTicksFirst = 2;

    // The longest gap is forgotten in about two seconds.
    private const double GapTicksForgotten = 180;

    // A tracked hand trembles by as much as it moves in one tick; its direction shows over several.
    private const double HeadingTicks = 3;

    // Two states of a ghost, whose times are a tick off in turn if snapshots come in every second tick.
    private const double CourseTicks = 6;

    // After so long without a change, every blend has ended and the delay has settled.
    private const double RestTicks = 360;

    private const float MetresPerTickMax = 1;
    private const float AnchorMetresMax = 1000;

    private readonly double[] _times = new double[MomentsMax];
    private readonly ulong[] _fingers = new ulong[MomentsMax];
    private readonly Placement[] _placements = new Placement[MomentsMax * parts];
    private readonly Placement[] _before = new Placement[parts];
    private readonly Placement[] _after = new Placement[parts];
    private readonly Glide[] _glides = new Glide[parts];

    // The first part's positions are relative to this.
    private WorldPosition _anchor;
    private int _count;
    private double _gap = GapTicksFirst;
    private double _shownAt = double.NaN;

    // The last state of a thing of one part, and since when it has had it.
    private (WorldPosition Place, Quaternion Rotation, ulong Fingers) _last;
    private double _changedAt;

    /// <summary>How much later than the clock's moment this thing is shown, because it is heard of less often; ticks.</summary>
    public double Behind { get; private set; } = GapTicksFirst;

    /// <summary>The same for the first part's position.</summary>
    public double PlaceBehind { get; private set; } = GapTicksFirst;

    /// <summary>The limit of <see cref="PlaceBehind"/>: the ticks between two updates of this thing while it is near.</summary>
    public double PlaceBehindMax { get; set; } = GapTicksMax;

    /// <summary>Whether it has changed so lately that the moment at which it is shown matters.</summary>
    public bool IsMoving => _shownAt - _changedAt < GapTicksMax;

    /// <summary>The first part at the newest moment. The velocity is in metres a tick.</summary>
    public (WorldPosition Place, double Time, Vector3 Velocity) Newest =>
        (_last.Place, _times[_count - 1], _count > 1 ? Velocity(_count - 1, 0) : Vector3.Zero);

    private double Lead => Behind - PlaceBehind;

    /// <summary>Takes one moment, in whatever order they come.</summary>
    /// <param name="time">On the clock's line.</param>
    /// <param name="place">Of the first part.</param>
    /// <param name="placements">Of all parts; the first one's position does not count.</param>
    /// <param name="fingers">Four bits each.</param>
    public void Add(double time, WorldPosition place, ReadOnlySpan<Placement> placements, ulong fingers = 0)
    {
        if (_count > 0 && Leaps(time, place))
        {
            // A late snapshot from before a teleport.
            if (time < _times[_count - 1])
                return;
            Clear();
        }

        if (_count == 0 || parts > 1 || _last != (place, placements[0].Rotation, fingers))
            _changedAt = _count == 0 ? time : Math.Max(_changedAt, time);

        if (_count == 0 || time > _times[_count - 1])
            _last = (place, placements[0].Rotation, fingers);

        if (_count == 0)
            _anchor = place;
        else if (time <= _times[0])
            return;

        // Room for this one and for a standstill before it.
        while (_count > MomentsMax - 2)
            Move(1, 0, _count-- - 1);
        if (_count > 0 && time - _times[_count - 1] > GapTicksMax)
        {
            // It stood still until shortly before.
            _placements.AsSpan((_count - 1) * parts, parts).CopyTo(_placements.AsSpan(_count * parts));
            (_times[_count], _fingers[_count]) = (time - _gap, _fingers[_count - 1]);
            _count++;
        }

        var index = _count;
        while (index > 0 && _times[index - 1] >= time)
            index--;
        if (index < _count && _times[index] == time)
            return;

        // Only what lies next to the shown moment changes what is seen.
        var seen = index > 0 && _shownAt + Lead > _times[index - 1] && (index == _count || _shownAt < _times[index]);
        if (seen)
            Place(_before);

        Move(index, index + 1, _count++ - index);
        (_times[index], _fingers[index]) = (time, fingers);
        placements.CopyTo(_placements.AsSpan(index * parts));
        _placements[index * parts] = placements[0] with { Position = place.RelativeTo(_anchor) };

        if (seen)
        {
            Place(_after);
            for (var i = 0; i < parts; i++)
                _glides[i].Begin(_before[i], _after[i]);
        }

        if (_placements[index * parts].Position.Length() > AnchorMetresMax)
            MoveAnchor(place);
    }

    /// <summary>Places all parts as they are to be shown.</summary>
    /// <param name="moment">What the clock shows.</param>
    /// <param name="passed">Ticks since the last call.</param>
    /// <param name="origin">From where the first part's position is counted.</param>
    /// <param name="placements">Of all parts: the first in the world, the others relative to it.</param>
    /// <param name="fingers">How far they are bent.</param>
    public void Show(double moment, double passed, WorldPosition origin, Span<Placement> placements, out FingerBends fingers)
    {
        // Most of what is in view in a town never moves.
        if (parts == 1 && moment - _changedAt > RestTicks)
        {
            _shownAt = moment - Behind;
            fingers = FingerBends.Of(_last.Fingers);
            placements[0] = new Placement(_last.Place.RelativeTo(origin), _last.Rotation);
            return;
        }

        Listen(moment, passed);
        _shownAt = moment - Behind;
        fingers = Place(placements);
        for (var i = 0; i < parts; i++)
            placements[i] = _glides[i].Apply(placements[i], passed);
        placements[0] = placements[0] with { Position = WorldPosition.Rebase(placements[0].Position, _anchor, origin) };
    }

    /// <summary>Forgets everything: what comes next is shown as it is.</summary>
    public void Clear()
    {
        _count = 0;
        _gap = GapTicksFirst;
        Behind = GapTicksFirst;
        PlaceBehind = GapTicksFirst;
        _shownAt = double.NaN;
        Array.Clear(_glides);
    }

    // A teleport: farther than anything moves in that time, or much farther than this thing's last speed explains.
    private bool Leaps(double time, WorldPosition place)
    {
        var metres = (place.RelativeTo(_anchor) - _placements[(_count - 1) * parts].Position).Length();
        var ticks = Math.Abs(time - _times[_count - 1]);
        var metresPerTick = _count > 1 ? Velocity(_count - 1, 0).Length() : ticks > GapTicksMax ? 0 : MetresPerTickMax;
        return !(metres <= Math.Min(MetresPerTickMax * (ticks + GapTicksFirst), Glide.MetresMax + metresPerTick * Math.Min(ticks, GapTicksMax)));
    }

    // The shown moment has to lie before the newest that is known then, so it is later by the longest gap between two moments of late.
    private void Listen(double moment, double passed)
    {
        var next = IndexAfter(moment - Behind);
        var gap = next == _count ? moment - _times[_count - 1] : next == 0 ? 0 : _times[next] - _times[next - 1];
        _gap = gap > GapTicksMax ? _gap : gap > _gap ? gap : _gap + (gap - _gap) * Math.Min(1, passed / GapTicksForgotten);
        var drift = 2 * PlaybackClock.DriftMax * passed;
        Behind += Math.Clamp(_gap - Behind, -drift, drift);
        PlaceBehind += Math.Clamp(Math.Min(_gap, PlaceBehindMax) - PlaceBehind, -drift, drift);
    }

    private int IndexAfter(double time)
    {
        var index = _count;
        while (index > 0 && _times[index - 1] > time)
            index--;
        return index;
    }

    private FingerBends Place(Span<Placement> placements)
    {
        var fingers = Follow(_shownAt, placements);
        if (Lead > 0 && _count > 1)
            placements[0] = placements[0] with { Position = PositionAt(_shownAt + Lead) };
        return fingers;
    }

    private Vector3 PositionAt(double time)
    {
        var next = IndexAfter(time);
        if (next < _count)
            return next == 0 ? _placements[0].Position : Between(next - 1, 0, time);

        // Until the next update is due, it keeps its speed.
        var newest = _count - 1;
        var from = Before(newest, Math.Min(HeadingTicks + Lead, CourseTicks));
        var steady = Math.Min(time - _times[newest], Math.Max(Lead, _gap - PlaceBehind));
        var share = (steady + Slowing(time - _times[newest] - steady)) / (_times[newest] - _times[from]);
        var position = _placements[newest * parts].Position;
        return position + (position - _placements[from * parts].Position) * (float)share;
    }

    private FingerBends Follow(double time, Span<Placement> placements)
    {
        var next = IndexAfter(time);
        if (next == 0 || _count == 1)
        {
            _placements.AsSpan(0, parts).CopyTo(placements);
            return FingerBends.Of(_fingers[0]);
        }

        if (next == _count)
        {
            GoBeyond(time, placements);
            return FingerBends.Of(_fingers[_count - 1]);
        }

        var (from, length) = (next - 1, _times[next] - _times[next - 1]);
        var part = (float)((time - _times[from]) / length);
        for (var i = 0; i < parts; i++)
        {
            var rotation = Quaternion.Slerp(_placements[from * parts + i].Rotation, _placements[next * parts + i].Rotation, part);
            placements[i] = new Placement(Between(from, i, time), rotation);
        }

        return FingerBends.Between(_fingers[from], _fingers[next], part);
    }

    private Vector3 Between(int from, int part, double time)
    {
        var length = (float)(_times[from + 1] - _times[from]);
        return Curve(
            _placements[from * parts + part].Position, _placements[(from + 1) * parts + part].Position, Velocity(from, part) * length,
            Velocity(from + 1, part) * length, (float)(time - _times[from]) / length);
    }

    private void GoBeyond(double time, Span<Placement> placements)
    {
        var newest = _count - 1;
        var from = Before(newest, HeadingTicks);
        var part = (float)(Slowing(time - _times[newest]) / (_times[newest] - _times[from]));
        for (var i = 0; i < parts; i++)
        {
            var (a, b) = (_placements[from * parts + i], _placements[newest * parts + i]);
            placements[i] = new Placement(
                b.Position + (b.Position - a.Position) * part, Quaternion.Normalize(Quaternion.Slerp(a.Rotation, b.Rotation, 1 + part)));
        }
    }

    // The last moment that is at least so many ticks older than another, or the first.
    private int Before(int index, double ticks)
    {
        var before = index - 1;
        while (before > 0 && _times[index] - _times[before] < ticks)
            before--;
        return before;
    }

    // The ticks' worth of its speed that a thing covers while it slows down.
    private static double Slowing(double ticks)
    {
        ticks = Math.Min(ticks, BeyondTicksMax);
        return ticks - ticks * ticks / (2 * BeyondTicksMax);
    }

    // Metres a tick, from the moments on both sides.
    private Vector3 Velocity(int index, int part)
    {
        var (from, to) = (Math.Max(index - 1, 0), Math.Min(index + 1, _count - 1));
        return (_placements[to * parts + part].Position - _placements[from * parts + part].Position) / (float)(_times[to] - _times[from]);
    }

    // Hermite's: through both ends, in the directions given there.
    private static Vector3 Curve(Vector3 from, Vector3 to, Vector3 leaving, Vector3 arriving, float part)
    {
        var (square, cube) = (part * part, part * part * part);
        return from * (2 * cube - 3 * square + 1) + leaving * (cube - 2 * square + part) + to * (3 * square - 2 * cube) + arriving * (cube - square);
    }

    // Floats are good to a tenth of a millimetre up to there.
    private void MoveAnchor(WorldPosition anchor)
    {
        for (var i = 0; i < _count; i++)
        {
            ref var first = ref _placements[i * parts];
            first = first with { Position = WorldPosition.Rebase(first.Position, _anchor, anchor) };
        }

        _anchor = anchor;
    }

    private void Move(int from, int to, int count)
    {
        Array.Copy(_times, from, _times, to, count);
        Array.Copy(_fingers, from, _fingers, to, count);
        Array.Copy(_placements, from * parts, _placements, to * parts, count * parts);
    }
}
