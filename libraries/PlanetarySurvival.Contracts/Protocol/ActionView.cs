namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Which moment a client showed when its player acted, for lag compensation. A client shows each entity later than that moment, by a
/// delay that follows the entity's update interval, so it also names the delays of up to four entities that the player may have meant.
/// The default says nothing, and the server estimates.
/// </summary>
/// <param name="Tick">The server's tick that the client showed, in steps of 1/8; 0 if it is not known.</param>
/// <remarks><code>
/// offset  size  field
///      0     4  Tick      0 if it is not known
///      4     1  Part      bits 0 to 2: eighths of a tick; bits 3 to 5: Count, 0 to 4
///      5   3*n  Entities  each: the low 16 bits of its id (2), and its delay in eighths of a tick (1), from 1
/// </code></remarks>
public readonly record struct ActionView(double Tick)
{
    /// <summary>The most entities that a view names.</summary>
    public const int EntitiesMax = 4;

    internal const int SizeMax = 5 + 3 * EntitiesMax;

    private const int Steps = 8;

    // The entities' keys, 16 bits each, and their delays, 8 bits each. A delay of 0 ends the list.
    private ulong Keys { get; init; }

    private uint Delays { get; init; }

    private int Count => (39 - System.Numerics.BitOperations.LeadingZeroCount(Delays)) / 8;

    /// <summary>
    /// Returns a copy that also names an entity's delay in ticks, which is cut to 31. With four entities, it returns this view.
    /// </summary>
    public ActionView With(ulong entity, double delayTicks) => Count == EntitiesMax ? this : this with
    {
        Keys = Keys << 16 | (ushort)entity,
        Delays = Delays << 8 | (uint)Math.Clamp(Math.Round(delayTicks * Steps), 1, byte.MaxValue),
    };

    /// <summary>Returns how many ticks before <see cref="Tick"/> an entity was shown; null if the view does not name it.</summary>
    public double? DelayOf(ulong entity)
    {
        for (var i = 0; i < Count; i++)
        {
            if ((ushort)(Keys >> (16 * i)) == (ushort)entity)
                return (double)(byte)(Delays >> (8 * i)) / Steps;
        }

        return null;
    }

    internal void Write(ref WireWriter writer)
    {
        var steps = (ulong)Math.Round(Math.Clamp(Tick, 0, uint.MaxValue) * Steps);
        writer.UInt32((uint)(steps / Steps));
        writer.Byte((byte)((int)(steps % Steps) | Count << 3));
        for (var i = Count - 1; i >= 0; i--)
        {
            writer.UInt16((ushort)(Keys >> (16 * i)));
            writer.Byte((byte)(Delays >> (8 * i)));
        }
    }

    internal static ActionView Read(ref WireReader reader)
    {
        var (tick, part) = (reader.UInt32(), reader.Byte());
        var view = new ActionView(tick + (double)(part % Steps) / Steps);
        if (part >> 3 > EntitiesMax)
            reader.Fail();
        for (var left = reader.Failed ? 0 : part >> 3; left > 0; left--)
            view = view.With(reader.UInt16(), (double)reader.Byte() / Steps);
        return view;
    }
}
