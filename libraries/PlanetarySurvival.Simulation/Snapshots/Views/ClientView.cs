using System.Numerics;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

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

    /// <summary>Ticks after which a spawn or despawn is sent again, unless the client has acknowledged it.</summary>
    private const int AppearTicks = 5;

    /// <summary>About what an entity's full state takes.</summary>
    private const int AppearBits = 320;

    /// <summary>About what slot, kind of change and age of an entity take.</summary>
    private const int PrefixBits = 6;

    /// <summary>On a narrow link, a larger snapshot would be a queue by itself.</summary>
    private const int BurstSnapshots = 3;

    /// <summary>Players within 3 m are always ranked. The viewer's own avatar is among them.</summary>
    private const float HorizonSquareMin = 9 * GridPlace.StepsPerMetre * GridPlace.StepsPerMetre;

    private const int DatagramBits = 8 * ProtocolLimits.DatagramBytesMax;

    private readonly ViewSlot[] _slots = new ViewSlot[SnapshotLimits.SlotsMax];
    private readonly byte[] _slotOf = new byte[Scene.EntitiesMax];
    private readonly Snapshot[] _own = new Snapshot[SnapshotLimits.TicksKept];
    private readonly ViewQuotas _quotas = new();
    private ViewBudget _budget = new();
    private SlotSchedule _schedule;

    /// <summary>Null until a client that reads the far tier has more players in range than slots for them.</summary>
    private FarFeed? _far;

    private ulong _received;
    private ulong _sent;
    private float _bits;
    private float _horizonSquare = float.PositiveInfinity;
    private uint _lastTick;
    private uint _lookedTick;
    private bool _showsTeleports;

    /// <summary>Slots whose entities were not sent yet.</summary>
    private int _unsent;

    /// <summary>
    /// Whether <see cref="Look"/> must precede this tick's snapshot. The players take turns. In a crowd, every other turn is left out
    /// unless something has come into the scene.
    /// </summary>
    public bool IsLookDue(Scene scene, PlayerId player, bool isInCrowd = false)
    {
        var ticks = isInCrowd && scene.CameTick <= _lookedTick ? 2 * LookTicks : LookTicks;
        return _lastTick == 0 || (scene.Tick + player.Value) % ticks < scene.Tick - _lookedTick;
    }

    /// <summary>The scene's row of the entity in a slot; -1 if the slot is free or its entity is leaving.</summary>
    public int RowOf(int slot) => _slotOf[_slots[slot].Row] == slot + 1 ? _slots[slot].Row : -1;

    /// <summary>
    /// The longest recent gap between two updates of an entity, in ticks; null if the client is not sent that entity. It is 0 in the far
    /// tier, which the client extrapolates.
    /// </summary>
    public double? UpdateTicksOf(int row) =>
        _slotOf[row] is > 0 and var slot ? Math.Max((double)_slots[slot - 1].Gap / ViewSlot.GapSteps, 1)
        : _far?.Shows(row) == true ? 0
        : null;

    public FarFeed? Far => _far;

    /// <summary>The slots from this one on have never been used.</summary>
    public int SlotsEnd { get; private set; }

    /// <summary>Changes whenever an entity gets or loses a slot.</summary>
    public uint SlotsVersion { get; private set; }

    /// <summary>The other players in range, at the last look.</summary>
    public int PlayersInRange { get; private set; }

    /// <summary>Whether the budget has made updates less frequent than they should be, or keeps entities out of the view.</summary>
    public bool IsStretched => _budget.Stretch > 1 || _quotas.IsShortOfBandwidth;

    /// <summary>Whether a snapshot in every <see cref="Urgency.CalmTicks"/> ticks is enough, as of the last look.</summary>
    public bool IsCalm { get; private set; }

    public StreamBudget Streams => _budget.Streams;

    /// <summary>Whether this tick has a snapshot. A client that returns does not wait for its turn.</summary>
    public bool IsDue(uint tick, int turn, in SnapshotShare share)
    {
        var interval = Math.Max(share.Interval, IsCalm ? Urgency.CalmTicks : 1);
        return (tick + turn) % interval == 0 || tick - _lastTick > interval;
    }

    /// <summary>Gives the slots to the nearest entities that the budget carries, and sets each one's interval.</summary>
    /// <param name="encoder">This thread's.</param>
    /// <param name="viewer">The client's eyes.</param>
    /// <param name="share">The size and interval of its snapshots.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Look(SceneEncoder encoder, in Viewer viewer, in SnapshotShare share)
    {
        var scene = encoder.Scene;
        _lookedTick = scene.Tick;
        LeaveGone(scene);
        Span<int> inRange = stackalloc int[ViewQuotas.Groups];
        var around = encoder.Ranking.Sort(scene, viewer, _slotOf, _horizonSquare, inRange);
        _budget.Divide(share, inRange, viewer, _quotas, scene.Tick);
        PlayersInRange = inRange[(int)EntityGroup.Players];
        PlanFarTier(scene, viewer, around);
        AssignSlots(scene, viewer, around, share.Interval);
    }

    /// <summary>Writes this tick's snapshot and returns its length.</summary>
    /// <param name="buffer">At least <see cref="ProtocolLimits.DatagramBytesMax"/>.</param>
    /// <param name="encoder">This thread's.</param>
    /// <param name="own">The client's player.</param>
    /// <param name="seen">The snapshots that the client says it has.</param>
    /// <param name="share">The size and interval of its snapshots.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int Write(Span<byte> buffer, SceneEncoder encoder, in Snapshot own, SnapshotsSeen seen, in SnapshotShare share)
    {
        var scene = encoder.Scene;
        var ticks = Math.Min(own.Tick - _lastTick, 64);
        _showsTeleports = own.TeleportCount is not null;
        _received = Older(_received, ticks);
        _sent = own.HasAuthorityOf(Own(_lastTick)) ? Older(_sent, ticks) : 0;
        if (seen.Tick != 0 && own.Tick - seen.Tick is > 0 and < SnapshotLimits.TicksKept and var age)
            _received |= 1UL << (int)age | Older(seen.Mask, age + 1);

        // When a player returns from another server, the link is busy with that change, and what was saved up before must not add to it.
        _bits = ticks < 64 ? _bits : 0;
        var shares = share.Interval == 1 && ticks == Urgency.CalmTicks ? Urgency.CalmTicks : 1;
        var earned = share.Bits * shares - Streams.Collect(_budget.SpareOf(share), shares * share.Interval);
        _bits = Math.Clamp(_bits + earned, -DatagramBits, share.IsLinkLimited ? BurstSnapshots * share.Bits : DatagramBits);

        // The baseline is the newest snapshot that the client has of the same authority.
        var writer = (_received & _sent) is > 0 and var known
            ? new SnapshotWriter(buffer, own, Own(own.Tick - (uint)BitOperations.TrailingZeroCount(known)))
            : new SnapshotWriter(buffer, own, default);
        _budget.NoteOwn(writer.Bits);
        FollowScene(scene);
        var reserved = writer.Bits + (_far?.Begin(own, _received) ?? 0);
        var chosen = Choose(_schedule.Advance(ticks, stackalloc byte[SlotSchedule.Capacity]), scene, ticks, reserved);
        WriteEntities(ref writer, encoder, chosen);

        _bits -= writer.Bits;
        Own(own.Tick) = own;
        _sent |= 1;
        _lastTick = own.Tick;
        return writer.Finish();
    }

    private static ulong Older(ulong mask, uint ticks) => ticks < 64 ? mask << (int)ticks : 0;

    /// <summary>The nearest power of two, or the longest interval.</summary>
    private static byte Interval(float ticks) =>
        (byte)(ticks >= 20 ? ViewSlot.TicksMax : 1 << BitOperations.Log2((uint)(ticks * MathF.Sqrt(2))));

    private ref Snapshot Own(uint tick) => ref _own[tick % SnapshotLimits.TicksKept];

    /// <summary>The ticks whose updates of an entity the client has.</summary>
    private ulong Known(in ViewSlot seen, uint tick) => _received & Older(seen.Sent, tick - seen.SentTick);

    private void PlanFarTier(Scene scene, in Viewer viewer, ReadOnlySpan<RankedRow> around)
    {
        // Distances matter only up to the last player who is treated differently from those behind it.
        var exact = _quotas[EntityGroup.Players];
        var showsAll = exact + _budget.FarPlayers == PlayersInRange;
        var last = showsAll ? exact : exact + _budget.FarPlayers;
        var edgeSquare = exact == PlayersInRange ? null : SquareOfPlayer(scene, viewer, around, last);
        if (_budget.FarPlayers > 0)
            _far ??= new FarFeed();
        _far?.Plan(viewer, showsAll ? float.PositiveInfinity : edgeSquare ?? _horizonSquare, _budget.FarBits);
        _horizonSquare = edgeSquare is { } edge ? 2 * edge + HorizonSquareMin : float.PositiveInfinity;
    }

    /// <summary>The square of the distance to the nth nearest player; null if fewer are ranked.</summary>
    private static float? SquareOfPlayer(Scene scene, in Viewer viewer, ReadOnlySpan<RankedRow> around, int nth)
    {
        foreach (var (row, group) in around)
        {
            if (group == EntityGroup.Players && --nth == 0)
                return viewer.SquareStepsTo(scene.Entities[row].Place);
        }

        return null;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AssignSlots(Scene scene, in Viewer viewer, ReadOnlySpan<RankedRow> around, int interval)
    {
        // Full states are large. Taking in more than the next snapshots carry would delay the nearest.
        var newcomers = Math.Max((int)(_budget.SlotBits * LookTicks / AppearBits), 2) - _unsent;
        Span<int> ranks = stackalloc int[ViewQuotas.Groups];
        var (focusBits, wanted) = (0f, 0f);
        _unsent = 0;
        IsCalm = true;
        foreach (var (row, group) in around)
        {
            var rank = ranks[(int)group]++;
            if (rank >= _quotas[group] || (_slotOf[row] > 0 && !Ranking.IsKept(viewer.SquareStepsTo(scene.Entities[row].Place))))
            {
                if (_slotOf[row] > 0)
                    Leave((byte)(_slotOf[row] - 1));
                continue;
            }

            var isInFocus = Urgency.IsInFocus(viewer, scene.Entities[row], rank);
            if (_slotOf[row] == 0 && !((newcomers-- > 0 || isInFocus) && TryTakeIn(scene, row)))
                continue;

            var slot = (byte)(_slotOf[row] - 1);
            _slots[slot].IsInFocus = isInFocus;
            var bits = Plan(slot, scene, viewer, interval);
            focusBits += isInFocus ? bits : 0;
            wanted += bits / _slots[slot].PlannedTicks(scene.Entities[row], interval);
            IsCalm &= _slots[slot].Ticks >= Urgency.CalmTicks;
        }

        // Only an operator's large budget allows more than one datagram holds.
        IsCalm &= Urgency.CalmTicks * (wanted + _budget.FarBits) < DatagramBits;
        _budget.NoteDemand(focusBits, wanted);
    }

    private bool TryTakeIn(Scene scene, ushort row)
    {
        if (!_schedule.TryAdd(out var slot))
            return false;

        var serial = scene.Entities[row].Serial;
        _slots[slot] = new ViewSlot { Row = row, Serial = serial, SentTick = scene.Tick - ViewSlot.TicksMax, Bits = AppearBits };
        _slotOf[row] = (byte)(slot + 1);
        _far?.HandOver(row, scene.Tick);
        SlotsEnd = Math.Max(SlotsEnd, slot + 1);
        SlotsVersion++;
        return true;
    }

    /// <summary>Sets the interval of a slot's entity, and returns the size to expect of its updates.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private float Plan(byte slot, Scene scene, in Viewer viewer, int interval)
    {
        ref var seen = ref _slots[slot];
        ref readonly var entity = ref scene.Entities[seen.Row];

        var needed = Urgency.Ticks(viewer, entity, out var faced);
        needed = seen.IsInFocus ? Math.Min(needed, Urgency.CalmTicks) : needed;
        var ticks = Interval(needed * _budget.Stretch);
        ticks = seen.IsInFocus ? Math.Min(ticks, Math.Max(_budget.FocusTicks, (byte)needed)) : ticks;
        if (ticks != seen.Ticks)
            _schedule.Set(slot, 0);
        seen.Ticks = ticks;
        seen.NoteGap(entity, scene.Tick, interval);
        _unsent += seen.Sent == 0 ? 1 : 0;

        // A newcomer's last update was a full state, which says nothing about its later ones. The gaze must not change the quotas.
        var isNew = seen.Sent >> 32 == 0;
        if (!isNew && !seen.IsInFocus)
            _quotas.Measure(entity.Group, seen.Bits, faced);
        return isNew ? Math.Min(seen.Bits, AppearBits / 3u) : seen.Bits;
    }

    /// <summary>What begins to move, swerves or is gone does not wait for the next look.</summary>
    private void FollowScene(Scene scene)
    {
        foreach (var (row, tick) in scene.Woken)
        {
            if (tick > _lastTick && _slotOf[row] is > 0 and var woken)
            {
                _slots[woken - 1].Ticks = 1;
                _schedule.Set((byte)(woken - 1), 0);
            }
        }

        LeaveGone(scene);
    }

    private void LeaveGone(Scene scene)
    {
        if (scene.GoneTick <= _lastTick)
            return;

        var entities = scene.Entities;
        foreach (var slot in _schedule.Used(stackalloc byte[SlotSchedule.Capacity]))
        {
            ref readonly var entity = ref entities[_slots[slot].Row];
            if (!entity.IsPresent || entity.Serial != _slots[slot].Serial)
                Leave(slot);
        }
    }

    /// <summary>The client is told again and again until it acknowledges that. Then the slot is free.</summary>
    private void Leave(byte slot)
    {
        ref var seen = ref _slots[slot];
        if (seen.IsLeaving)
            return;

        seen.IsLeaving = true;
        seen.IsInFocus = false;
        seen.Sent = 0;
        seen.Ticks = 1;
        seen.Bits = (ushort)(PrefixBits + (_far is null ? 0 : FarEntry.BitsUsually));
        _slotOf[seen.Row] = 0;
        SlotsVersion++;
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
            if (isKnown ? wait == 0 && !seen.IsLeaving : seen.Sent == 0 || tick - seen.SentTick >= AppearTicks)
                (slots[count++], needed) = (slot, needed + seen.Bits);
            else if (isKnown && seen.IsLeaving)
                _schedule.Remove(slot);
            else if (isKnown)
                _schedule.Set(slot, wait);
        }

        var room = (int)_bits - usedBits;
        return needed <= room ? slots[..count] : MostOverdue(slots[..count], tick, room);
    }

    /// <summary>Keeps as many as fit: those in focus, then those that are most overdue.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<byte> MostOverdue(Span<byte> slots, uint tick, int room)
    {
        // Positive floats order like their bits, and integer keys sort several times faster than tuples.
        Span<uint> keys = stackalloc uint[slots.Length];
        for (var i = 0; i < slots.Length; i++)
        {
            ref var seen = ref _slots[slots[i]];
            var overdue = (float)(tick - seen.SentTick) / seen.Ticks * (seen.IsInFocus ? 1024 : 1);
            keys[i] = ~BitConverter.SingleToUInt32Bits(overdue) & ~0xFFu | slots[i];
        }

        keys.Sort();
        var count = 0;
        foreach (var key in keys)
        {
            // A large update would never fit beside the small ones, so it may borrow from the next snapshot once it has waited long.
            ref var seen = ref _slots[(byte)key];
            if (seen.Bits <= room || (room > 0 && tick - seen.SentTick > 2 * ViewSlot.TicksMax))
                (slots[count++], room) = ((byte)key, room - seen.Bits);
        }

        slots[..count].Sort();
        return slots[..count];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void WriteEntities(ref SnapshotWriter writer, SceneEncoder encoder, scoped Span<byte> slots)
    {
        // A player who loses its slot enters the far tier in the same snapshot, so room is kept for that.
        var demoted = 0;
        foreach (var slot in slots)
        {
            var isDemoted = _slots[slot].IsLeaving && IsDemoted(_slots[slot], encoder.Scene);
            if (TryWriteUpdate(ref writer, encoder, slot, DatagramBits - (demoted + (isDemoted ? 1 : 0)) * FarEntry.BitsMax) && isDemoted)
                slots[demoted++] = slot;
        }

        foreach (var slot in slots[..demoted])
            _far!.TakeOver(ref writer, encoder, _slots[slot].Row);
        _far?.Continue(ref writer, encoder, _slotOf, Math.Min((int)_bits, DatagramBits - FarEntry.BitsMax));
    }

    private bool IsDemoted(in ViewSlot leaving, Scene scene) => _far is not null && _slotOf[leaving.Row] == 0 &&
        scene.Entities[leaving.Row] is { Group: EntityGroup.Players, IsPresent: true } entity && entity.Serial == leaving.Serial;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryWriteUpdate(ref SnapshotWriter writer, SceneEncoder encoder, byte slot, int bitsMax)
    {
        var scene = encoder.Scene;
        ref var seen = ref _slots[slot];
        var (known, bits) = (Known(seen, scene.Tick), 0);
        var age = known == 0 ? 0 : BitOperations.TrailingZeroCount(known);
        var goesOn = age is > 0 and < 32 && (known >> (2 * age) & 1) != 0;
        var code = seen.IsLeaving ? default : encoder.Encoded(seen.Row, age, goesOn, _showsTeleports, out bits);
        seen.Bits = seen.IsLeaving ? seen.Bits : (ushort)(PrefixBits + bits);

        // Sizes were estimates, so in a full datagram the last may have to wait.
        if (writer.Bits + SnapshotLimits.PrefixBitsMax + bits > bitsMax)
            return false;

        if (seen.IsLeaving)
            writer.Vanish(slot);
        else
            writer.Copy(slot, age == 0 ? EntityChange.Appears : goesOn ? EntityChange.GoesOn : EntityChange.Changes, age, code, bits);
        (seen.Sent, seen.SentTick) = (Older(seen.Sent, scene.Tick - seen.SentTick) | 1, scene.Tick);
        if (age > 0)
            _schedule.Set(slot, seen.Wait(scene.Entities[seen.Row], scene.Tick, passedTicks: 0));
        return true;
    }
}
