using System.Numerics;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// What one client sees of a <see cref="Scene"/>: which entities, which of their states it has, and when each gets its next update. Ticks are bits in masks:
/// bit i stands for i ticks ago.
/// </summary>
/// <remarks>
/// The hot methods bypass tiered compilation. A server that is busy from its start would otherwise run precompiled code at half the speed, and have no CPU
/// time to replace it.
/// </remarks>
internal sealed class ClientView
{
    /// <summary>Ticks between looks at who is near and how urgent it is.</summary>
    private const uint LookTicks = 8;

    private const uint ChoiceTicks = 4 * LookTicks;

    /// <summary>Ticks after which a new entity is sent again, unless the client has acknowledged it.</summary>
    private const int AppearTicks = 5;

    /// <summary>The longest interval, so that a baseline is always at hand.</summary>
    private const int TicksMax = 24;

    /// <summary>About what the player's own state takes.</summary>
    private const int OwnBits = 300;

    /// <summary>About what an entity's full state takes.</summary>
    private const int AppearBits = 320;

    /// <summary>About what slot, kind of change and age of an entity take.</summary>
    private const int PrefixBits = 6;

    /// <summary>On a narrow link, a larger snapshot would be a queue by itself.</summary>
    private const int BurstSnapshots = 3;

    private const int GapSteps = 8;

    /// <summary>The SDK forgets a long gap between two updates in about two seconds, which are so many looks.</summary>
    private const int GapLooks = 22;

    private const int DatagramBits = 8 * ProtocolLimits.DatagramBytesMax;

    private readonly Slot[] _slots = new Slot[SnapshotLimits.SlotsMax];
    private readonly byte[] _slotOf = new byte[Scene.EntitiesMax];
    private readonly Snapshot[] _own = new Snapshot[SnapshotLimits.TicksKept];
    private SlotSchedule _schedule;
    private ulong _received;
    private ulong _sent;
    private float _bits;
    private float _stretch = 1;
    private uint _lastTick;
    private uint _lookedTick;
    private uint _chosenTick;

    /// <summary>Whether <see cref="Look"/> must precede this tick's snapshot. The players take turns.</summary>
    public bool IsLookDue(uint tick, PlayerId player) => _lastTick == 0 || (tick + player.Value) % LookTicks < tick - _lookedTick;

    /// <summary>The scene's row of the entity in a slot; -1 if the slot is free or its entity is leaving.</summary>
    public int RowOf(int slot) => _slotOf[_slots[slot].Row] == slot + 1 ? _slots[slot].Row : -1;

    /// <summary>The longest recent gap between two updates of an entity, in ticks; null if the client is not sent that entity.</summary>
    public double? UpdateTicksOf(int row) => _slotOf[row] is > 0 and var slot ? Math.Max((double)_slots[slot - 1].Gap / GapSteps, 1) : null;

    /// <summary>Whether the budget has made updates less frequent than they should be.</summary>
    public bool IsStretched => _stretch > 1;

    /// <summary>Lets go of what is far away, takes in what is near, and sets each entity's interval.</summary>
    /// <param name="scene">Everything there is.</param>
    /// <param name="viewer">The client's eyes.</param>
    /// <param name="share">The size and interval of its snapshots.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Look(Scene scene, in Viewer viewer, in SnapshotShare share)
    {
        var interval = share.Interval;
        _lookedTick = scene.Tick;
        var entities = scene.Entities;
        var wanted = 0f;
        foreach (var slot in _schedule.Used(stackalloc byte[SlotSchedule.Capacity]))
        {
            ref var seen = ref _slots[slot];
            if (seen.IsLeaving)
                continue;

            // Spare bandwidth goes to what moves. Repeating what rests would only cost CPU time on both sides.
            ref readonly var entity = ref entities[seen.Row];
            var ticks = Interval(Urgency.Ticks(viewer, entity) * (entity.IsAtRest ? Math.Max(_stretch, 1) : _stretch));
            if (ticks != seen.Ticks)
                _schedule.Set(slot, 0);
            seen.Ticks = ticks;
            seen.NoteGap(entity, scene.Tick, interval);
            wanted += (float)seen.Bits * interval / Math.Max(ticks, interval);
            if (!viewer.Sees(entity.Place, Urgency.ForgetSteps))
                Leave(slot);
        }

        // All intervals are stretched by as much as makes them fit the budget.
        _stretch = Math.Clamp(_stretch * (0.5f + 0.5f * wanted / (0.95f * share.Bits - OwnBits)), 0.05f, 20);
        // In a crowd something always lacks a slot. Unless the scene has changed, choosing the nearest again can wait.
        var isChosen = scene.Tick - _chosenTick < ChoiceTicks && Math.Max(scene.CameTick, scene.GoneTick) <= _chosenTick;
        if (!isChosen)
            TakeIn(scene, viewer);
    }

    /// <summary>Writes this tick's snapshot and returns its length.</summary>
    /// <param name="buffer">At least <see cref="ProtocolLimits.DatagramBytesMax"/>.</param>
    /// <param name="scene">Everything there is.</param>
    /// <param name="own">The client's player.</param>
    /// <param name="seen">The snapshots that the client says it has.</param>
    /// <param name="share">The size and interval of its snapshots.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int Write(Span<byte> buffer, Scene scene, in Snapshot own, SnapshotsSeen seen, in SnapshotShare share)
    {
        var ticks = Math.Min(own.Tick - _lastTick, 64);
        _received = Older(_received, ticks);
        _sent = own.HasAuthorityOf(Own(_lastTick)) ? Older(_sent, ticks) : 0;
        if (seen.Tick != 0 && own.Tick - seen.Tick is > 0 and < SnapshotLimits.TicksKept and var age)
            _received |= 1UL << (int)age | Older(seen.Mask, age + 1);
        _bits = Math.Clamp(_bits + share.Bits, -DatagramBits, share.IsLinkLimited ? BurstSnapshots * share.Bits : DatagramBits);

        // The baseline is the newest snapshot that the client has of the same authority.
        var writer = (_received & _sent) is > 0 and var known
            ? new SnapshotWriter(buffer, own, Own(own.Tick - (uint)BitOperations.TrailingZeroCount(known)))
            : new SnapshotWriter(buffer, own, default);
        FollowScene(scene);
        foreach (var slot in Choose(_schedule.Advance(ticks, stackalloc byte[SlotSchedule.Capacity]), scene, ticks, writer.Bits))
            WriteUpdate(ref writer, scene, slot);

        _bits -= writer.Bits;
        Own(own.Tick) = own;
        _sent |= 1;
        _lastTick = own.Tick;
        return writer.Finish();
    }

    private static ulong Older(ulong mask, uint ticks) => ticks < 64 ? mask << (int)ticks : 0;

    /// <summary>The nearest power of two, or the longest interval.</summary>
    private static byte Interval(float ticks) => (byte)(ticks >= 20 ? TicksMax : 1 << BitOperations.Log2((uint)(ticks * MathF.Sqrt(2))));

    private ref Snapshot Own(uint tick) => ref _own[tick % SnapshotLimits.TicksKept];

    /// <summary>The ticks whose updates of an entity the client has.</summary>
    private ulong Known(in Slot seen, uint tick) => _received & Older(seen.Sent, tick - seen.SentTick);

    private void TakeIn(Scene scene, in Viewer viewer)
    {
        var around = scene.RowsAround(viewer);
        if (FindNew(scene, around, viewer, Urgency.ViewSteps, Urgency.ViewSteps).IsEmpty)
            return;

        var (solids, drops) = ViewRange.Of(scene, around, viewer);
        if (solids.NearSteps == 0 || TryTakeIn(scene, around, viewer, solids.NearSteps, drops.NearSteps))
        {
            TryTakeIn(scene, around, viewer, solids.FarSteps, drops.FarSteps);
            _chosenTick = solids.NearSteps == 0 ? 0 : scene.Tick;
            return;
        }

        // The slots are free once the client has acknowledged that, in time for one of the next looks.
        foreach (var slot in _schedule.Used(stackalloc byte[SlotSchedule.Capacity]))
        {
            ref readonly var entity = ref scene.Entities[_slots[slot].Row];
            if (!viewer.Sees(entity.Place, (entity.IsDrop ? drops : solids).FarSteps))
                Leave(slot);
        }
    }

    /// <summary>Gives a slot to everything within the distance of its kind. False if the slots run out.</summary>
    private bool TryTakeIn(Scene scene, ReadOnlySpan<ushort> rows, in Viewer viewer, long solidSteps, long dropSteps)
    {
        for (; (rows = FindNew(scene, rows, viewer, solidSteps, dropSteps)) is [var row, ..]; rows = rows[1..])
        {
            if (!_schedule.TryAdd(out var slot))
                return false;

            var serial = scene.Entities[row].Serial;
            _slots[slot] = new Slot { Row = row, Serial = serial, Ticks = 1, SentTick = scene.Tick - TicksMax, Bits = AppearBits };
            _slotOf[row] = (byte)(slot + 1);
        }

        return true;
    }

    /// <summary>Skips rows up to the first whose entity is within the distance of its kind and has no slot.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ReadOnlySpan<ushort> FindNew(Scene scene, ReadOnlySpan<ushort> rows, scoped in Viewer viewer, long solidSteps, long dropSteps)
    {
        for (var entities = scene.Entities; rows is [var row, ..]; rows = rows[1..])
        {
            ref readonly var entity = ref entities[row];
            if (_slotOf[row] == 0 && viewer.Sees(entity.Place, entity.IsDrop ? dropSteps : solidSteps) &&
                (entity.Kind != EntityKind.Avatar || scene.TraitsOf(row).Id != viewer.Player.Value))
                break;
        }

        return rows;
    }

    /// <summary>What begins to move, or is gone, does not wait for the next look.</summary>
    private void FollowScene(Scene scene)
    {
        foreach (var row in scene.Woken)
        {
            if (_slotOf[row] is > 0 and var woken)
            {
                _slots[woken - 1].Ticks = 1;
                _schedule.Set((byte)(woken - 1), 0);
            }
        }

        if (scene.GoneTick > _lastTick)
            LeaveGone(scene.Entities);
    }

    private void LeaveGone(ReadOnlySpan<SceneEntity> entities)
    {
        foreach (var slot in _schedule.Used(stackalloc byte[SlotSchedule.Capacity]))
        {
            ref readonly var entity = ref entities[_slots[slot].Row];
            if (!entity.IsPresent || entity.Serial != _slots[slot].Serial)
                Leave(slot);
        }
    }

    /// <summary>The client is told in each snapshot until it acknowledges one. Then the slot is free.</summary>
    private void Leave(byte slot)
    {
        ref var seen = ref _slots[slot];
        if (seen.IsLeaving)
            return;

        (seen.IsLeaving, seen.Sent, seen.Bits, _slotOf[seen.Row]) = (true, 0, PrefixBits, 0);
        _schedule.Set(slot, 0);
    }

    /// <summary>Narrows the slots that need attention to those that this snapshot updates. Their last updates stand in for their sizes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<byte> Choose(Span<byte> slots, Scene scene, uint passedTicks, int usedBits)
    {
        var (count, needed, tick) = (0, 0, scene.Tick);
        var entities = scene.Entities;
        foreach (var slot in slots)
        {
            ref var seen = ref _slots[slot];
            var isKnown = Known(seen, tick) != 0;
            var wait = isKnown ? seen.Wait(entities[seen.Row], tick, passedTicks) : 0;
            if (seen.IsLeaving ? !isKnown : isKnown ? wait == 0 : tick - seen.SentTick >= AppearTicks)
                (slots[count++], needed) = (slot, needed + seen.Bits);
            else if (seen.IsLeaving)
                _schedule.Remove(slot);
            else if (isKnown)
                _schedule.Set(slot, wait);
        }

        var room = (int)_bits - usedBits;
        return needed <= room ? slots[..count] : MostOverdue(slots[..count], tick, room);
    }

    /// <summary>Keeps the entities that leave, and as many as fit of those that have waited longest for their intervals.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<byte> MostOverdue(Span<byte> slots, uint tick, int room)
    {
        // Positive floats order like their bits, and integer keys sort several times faster than tuples.
        Span<uint> keys = stackalloc uint[slots.Length];
        for (var i = 0; i < slots.Length; i++)
        {
            ref var seen = ref _slots[slots[i]];
            keys[i] = (seen.IsLeaving ? 0 : ~BitConverter.SingleToUInt32Bits((float)(tick - seen.SentTick) / seen.Ticks) & ~0xFFu) | slots[i];
        }

        keys.Sort();
        var count = 0;
        foreach (var key in keys)
        {
            ref var seen = ref _slots[(byte)key];
            if (seen.IsLeaving || seen.Bits <= room)
                (slots[count++], room) = ((byte)key, room - seen.Bits);
        }

        slots[..count].Sort();
        return slots[..count];
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void WriteUpdate(ref SnapshotWriter writer, Scene scene, byte slot)
    {
        ref var seen = ref _slots[slot];
        var (known, bits) = (Known(seen, scene.Tick), 0);
        var age = known == 0 ? 0 : BitOperations.TrailingZeroCount(known);
        var goesOn = age is > 0 and < 32 && (known >> (2 * age) & 1) != 0;
        var code = seen.IsLeaving ? default : scene.Encoded(seen.Row, age, goesOn, out bits);
        seen.Bits = (ushort)(PrefixBits + bits);

        // Sizes were estimates, so in a full datagram the last may have to wait.
        if (writer.Bits + SnapshotLimits.PrefixBitsMax + bits > DatagramBits)
            return;

        if (seen.IsLeaving)
            writer.Vanish(slot);
        else
            writer.Copy(slot, age == 0 ? EntityChange.Appears : goesOn ? EntityChange.GoesOn : EntityChange.Changes, age, code, bits);
        (seen.Sent, seen.SentTick) = (Older(seen.Sent, scene.Tick - seen.SentTick) | 1, scene.Tick);
        if (age > 0)
            _schedule.Set(slot, seen.Wait(scene.Entities[seen.Row], scene.Tick, passedTicks: 0));
    }

    /// <summary>An entity that the client knows, or is about to. It has 24 bytes, because reading the slots of all clients is bound by cache misses.</summary>
    private struct Slot
    {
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

        /// <summary>
        /// A decaying maximum of the ticks between two updates, in eighths. The client's interpolation delay follows the same.
        /// </summary>
        public byte Gap;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void NoteGap(in SceneEntity entity, uint tick, int interval)
        {
            var planned = entity.SampleTick == 0 ? Ticks : Math.Max(Ticks / 2, 1) * (int)Scene.TicksPerGhostSample;
            var gap = GapSteps * Math.Min(Math.Max(Math.Max(planned, interval), Sent == 0 ? 0 : (int)(tick - SentTick)), TicksMax);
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
            var samples = Math.Clamp(Ticks / 2u, 1, TicksMax / perSample);
            var age = tick - entity.SampleTick;
            var sinceInterval = (((uint)entity.Samples + Row) & (samples - 1)) * perSample + age;
            var isDue = waited > sinceInterval;
            if (isDue && age < passedTicks)
                return 0;

            // An update that has missed its sample waits for the next one. A late sample is looked for in every tick.
            return (uint)Math.Max(1, (int)(isDue ? perSample - age : samples * perSample - sinceInterval));
        }
    }
}
