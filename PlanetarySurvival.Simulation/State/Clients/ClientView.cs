using System.Numerics;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// What one client sees of a <see cref="Scene"/>: which entities, which of their states it has, and how long each has waited to be told of. Ticks are
/// bits in masks: bit i stands for i ticks ago.
/// </summary>
/// <remarks>
/// The hot methods bypass tiered compilation. A server that is busy from its start would otherwise run precompiled code at half the speed, and have no CPU
/// time to replace it.
/// </remarks>
/// <param name="bytesPerSecondMax">Of snapshots.</param>
internal sealed class ClientView(int bytesPerSecondMax)
{
    /// <summary>Ticks between looks at who is near and how urgent it is.</summary>
    private const uint LookTicks = 8;

    /// <summary>Ticks after which what appears is told again, unless the client has heard.</summary>
    private const int AppearTicks = 5;

    /// <summary>Nothing waits longer than this for its turn, so that a state to differ from is always at hand.</summary>
    private const int TicksMax = 24;

    /// <summary>About what the player's own state takes.</summary>
    private const int OwnBits = 300;

    /// <summary>About what slot, kind of change and age of an entity take.</summary>
    private const int PrefixBits = 6;

    private readonly Slot[] _slots = new Slot[SnapshotLimits.SlotsMax];
    private readonly byte[] _slotOf = new byte[Scene.EntitiesMax];
    private readonly Snapshot[] _own = new Snapshot[SnapshotLimits.TicksKept];

    // The numbers of the slots in use, ascending. After a crowd has dispersed they are few and far apart.
    private readonly byte[] _used = new byte[SnapshotLimits.SlotsMax];
    private SendBudget _budget = new(bytesPerSecondMax);
    private int _usedCount;
    private ulong _received;
    private ulong _sent;
    private float _bits;
    private float _stretch = 1;
    private uint _lastTick;
    private uint _lookedTick;

    private ReadOnlySpan<byte> UsedSlots => _used.AsSpan(0, _usedCount);

    /// <summary>Writes what the client is told in this tick and returns its length.</summary>
    /// <param name="buffer">At least <see cref="ProtocolLimits.DatagramBytesMax"/>.</param>
    /// <param name="scene">Everything there is.</param>
    /// <param name="own">The client's player.</param>
    /// <param name="viewer">Its eyes.</param>
    /// <param name="seen">The snapshots that the client says it has.</param>
    /// <param name="path">The way to it.</param>
    /// <param name="interval">Ticks between two snapshots. Each keeps its size, so a longer interval means fewer updates.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int Write(Span<byte> buffer, Scene scene, in Snapshot own, in Viewer viewer, SnapshotsSeen seen, in ClientPath path, int interval = 1)
    {
        var ticks = Math.Min(own.Tick - _lastTick, 64);
        Advance(own, seen, ticks);
        _budget.Follow(own.Tick, path);
        if (_lastTick == 0 || (own.Tick + viewer.Player.Value) % LookTicks < own.Tick - _lookedTick)
        {
            Look(scene, viewer, interval);
            _lookedTick = own.Tick;
        }

        var writer = new SnapshotWriter(buffer, own, Known(own.Tick));
        Span<Update> updates = stackalloc Update[_usedCount];
        WriteOthers(ref writer, scene, updates[..Choose(scene, ticks, writer.Bits, updates)]);
        _bits -= writer.Bits;
        _own[own.Tick % SnapshotLimits.TicksKept] = own;
        _sent |= 1;
        _lastTick = own.Tick;
        return writer.Finish();
    }

    /// <summary>Moves the masks on to this tick, and notes what has arrived. Those of the slots follow in <see cref="Choose"/>.</summary>
    private void Advance(in Snapshot own, SnapshotsSeen seen, uint ticks)
    {
        _received = Older(_received, ticks);
        _sent = own.HasAuthorityOf(_own[_lastTick % SnapshotLimits.TicksKept]) ? Older(_sent, ticks) : 0;
        if (seen.Tick != 0 && own.Tick - seen.Tick is > 0 and < SnapshotLimits.TicksKept and var age)
            _received |= 1UL << (int)age | Older(seen.Mask, age + 1);
    }

    private static ulong Older(ulong mask, uint ticks) => ticks < 64 ? mask << (int)ticks : 0;

    /// <summary>The newest snapshot that the client has of the same authority; tick 0 if there is none.</summary>
    private Snapshot Known(uint tick) => (_received & _sent) is > 0 and var known
        ? _own[(tick - (uint)BitOperations.TrailingZeroCount(known)) % SnapshotLimits.TicksKept]
        : default;

    /// <summary>Lets go of what is gone or far away, takes in what is near, and says how often each is told of.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Look(Scene scene, in Viewer viewer, int interval)
    {
        // All intervals are stretched by as much as makes them fit the budget; it is found by what was spent since the last look.
        var wanted = 0f;
        foreach (var slot in UsedSlots)
        {
            ref var seen = ref _slots[slot];
            if (seen.IsLeaving)
                continue;

            var entity = scene[seen.Row];
            seen.IsFar = !viewer.Sees(entity.Now.Place, Urgency.ForgetSteps);
            // Spare bandwidth goes to what moves. Repeating what rests would only cost CPU time on both sides.
            var stretch = entity.IsAtRest ? Math.Max(_stretch, 1) : _stretch;
            seen.Ticks = Interval(Urgency.Ticks(viewer, entity) * stretch);
            wanted += (float)seen.Bits * interval / Math.Max(seen.Ticks, interval);
        }

        _stretch = Math.Clamp(_stretch * (0.5f + 0.5f * wanted / (0.95f * _budget.BitsPerSnapshot - OwnBits)), 0.05f, 20);
        var (solids, drops) = ViewRange.Of(scene, viewer);
        if (solids.NearSteps == 0 || TryTakeIn(scene, viewer, solids.NearSteps, drops.NearSteps))
        {
            TryTakeIn(scene, viewer, solids.FarSteps, drops.FarSteps);
            return;
        }

        // The slots are free once the client has heard of it, in time for one of the next looks.
        foreach (var slot in UsedSlots)
        {
            var row = _slots[slot].Row;
            _slots[slot].IsFar |= !viewer.Sees(scene.Places[row], (scene[row].IsDrop ? drops : solids).FarSteps);
        }
    }

    /// <summary>The nearest power of two, or the longest interval.</summary>
    private static byte Interval(float ticks) => (byte)(ticks >= 20 ? TicksMax : 1 << BitOperations.Log2((uint)(ticks * MathF.Sqrt(2))));

    private static bool IsOwn(SceneEntity entity, in Viewer viewer) =>
        entity.Traits.Id == viewer.Player.Value && entity.Traits.Kind == EntityKind.Avatar;

    /// <summary>Gives a slot to everything within the distance of its kind. False if the slots run out.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryTakeIn(Scene scene, in Viewer viewer, long solidSteps, long dropSteps)
    {
        var places = scene.Places;
        var steps = Math.Max(solidSteps, dropSteps);
        for (int row = 0, free = 0; row < places.Length; row++)
        {
            if (_slotOf[row] != 0 || !viewer.Sees(places[row], steps) || !scene[row].IsPresent || IsOwn(scene[row], viewer) ||
                !viewer.Sees(places[row], scene[row].IsDrop ? dropSteps : solidSteps))
                continue;

            while (free < _usedCount && _used[free] == free)
                free++;
            if (free == _slots.Length)
                return false;

            Array.Copy(_used, free, _used, free + 1, _usedCount++ - free);
            _used[free] = (byte)free;
            _slots[free] = new Slot { Row = (ushort)row, Serial = scene[row].Serial, Ticks = 1, Waited = TicksMax };
            _slotOf[row] = (byte)(free + 1);
        }

        return true;
    }

    /// <summary>Lists what this snapshot tells of, by slot: what is due, and if that is too much, what has waited longest for its interval.</summary>
    /// <returns>The length of the list, including the entries that were put off.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int Choose(Scene scene, uint ticks, int used, Span<Update> updates)
    {
        // What begins to move does not wait for the next look.
        foreach (var row in scene.Woken)
        {
            if (_slotOf[row] is > 0 and var woken)
                _slots[woken - 1].Ticks = 1;
        }

        _bits = Math.Min(_bits + _budget.BitsPerSnapshot, 8 * ProtocolLimits.DatagramBytesMax);
        var room = 8 * ProtocolLimits.DatagramBytesMax - used;
        var (count, kept, needed, someGone) = (0, 0, 0, scene.GoneTick > _lastTick);
        foreach (var slot in UsedSlots)
        {
            ref var seen = ref _slots[slot];
            seen.Sent = Older(seen.Sent, ticks);
            if (seen.IsLeaving || seen.IsFar || (someGone && !IsThere(scene, seen)))
            {
                room -= PrefixBits;
                if (TryLeave(ref seen))
                    continue;

                updates[count++] = new Update { Slot = slot, Change = EntityChange.Vanishes };
            }
            else if (IsDue(ref seen, scene.Tick, ticks))
            {
                updates[count++] = Encode(scene, slot, ref seen);
                needed += seen.Bits;
            }

            _used[kept++] = slot;
        }

        _usedCount = kept;
        room = Math.Min(room, (int)_bits - used);
        if (needed > room)
            PutOff(updates[..count], room);
        return count;
    }

    private static bool IsThere(Scene scene, in Slot seen) => scene[seen.Row].IsPresent && scene[seen.Row].Serial == seen.Serial;

    /// <summary>
    /// What is not known yet is told again soon, what is known at its interval. All clients count an entity's intervals from the same tick, so that they
    /// have the same baselines and share its encodings.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsDue(ref Slot seen, uint tick, uint ticks)
    {
        seen.Waited += ticks;
        var phase = tick + seen.Row;
        return (_received & seen.Sent) == 0 ? seen.Waited >= AppearTicks
            : seen.Waited > (seen.Ticks == TicksMax ? phase % TicksMax : phase & (seen.Ticks - 1u));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Update Encode(Scene scene, byte slot, ref Slot seen)
    {
        var known = _received & seen.Sent;
        var age = known == 0 ? 0 : BitOperations.TrailingZeroCount(known);
        var goesOn = age is > 0 and < 32 && (known >> (2 * age) & 1) != 0;
        var code = scene.Encoded(scene[seen.Row], age, goesOn);
        seen.Bits = (ushort)(PrefixBits + code.Bits);
        var change = age == 0 ? EntityChange.Appears : goesOn ? EntityChange.GoesOn : EntityChange.Changes;
        return new Update { Slot = slot, Change = change, Age = (byte)age, Code = code };
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void PutOff(Span<Update> updates, int room)
    {
        // Positive floats order like their bits, and integer keys sort several times faster than tuples.
        Span<uint> keys = stackalloc uint[updates.Length];
        for (var i = 0; i < updates.Length; i++)
        {
            ref var seen = ref _slots[updates[i].Slot];
            keys[i] = (~BitConverter.SingleToUInt32Bits((float)seen.Waited / seen.Ticks) & ~0xFFu) | (uint)i;
        }

        keys.Sort();
        foreach (var key in keys)
        {
            ref var update = ref updates[(byte)key];
            if (update.Change == EntityChange.Vanishes)
                continue;

            update.IsPutOff = _slots[update.Slot].Bits > room;
            if (!update.IsPutOff)
                room -= _slots[update.Slot].Bits;
        }
    }

    /// <summary>The client is told until it has heard. Then the slot is free, and the result is true.</summary>
    private bool TryLeave(ref Slot seen)
    {
        if (!seen.IsLeaving)
        {
            seen.IsLeaving = true;
            seen.Sent = 0;
            if (_slotOf[seen.Row] is > 0 and var slot && _slots[slot - 1].Serial == seen.Serial)
                _slotOf[seen.Row] = 0;
        }

        return (_received & seen.Sent) != 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void WriteOthers(ref SnapshotWriter writer, Scene scene, scoped ReadOnlySpan<Update> updates)
    {
        foreach (ref readonly var update in updates)
        {
            // What a slot takes before its code was only guessed; in a full datagram the last may have to wait.
            if (update.IsPutOff || writer.Bits + SnapshotLimits.PrefixBitsMax + update.Code.Bits > 8 * ProtocolLimits.DatagramBytesMax)
                continue;

            ref var seen = ref _slots[update.Slot];
            seen.Sent |= 1;
            seen.Waited = 0;
            if (update.Change == EntityChange.Vanishes)
                writer.Vanish(update.Slot);
            else
                writer.Copy(update.Slot, update.Change, update.Age, scene.Bytes(update.Code), update.Code.Bits);
        }
    }

    /// <summary>An entity that the client knows, or is about to. It has 24 bytes, because reading the slots of all clients is bound by cache misses.</summary>
    private struct Slot
    {
        /// <summary>In which ticks it was told of.</summary>
        public ulong Sent;

        public uint Serial;

        /// <summary>Ticks since the last update.</summary>
        public uint Waited;

        public ushort Row;

        /// <summary>What the last update took.</summary>
        public ushort Bits;

        /// <summary>Ticks between two updates.</summary>
        public byte Ticks;

        public bool IsFar;
        public bool IsLeaving;
    }

    /// <summary>What a snapshot would say of one slot.</summary>
    private struct Update
    {
        public EntityCodeBits Code;
        public EntityChange Change;
        public byte Slot;

        /// <summary>Ticks since the newest state that the client has; 0 if it has none.</summary>
        public byte Age;

        public bool IsPutOff;
    }
}
