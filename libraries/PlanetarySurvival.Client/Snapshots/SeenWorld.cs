using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Client.Snapshots;

/// <summary>
/// What one connection's snapshots show of the world. They tell differences to states that the server knows to have come, so these are kept; one
/// that differs from what did not come is refused, and the server goes on from what it hears to be here.
/// </summary>
internal sealed class SeenWorld
{
    private readonly Snapshot[] _own = new Snapshot[SnapshotLimits.TicksKept];
    private readonly SeenEntity?[] _slots = new SeenEntity?[SnapshotLimits.SlotsMax];
    private readonly SlotChange[] _changes = new SlotChange[SnapshotLimits.SlotsMax];
    private readonly List<AvatarState> _avatars = [];
    private readonly List<BodyState> _bodies = [];
    private readonly List<AvatarState> _avatarsMoved = [];
    private readonly List<BodyState> _bodiesMoved = [];
    private readonly List<PlayerId> _avatarsGone = [];
    private readonly List<BodyId> _bodiesGone = [];

    /// <summary>Everybody in sight, each as last heard of. Valid until the next call.</summary>
    public ReadOnlySpan<AvatarState> Avatars
    {
        get
        {
            _avatars.Clear();
            foreach (var entity in _slots)
            {
                if (entity is { IsInSight: true, Traits.Kind: EntityKind.Avatar })
                    _avatars.Add(AvatarState.Of(entity.Traits, entity.Tick, entity.Frame));
            }

            return CollectionsMarshal.AsSpan(_avatars);
        }
    }

    /// <summary>All balls and boxes in sight, each as last heard of. Valid until the next call.</summary>
    public ReadOnlySpan<BodyState> Bodies
    {
        get
        {
            _bodies.Clear();
            foreach (var entity in _slots)
            {
                if (entity is { IsInSight: true, Traits.Kind: not EntityKind.Avatar })
                    _bodies.Add(BodyState.Of(entity.Traits, entity.Tick, entity.Frame));
            }

            return CollectionsMarshal.AsSpan(_bodies);
        }
    }

    /// <summary>
    /// The avatars that the last snapshot told of, as they were in its tick. It may have been overtaken: then these are older than those in
    /// <see cref="Avatars"/>, and still of use for motion between two states.
    /// </summary>
    public ReadOnlySpan<AvatarState> AvatarsMoved => CollectionsMarshal.AsSpan(_avatarsMoved);

    /// <summary>The same for bodies.</summary>
    public ReadOnlySpan<BodyState> BodiesMoved => CollectionsMarshal.AsSpan(_bodiesMoved);

    /// <summary>The avatars that the last snapshot took out of sight.</summary>
    public ReadOnlySpan<PlayerId> AvatarsGone => CollectionsMarshal.AsSpan(_avatarsGone);

    /// <summary>The same for bodies.</summary>
    public ReadOnlySpan<BodyId> BodiesGone => CollectionsMarshal.AsSpan(_bodiesGone);

    public SeenFarTier Far { get; } = new();

    /// <summary>Reads a snapshot. False, with nothing changed, if it is malformed or differs from what did not come.</summary>
    public bool TryRead(ReadOnlySpan<byte> message, out Snapshot own) => TryRead(message, out own, out _);

    /// <summary>The same, with the frames of streams at its end.</summary>
    public bool TryRead(ReadOnlySpan<byte> message, out Snapshot own, out ReadOnlySpan<byte> frames)
    {
        frames = default;
        var reader = new SnapshotReader(message);
        if (!TryOwn(ref reader, out own))
            return false;

        var count = 0;
        while (reader.TryNext(out var slot, out var change, out var age))
        {
            var traits = _slots[slot]?.Traits ?? default;
            var frame = default(EntityFrame);
            if (change == EntityChange.Appears)
                frame = reader.Whole(out traits);
            else if (change != EntityChange.Vanishes && !TryChange(ref reader, _slots[slot], change, age, out frame))
                return false;
            _changes[count++] = new SlotChange(slot, change, traits, frame);
        }

        Far.Read(ref reader);
        frames = reader.Frames();
        if (!reader.Complete)
            return false;

        _own[own.Tick % SnapshotLimits.TicksKept] = own;
        Take(own.Tick, _changes.AsSpan(0, count));
        Far.Take(own);
        return true;
    }

    /// <summary>Reads only the player's own state, for load generators. <c>TryRead</c> cannot follow it on the same connection.</summary>
    public bool TryReadOwn(ReadOnlySpan<byte> message, out Snapshot own)
    {
        var reader = new SnapshotReader(message);
        if (!TryOwn(ref reader, out own) || reader.Failed)
            return false;

        _own[own.Tick % SnapshotLimits.TicksKept] = own;
        return true;
    }

    private bool TryOwn(ref SnapshotReader reader, out Snapshot own)
    {
        own = default;
        if (reader.Failed)
            return false;

        var known = reader.KnownTick == 0 ? default : _own[reader.KnownTick % SnapshotLimits.TicksKept];
        if (known.Tick != reader.KnownTick)
            return false;

        own = reader.Own(known);
        return true;
    }

    private static bool TryChange(ref SnapshotReader reader, SeenEntity? entity, EntityChange change, uint age, out EntityFrame frame)
    {
        frame = default;
        if (entity is null || !entity.TryGet(reader.Tick - age, out var then))
            return false;

        var earlier = then;
        if (change == EntityChange.GoesOn && !entity.TryGet(reader.Tick - 2 * age, out earlier))
            return false;

        frame = reader.Change(entity.Traits.Kind, then, earlier);
        return true;
    }

    private void Take(uint tick, ReadOnlySpan<SlotChange> changes)
    {
        _avatarsMoved.Clear();
        _bodiesMoved.Clear();
        _avatarsGone.Clear();
        _bodiesGone.Clear();
        foreach (ref readonly var change in changes)
        {
            var entity = _slots[change.Slot] ??= new SeenEntity();
            var wasInSight = entity.IsInSight;
            var isAfterTeleport = entity.IsAfterTeleport(tick, change);
            if (entity.Take(tick, change))
                Tell(change, tick, wasInSight && !entity.IsInSight, isAfterTeleport);
        }
    }

    private void Tell(in SlotChange change, uint tick, bool isGone, bool isAfterTeleport)
    {
        var isAvatar = change.Traits.Kind == EntityKind.Avatar;
        if (change.Change != EntityChange.Vanishes)
        {
            if (isAvatar)
                _avatarsMoved.Add(AvatarState.Of(change.Traits, tick, change.Frame) with { IsAfterTeleport = isAfterTeleport });
            else
                _bodiesMoved.Add(BodyState.Of(change.Traits, tick, change.Frame));
        }
        else if (isGone)
        {
            if (isAvatar)
                _avatarsGone.Add(new PlayerId(change.Traits.Id));
            else
                _bodiesGone.Add(new BodyId(change.Traits.Id));
        }
    }
}
