using System.Numerics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// What one client sees of a <see cref="Scene"/>: which entities, which of their states it has, and how long each has waited to be told of. Ticks are
/// bits in masks: bit i stands for i ticks ago.
/// </summary>
/// <param name="bytesPerSecondMax">Of snapshots.</param>
internal sealed class ClientView(int bytesPerSecondMax)
{
    /// <summary>Ticks between looks at who is near and how urgent it is.</summary>
    private const uint LookTicks = 8;

    /// <summary>Ticks after which what appears is told again, unless the client has heard.</summary>
    private const float AppearTicks = 5;

    /// <summary>Nothing waits longer than this for its turn, so that a state to differ from is always at hand.</summary>
    private const float TicksMax = 24;

    /// <summary>About what the player's own state takes.</summary>
    private const int OwnBits = 300;

    /// <summary>About what slot, kind of change and age of an entity take.</summary>
    private const int PrefixBits = 6;

    private readonly Slot[] _slots = new Slot[SnapshotLimits.SlotsMax];
    private readonly byte[] _slotOf = new byte[Scene.EntitiesMax];
    private readonly Snapshot[] _own = new Snapshot[SnapshotLimits.TicksKept];
    private readonly (float Waited, int Slot)[] _due = new (float, int)[SnapshotLimits.SlotsMax];
    private SendBudget _budget = new(bytesPerSecondMax);
    private int _slotsEnd;
    private ulong _received;
    private ulong _sent;
    private float _bits;
    private float _stretch = 1;
    private uint _lastTick;

    /// <summary>Writes what the client is told in this tick and returns its length.</summary>
    /// <param name="buffer">At least <see cref="ProtocolLimits.DatagramBytesMax"/>.</param>
    /// <param name="scene">Everything there is.</param>
    /// <param name="own">The client's player.</param>
    /// <param name="viewer">Its eyes.</param>
    /// <param name="seen">The snapshots that the client says it has.</param>
    /// <param name="path">The way to it.</param>
    public int Write(Span<byte> buffer, Scene scene, in Snapshot own, in Viewer viewer, SnapshotsSeen seen, in ClientPath path)
    {
        Advance(own, seen);
        _budget.Follow(own.Tick, path);
        if (_lastTick == 0 || (own.Tick + viewer.Player.Value) % LookTicks == 0)
            Look(scene, viewer);

        var writer = new SnapshotWriter(buffer, own, Known(own.Tick));
        Choose(scene, writer.Bits);
        WriteOthers(ref writer, scene);
        _bits -= writer.Bits;
        _own[own.Tick % SnapshotLimits.TicksKept] = own;
        _sent |= 1;
        _lastTick = own.Tick;
        return writer.Finish();
    }

    /// <summary>Moves the masks on to this tick, and notes what has arrived.</summary>
    private void Advance(in Snapshot own, SnapshotsSeen seen)
    {
        var ticks = Math.Min(own.Tick - _lastTick, 64);
        _received = Older(_received, ticks);
        _sent = own.HasAuthorityOf(_own[_lastTick % SnapshotLimits.TicksKept]) ? Older(_sent, ticks) : 0;
        for (var slot = 0; slot < _slotsEnd; slot++)
            _slots[slot].Sent = Older(_slots[slot].Sent, ticks);

        if (seen.Tick != 0 && own.Tick - seen.Tick is > 0 and < SnapshotLimits.TicksKept and var age)
            _received |= 1UL << (int)age | Older(seen.Mask, age + 1);
    }

    private static ulong Older(ulong mask, uint ticks) => ticks < 64 ? mask << (int)ticks : 0;

    /// <summary>The newest snapshot that the client has of the same authority; tick 0 if there is none.</summary>
    private Snapshot Known(uint tick) => (_received & _sent) is > 0 and var known
        ? _own[(tick - (uint)BitOperations.TrailingZeroCount(known)) % SnapshotLimits.TicksKept]
        : default;

    /// <summary>Lets go of what is gone or far away, takes in what is near, and says how often each is told of.</summary>
    private void Look(Scene scene, in Viewer viewer)
    {
        // All intervals are stretched by as much as makes them fit the budget; it is found by what was spent since the last look.
        var wanted = 0f;
        for (var slot = 0; slot < _slotsEnd; slot++)
        {
            ref var seen = ref _slots[slot];
            if (!seen.IsUsed || seen.IsLeaving)
                continue;

            var entity = scene[seen.Row];
            seen.IsFar = !viewer.Sees(entity.Now.Place, Urgency.ForgetSteps);
            seen.Ticks = Math.Clamp(MathF.Round(Urgency.Ticks(viewer, entity) * _stretch), 1, TicksMax);
            wanted += seen.Bits / seen.Ticks;
        }

        _stretch = Math.Clamp(_stretch * (0.5f + 0.5f * wanted / (0.95f * _budget.BitsPerTick - OwnBits)), 0.05f, 20);
        var range = ViewRange.Of(scene, viewer);
        if (range.NearSteps == 0 || TryTakeIn(scene, viewer, range.NearSteps))
        {
            TryTakeIn(scene, viewer, range.FarSteps);
            return;
        }

        // The slots are free once the client has heard of it, in time for one of the next looks.
        foreach (ref var seen in _slots.AsSpan(0, _slotsEnd))
            seen.IsFar |= seen.IsUsed && !viewer.Sees(scene.Places[seen.Row], range.FarSteps);
    }

    private static bool IsOwn(SceneEntity entity, in Viewer viewer) =>
        entity.Traits.Id == viewer.Player.Value && entity.Traits.Kind == EntityKind.Avatar;

    /// <summary>Gives a slot to everything within a distance. False if the slots run out.</summary>
    private bool TryTakeIn(Scene scene, in Viewer viewer, long steps)
    {
        var places = scene.Places;
        for (int row = 0, free = 0; row < places.Length; row++)
        {
            if (_slotOf[row] != 0 || !viewer.Sees(places[row], steps) || !scene[row].IsPresent || IsOwn(scene[row], viewer))
                continue;

            while (free < _slotsEnd && _slots[free].IsUsed)
                free++;
            if (free == _slots.Length)
                return false;

            _slotsEnd = Math.Max(_slotsEnd, free + 1);
            _slots[free] = new Slot { IsUsed = true, Row = row, Serial = scene[row].Serial, Ticks = 1, Waited = TicksMax };
            _slotOf[row] = (byte)(free + 1);
        }

        return true;
    }

    /// <summary>Marks what this snapshot tells of: what is due, and if that is too much, what has waited longest for its interval.</summary>
    private void Choose(Scene scene, int used)
    {
        // What begins to move does not wait for the next look.
        foreach (var row in scene.Woken)
        {
            if (_slotOf[row] is > 0 and var woken)
                _slots[woken - 1].Ticks = 1;
        }

        _bits = Math.Min(_bits + _budget.BitsPerTick, 8 * ProtocolLimits.DatagramBytesMax);
        var room = 8 * ProtocolLimits.DatagramBytesMax - used;
        var (count, needed, someGone) = (0, 0, scene.GoneTick > _lastTick);
        for (var slot = 0; slot < _slotsEnd; slot++)
        {
            ref var seen = ref _slots[slot];
            if (!seen.IsUsed)
                continue;

            if (seen.IsLeaving || seen.IsFar || (someGone && !IsThere(scene, seen)))
            {
                Leave(ref seen);
                room -= PrefixBits;
                continue;
            }

            // What is not known yet is told again soon, what is known at its interval.
            var known = _received & seen.Sent;
            if (++seen.Waited < (known == 0 ? AppearTicks : seen.Ticks))
                continue;

            seen.Age = known == 0 ? 0 : BitOperations.TrailingZeroCount(known);
            seen.GoesOn = seen.Age is > 0 and < 32 && (known >> (2 * seen.Age) & 1) != 0;
            seen.Code = scene.Encoded(scene[seen.Row], seen.Age, seen.GoesOn);
            seen.Bits = PrefixBits + seen.Code.Bits;
            needed += seen.Bits;
            _due[count++] = (-seen.Waited / seen.Ticks, slot);
        }

        Mark(_due.AsSpan(0, count), needed, Math.Min(room, (int)_bits - used));
    }

    private static bool IsThere(Scene scene, in Slot seen) => scene[seen.Row].IsPresent && scene[seen.Row].Serial == seen.Serial;

    private void Mark(Span<(float Waited, int Slot)> due, int needed, int room)
    {
        if (needed > room)
            due.Sort();
        foreach (var (_, slot) in due)
        {
            ref var seen = ref _slots[slot];
            seen.IsChosen = seen.Bits <= room;
            if (seen.IsChosen)
                room -= seen.Bits;
        }
    }

    /// <summary>The client is told until it has heard; then the slot is free.</summary>
    private void Leave(ref Slot seen)
    {
        if (!seen.IsLeaving)
        {
            seen.IsLeaving = true;
            seen.Sent = 0;
            if (_slotOf[seen.Row] is > 0 and var slot && _slots[slot - 1].Serial == seen.Serial)
                _slotOf[seen.Row] = 0;
        }

        seen.IsUsed = (_received & seen.Sent) == 0;
        seen.IsChosen = seen.IsUsed;
    }

    private void WriteOthers(ref SnapshotWriter writer, Scene scene)
    {
        for (var slot = 0; slot < _slotsEnd; slot++)
        {
            ref var seen = ref _slots[slot];
            if (!seen.IsChosen)
                continue;

            // What a slot takes before its code was only guessed; in a full datagram the last may have to wait.
            seen.IsChosen = false;
            var code = seen.IsLeaving ? default : seen.Code;
            if (writer.Bits + SnapshotLimits.PrefixBitsMax + code.Bits > 8 * ProtocolLimits.DatagramBytesMax)
                continue;

            seen.Sent |= 1;
            seen.Waited = 0;
            if (seen.IsLeaving)
            {
                writer.Vanish(slot);
                continue;
            }

            var change = seen.Age == 0 ? EntityChange.Appears : seen.GoesOn ? EntityChange.GoesOn : EntityChange.Changes;
            writer.Copy(slot, change, seen.Age, scene.Bytes(code), code.Bits);
        }
    }

    /// <summary>An entity that the client knows, or is about to.</summary>
    private struct Slot
    {
        public int Row;
        public uint Serial;

        /// <summary>In which ticks it was told of.</summary>
        public ulong Sent;

        /// <summary>Ticks between two updates.</summary>
        public float Ticks;

        /// <summary>Ticks since the last one.</summary>
        public float Waited;

        /// <summary>What the last one took.</summary>
        public int Bits;

        /// <summary>What this one says.</summary>
        public EntityCodeBits Code;

        /// <summary>Ticks since the newest state that the client has; 0 if it has none.</summary>
        public int Age;

        /// <summary>Whether the client has the state as much older again, too.</summary>
        public bool GoesOn;

        public bool IsUsed;
        public bool IsFar;
        public bool IsLeaving;
        public bool IsChosen;
    }
}
