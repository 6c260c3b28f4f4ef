using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// The states that one client's far tier was sent in the last seconds, from which the server works out where that client showed a player.
/// They are numbered from 1 and kept in a ring, and each points back to the previous one of its player. Only an action reads the ring,
/// because the tick would wait for each cache miss.
/// </summary>
internal sealed class FarLog
{
    /// <summary>After this time, an error of the course has faded to a hundredth.</summary>
    private const int ReplayTicks = 5 * FarCourse.FadeTicks;

    /// <summary>The replay, a state before it, and the rewind.</summary>
    private const uint KeptTicks = 450;

    private const int EntriesMax = 1 << 15;
    private const int StatesMax = 8;

    /// <summary>The last acknowledgements of each period reach back through the one before it.</summary>
    private const int PeriodTicks = SnapshotLimits.TicksKept / 2;

    private InlineArray16<(uint Tick, ulong Received)> _acknowledged;
    private Entry[] _entries = new Entry[256];
    private uint _newest;
    private uint _overwritten;

    /// <summary>When the present lap of the ring began, and its last number.</summary>
    private (uint Tick, uint End) _lap;

    private enum Kind : byte
    {
        Sent,

        /// <summary>It stands for the velocity that the client knows from a slot or from another server.</summary>
        Assumed,

        /// <summary>It is no state, but marks the tick in which the player got a slot.</summary>
        End,
    }

    /// <summary>Notes a state that is sent, and returns its number.</summary>
    public uint Add(uint previous, uint tick, ulong code) => Add(previous, tick, code, Kind.Sent);

    /// <summary>Begins the states of a player whom the client shows already, with an earlier one that is not sent.</summary>
    public uint Assume(uint tick, ulong code) => Add(previous: 0, tick, code, Kind.Assumed);

    /// <summary>Ends the states of a player who gets a slot.</summary>
    public uint End(uint previous, uint tick) => Add(previous, tick, code: 0, Kind.End);

    /// <summary>The tick in which a player got its slot, if the client may still be fading from the far tier at a moment.</summary>
    public uint? EndOf(uint newest, double moment) =>
        newest > _overwritten && At(newest) is { Kind: Kind.End, Tick: var tick } && moment - tick < ReplayTicks ? tick : null;

    /// <param name="tick">The present tick.</param>
    /// <param name="received">Bit i: the client has the snapshot of i ticks ago.</param>
    public void Acknowledge(uint tick, ulong received) => _acknowledged[PeriodOf(tick)] = (tick, received);

    /// <summary>How a player was shown at a moment. Null if the client had no state of it by then.</summary>
    /// <param name="newest">The number of the player's newest state.</param>
    /// <param name="moment">A tick of this server.</param>
    /// <param name="near">A place within 200 m of the player.</param>
    /// <param name="obstacles">What stops the player.</param>
    /// <param name="ray">If it cannot meet the player, the newest state stands in for the course, which costs far more.</param>
    public (Appearance Shown, uint Tick)? Replay(uint newest, double moment, GridPlace near, Obstacles obstacles, in Beam? ray)
    {
        Span<Entry> states = stackalloc Entry[StatesMax];
        states = states[..Read(newest, moment, states)];
        if (states is [] or [{ Kind: Kind.Assumed }])
            return null;

        var frame = CoarseCode.Unpack(states[0].Code, near);
        var last = Appearance.Of(frame.Place.ToWorld(), frame);
        if (ray is { } beam && beam.EntryOf(DoubleVector.From(last.Place), Spread(states, moment, near) + Figure.ReachMetres) is null)
            return (last, states[0].Tick);

        // A client takes a player whom it hears of for the first time to be standing.
        var oldest = states[^1];
        var isFirst = states.Length == 1 || oldest is { Back: 0, Kind: Kind.Sent };
        var course = new FarCourse(PlaceOf(oldest, near), oldest.Tick, isFirst ? default : VelocityOf(oldest, states[^2], near));
        for (var i = states.Length - 2; i >= 0; i--)
            course.Add(PlaceOf(states[i], near), states[i].Tick, shown: states[i].Tick, obstacles);
        return (last with { Place = course.At(moment, obstacles).ToWorld() }, states[0].Tick);
    }

    // The course goes on from the newest state, with an error that is largest if the player has turned back.
    private static double Spread(ReadOnlySpan<Entry> states, double moment, GridPlace near)
    {
        var speed = 0.0;
        for (var i = 1; i < Math.Min(states.Length, 4); i++)
            speed = Math.Max(speed, VelocityOf(states[i], states[i - 1], near).Length);
        return states.Length == 1 ? 0 : speed * (moment - states[0].Tick + 2.0 * (states[0].Tick - states[1].Tick));
    }

    private static DoubleVector VelocityOf(in Entry from, in Entry to, GridPlace near) =>
        (PlaceOf(to, near) - PlaceOf(from, near)) * (1.0 / Math.Max(to.Tick - from.Tick, 1));

    private static DoubleVector PlaceOf(in Entry state, GridPlace near) =>
        DoubleVector.From(CoarseCode.PlaceOf(state.Code, near).ToWorld());

    // The newest first. The last one gives the velocity with which the replay begins.
    private int Read(uint number, double moment, Span<Entry> states)
    {
        var count = 0;
        while (number > _overwritten && count < states.Length &&
            (count < 2 || moment - states[count - 2].Tick < ReplayTicks))
        {
            var entry = At(number);
            if (entry.Tick <= moment && (entry.Kind == Kind.Assumed || (entry.Kind == Kind.Sent && !IsLost(entry.Tick))))
                states[count++] = entry;
            number = entry.Back == 0 ? 0 : number - entry.Back;
        }

        return count;
    }

    private static int PeriodOf(uint tick) => (int)(tick / PeriodTicks % 16);

    private bool IsLost(uint tick)
    {
        var next = _acknowledged[PeriodOf(tick + PeriodTicks)];
        var (at, received) = next.Tick > tick ? next : _acknowledged[PeriodOf(tick)];
        return FarFeed.IsDecided(at - tick, received) && !FarFeed.IsReceived(at - tick, received);
    }

    private uint Add(uint previous, uint tick, ulong code, Kind kind)
    {
        if (_newest == _lap.End)
            EndLap(tick);
        if (++_newest - _overwritten > _entries.Length)
            _overwritten++;

        At(_newest) = new Entry(code, tick, (ushort)(previous > _overwritten ? _newest - previous : 0), kind);
        return _newest;
    }

    // A ring that grows has each entry in both halves, so every number finds its own.
    private void EndLap(uint tick)
    {
        _lap.End += (uint)_entries.Length;
        if (_newest > 0 && (int)(tick - _lap.Tick) < KeptTicks && _entries.Length < EntriesMax)
            _entries = [.. _entries, .. _entries];
        else
            _lap.Tick = tick;
    }

    private ref Entry At(uint number) => ref _entries[number & (_entries.Length - 1)];

    /// <param name="Code">See <see cref="CoarseCode"/>.</param>
    /// <param name="Tick">Of its snapshot.</param>
    /// <param name="Back">How many numbers earlier the player's previous state is; 0 if it has none.</param>
    /// <param name="Kind">What it means to the client.</param>
    private record struct Entry(ulong Code, uint Tick, ushort Back, Kind Kind);
}
