using System.Runtime.CompilerServices;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// An entity that a client knows, or is about to. It has 24 bytes, because reading the slots of all clients is bound by cache misses.
/// </summary>
internal struct ViewSlot
{
    /// <summary>The longest interval, so that a baseline is always at hand.</summary>
    public const int TicksMax = 24;

    public const int GapSteps = 8;

    /// <summary>The SDK forgets a long gap between two updates in about two seconds, which are so many looks.</summary>
    private const int GapLooks = 22;

    /// <summary>The ticks of its updates, counted back from <see cref="SentTick"/>.</summary>
    public ulong Sent;

    public uint SentTick;
    public uint Serial;
    public ushort Row;

    /// <summary>What the last update took.</summary>
    public ushort Bits;

    /// <summary>Ticks between two updates.</summary>
    public byte Ticks;

    public bool IsLeaving;

    /// <summary>See <see cref="Urgency.IsInFocus"/>.</summary>
    public bool IsInFocus;

    /// <summary>
    /// A decaying maximum of the ticks between two updates, in eighths. The client's interpolation delay follows the same.
    /// </summary>
    public byte Gap;

    /// <summary>For a ghost, the power of two of its samples that is nearest to <see cref="Ticks"/>.</summary>
    private readonly uint Samples => Ticks == TicksMax ? TicksMax / Scene.TicksPerGhostSample : Math.Clamp(Ticks / 2u, 1, 4);

    /// <summary>
    /// The ticks between two updates that follow from <see cref="Ticks"/>, a ghost's samples and the snapshots' interval.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly int PlannedTicks(in SceneEntity entity, int interval) =>
        Math.Clamp(entity.SampleTick == 0 ? Ticks : (int)(Samples * Scene.TicksPerGhostSample), interval, TicksMax);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void NoteGap(in SceneEntity entity, uint tick, int interval)
    {
        var gap = GapSteps * Math.Min(Math.Max(PlannedTicks(entity, interval), Sent == 0 ? 0 : (int)(tick - SentTick)), TicksMax);
        Gap = (byte)Math.Max(gap, Gap - (Gap - gap + GapLooks - 1) / GapLooks);
    }

    /// <summary>
    /// Ticks until its next update; 0 if that is due. All clients begin an interval in the same tick, so that they have the same
    /// baselines and share encodings. A ghost's intervals are whole numbers of its samples.
    /// </summary>
    /// <param name="entity">The entity.</param>
    /// <param name="tick">The present tick.</param>
    /// <param name="passedTicks">Since the client's last snapshot.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly uint Wait(in SceneEntity entity, uint tick, uint passedTicks)
    {
        var waited = tick - SentTick;
        if (entity.SampleTick == 0)
        {
            var phase = Ticks == TicksMax ? (tick + Row) % TicksMax : (tick + Row) & (Ticks - 1u);
            return waited > phase ? 0 : Ticks - phase;
        }

        const uint perSample = Scene.TicksPerGhostSample;
        var samples = Samples;
        var age = tick - entity.SampleTick;
        var sinceInterval = (((uint)entity.Samples + Row) & (samples - 1)) * perSample + age;
        var isDue = waited > sinceInterval;
        if (isDue && age < passedTicks)
            return 0;

        // An update that has missed its sample waits for the next one. A late sample is looked for in every tick.
        return (uint)Math.Max(1, (int)(isDue ? perSample - age : samples * perSample - sinceInterval));
    }
}
