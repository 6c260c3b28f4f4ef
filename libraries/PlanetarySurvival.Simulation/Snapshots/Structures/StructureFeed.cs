using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// Sends one client the structures around it, which then take no slots. It finds the cells in range, compares those that have changed with
/// what the client has, and sends the differences, nearest first and within a share of the link. The structures are those that are solid
/// on this server.
/// </summary>
internal sealed class StructureFeed(TickContext context, KnownStructures structures)
{
    /// <summary>A message is closed at this size, which is about one fragment. At 30 messages a second that is 130 kbit/s.</summary>
    private const int BytesPerMessage = 540;

    private const uint TicksPerMessage = 3;

    /// <summary>About what the transport adds to a message.</summary>
    private const int FragmentBytes = 8;

    /// <summary>The player moves this far between two looks at which cells are in range.</summary>
    private const int LookMetres = 8;

    private const int RangeSteps = (int)Scene.ViewSteps + LookMetres * GridPlace.StepsPerMetre;
    private const long ForgetSteps = Scene.ForgetSteps + LookMetres * GridPlace.StepsPerMetre;

    /// <summary>Further cells wait for the next snapshot, so that a failover with many clients does not make one tick long.</summary>
    private const int ComparisonsPerStep = 1024;

    /// <summary>After a failover or migration, a neighbour's structures are unknown for a moment. Clients keep them this long.</summary>
    private const uint WaitTicksMax = 5 * ProtocolLimits.TickRate;

    private const uint RetryTicks = 9;

    // It counts the client's components too. Together they stay below the 40 % that the transport gives its streams.
    private readonly StreamCredit _credit = new(share: 0.3f, burstSeconds: 0.1f);

    private readonly Dictionary<StructureCell, HeldCell> _cells = [];
    private readonly List<HeldCell> _nearestFirst = [];
    private readonly List<StructureCell> _found = [];
    private readonly Queue<(StructureChange Change, StructureCell Cell)> _dueCells = [];
    private readonly Queue<(HeldCell Cell, BodyId Id)> _dueStates = [];
    private PriorityQueue<(HeldCell Cell, BodyId Id), double> _due = new();
    private PriorityQueue<(HeldCell Cell, BodyId Id), double> _spare = new();
    private ushort _number;
    private uint _sinceTick;
    private uint _sentTick;
    private uint _compareTick;
    private ulong _comparedVersion;
    private (WorldPosition Place, ulong NewCellVersion)? _looked;

    /// <summary>The game whose components the client is sent; null if it gets none.</summary>
    private GameDefinition? _game;

    /// <summary>Begins anew from the client's <see cref="StructuresHeld"/>.</summary>
    public void Restart(ushort number, ReadOnlySpan<(StructureCell Cell, StructureDigest Digest)> claims)
    {
        _number = number;
        _sinceTick = context.Tick;
        _looked = null;
        _cells.Clear();
        _dueCells.Clear();
        _dueStates.Clear();
        _due.Clear();
        foreach (var (cell, digest) in claims)
            _cells[cell] = new HeldCell(cell) { Phase = CellPhase.Claimed, Claim = digest };
    }

    /// <summary>Leaves this much of the feed's share to other messages.</summary>
    public void Yield(int bytes) => _credit.Spend(bytes);

    /// <summary>Call it with each of the player's snapshots.</summary>
    public void Step(Player player)
    {
        var client = player.Client!;
        if (!_credit.HasRoom(context.Tick, client.Path) || context.Tick - _sentTick < TicksPerMessage ||
            context.Tick - Math.Max(client.Seen.Tick, _sinceTick) > ComponentFeed.SilenceTicksMax)
            return;

        FollowGame(client.KnowsGame ? context.Game : null);
        var place = player.Place;
        if (_looked is not { } looked || looked.NewCellVersion != structures.Grid.NewCellVersion ||
            looked.Place.DistanceMetres(place) > LookMetres)
            Look(place);
        if (_comparedVersion != structures.Grid.Version || context.Tick >= _compareTick)
            Compare(player.Region.Id, place);
        if (_dueCells.Count + _dueStates.Count + _due.Count > 0)
            Send(client);
    }

    private void FollowGame(GameDefinition? game)
    {
        if (_game == game)
            return;

        _game = game;
        _compareTick = 0;
        foreach (var cell in _cells.Values)
            cell.Version = 0;
    }

    private void Look(WorldPosition place)
    {
        var steps = GridPlace.Of(place);
        _found.Clear();
        structures.Grid.FindCells(steps, RangeSteps, _found);
        foreach (var id in _found)
            CollectionsMarshal.GetValueRefOrAddDefault(_cells, id, out _) ??= new HeldCell(id);

        _nearestFirst.Clear();
        foreach (var cell in _cells.Values)
        {
            cell.SquareSteps = cell.Id.SquareStepsTo(steps);
            if (cell.SquareSteps <= ForgetSteps * ForgetSteps)
                _nearestFirst.Add(cell);
            else
                Leave(cell);
        }

        _nearestFirst.Sort(static (one, other) => one.SquareSteps.CompareTo(other.SquareSteps));
        Reorder(place);
        _looked = (place, structures.Grid.NewCellVersion);
        _compareTick = 0;
    }

    private void Leave(HeldCell cell)
    {
        cell.Phase = CellPhase.Left;
        _cells.Remove(cell.Id);
        _dueCells.Enqueue((StructureChange.CellLeft, cell.Id));
    }

    private void Reorder(WorldPosition place)
    {
        foreach (var (due, _) in _due.UnorderedItems)
        {
            if (due.Cell.Phase != CellPhase.Left)
                _spare.Enqueue(due, due.Cell.Structures[due.Id].Place.DistanceMetres(place));
        }

        (_due, _spare) = (_spare, _due);
        _spare.Clear();
    }

    private void Compare(RegionId own, WorldPosition place)
    {
        var isRetry = context.Tick >= _compareTick;
        var left = ComparisonsPerStep;
        _compareTick = isRetry ? uint.MaxValue : _compareTick;
        _comparedVersion = structures.Grid.Version;
        foreach (var cell in _nearestFirst)
        {
            var now = structures.Grid[cell.Id];
            var hasChanged = now is null ? cell.Structures.Count > cell.QueuedCount : now.Version > cell.Version;
            if (!hasChanged && !(isRetry && (cell.WaitingSince is not null || cell.Phase == CellPhase.Claimed)))
                continue;

            if (left <= 0)
            {
                _compareTick = 0;
                return;
            }

            var isPatient = context.Tick - (cell.WaitingSince ?? context.Tick) < WaitTicksMax;
            var isDone = (cell.Phase != CellPhase.Claimed || TrySettleClaim(cell, now, own, isPatient, ref left)) &&
                QueueDifferences(cell, now, own, place, isPatient, ref left);
            cell.WaitingSince = isDone ? null : cell.WaitingSince ?? context.Tick;
            _compareTick = isDone ? _compareTick : Math.Min(_compareTick, context.Tick + RetryTicks);
            CompleteIfSent(cell);
        }
    }

    /// <summary>False if the digests differ while the server may not know all of the cell yet.</summary>
    private bool TrySettleClaim(HeldCell cell, StructureGrid.Cell? now, RegionId own, bool isPatient, ref int left)
    {
        var present = CollectionsMarshal.AsSpan(now?.Structures);
        var digest = default(StructureDigest);
        foreach (var known in present)
            digest += DigestOf(structures.ListingOf(known));

        if (digest.Placements != cell.Claim.Placements)
        {
            if (isPatient && !IsKnown(cell.Id, own))
                return false;

            cell.Phase = CellPhase.InDoubt;
            return true;
        }

        cell.Phase = CellPhase.Known;
        cell.Structures.EnsureCapacity(present.Length);
        left -= present.Length;
        foreach (var known in present)
        {
            var one = DigestOf(structures.ListingOf(known));
            var sent = digest.States == cell.Claim.States ? one : one with { States = 0 };
            cell.Structures.Add(known.Id, new HeldStructure { Place = known.Place, Sent = sent });
        }

        return true;
    }

    /// <summary>False if a structure is missing that may only be unknown.</summary>
    private bool QueueDifferences(HeldCell cell, StructureGrid.Cell? now, RegionId own, WorldPosition place, bool isPatient, ref int left)
    {
        var present = CollectionsMarshal.AsSpan(now?.Structures);
        foreach (var known in present)
        {
            if (known.Version <= cell.Version)
                continue;

            left--;
            var listing = structures.ListingOf(known);
            ref var held = ref CollectionsMarshal.GetValueRefOrAddDefault(cell.Structures, known.Id, out _);
            held.Place = known.Place;
            if (!held.HasPlacement(listing))
            {
                Queue(cell, known.Id, ref held, place);
            }
            else if (held.Sent != DigestOf(listing) && !held.IsStateQueued)
            {
                held.IsStateQueued = true;
                _dueStates.Enqueue((cell, known.Id));
            }
        }

        // The cell now holds all that is present, so it has others only if it has more.
        cell.Version = structures.Grid.Version;
        return cell.Structures.Count == present.Length || QueueRemovals(cell, own, place, isPatient);
    }

    private bool QueueRemovals(HeldCell cell, RegionId own, WorldPosition place, bool isPatient)
    {
        var isDone = true;
        foreach (var id in cell.Structures.Keys)
        {
            ref var held = ref CollectionsMarshal.GetValueRefOrNullRef(cell.Structures, id);
            if (held.IsQueued || Find(cell, id) is not null)
                continue;

            if (isPatient && !IsKnown(held.Place, own))
                isDone = false;
            else
                Queue(cell, id, ref held, place);
        }

        return isDone;
    }

    private void Queue(HeldCell cell, BodyId id, ref HeldStructure held, WorldPosition place)
    {
        if (held.IsQueued)
            return;

        held.IsQueued = true;
        cell.QueuedCount++;
        _due.Enqueue((cell, id), held.Place.DistanceMetres(place));
    }

    private void CompleteIfSent(HeldCell cell)
    {
        if (cell is not { Phase: CellPhase.InDoubt, QueuedCount: 0 })
            return;

        cell.Phase = CellPhase.Known;
        _dueCells.Enqueue((StructureChange.CellComplete, cell.Id));
    }

    // Entries about cells go first, because a later placement may be in the same cell. States and placements take turns, so that neither
    // busy components nor a long backlog hold the other up.
    private void Send(Client client)
    {
        const int sizeMax = BytesPerMessage + 2 * (StructureListing.StateSizeMax + StructureEntry.PlacedSize);
        var writer = new WireWriter(context.Output.Reserve(sizeMax));
        StructureUpdates.WriteHeader(ref writer, _number);
        while (writer.Length < BytesPerMessage && _dueCells.Count + _dueStates.Count + _due.Count > 0 &&
            _credit.HasRoom(context.Tick, client.Path))
        {
            var before = writer.Length;
            if (_dueCells.TryDequeue(out var due))
            {
                new StructureEntry { Change = due.Change, Cell = due.Cell }.Write(ref writer);
            }
            else
            {
                WriteNextState(ref writer);
                WriteNearest(ref writer);
            }

            _credit.Spend(writer.Length - before);
        }

        if (writer.Length == StructureUpdates.HeaderSize)
            return;

        _credit.Spend(StructureUpdates.HeaderSize + FragmentBytes);
        _sentTick = context.Tick;
        context.Output.CommitClient(client.Connection, writer.Length, Delivery.Reliable);
    }

    private void WriteNextState(ref WireWriter writer)
    {
        if (!_dueStates.TryDequeue(out var due) || due.Cell.Phase == CellPhase.Left || !due.Cell.Structures.ContainsKey(due.Id))
            return;

        ref var held = ref CollectionsMarshal.GetValueRefOrNullRef(due.Cell.Structures, due.Id);
        held.IsStateQueued = false;
        if (Find(due.Cell, due.Id) is { } known)
            Write(ref writer, ref held, structures.ListingOf(known));
    }

    private void WriteNearest(ref WireWriter writer)
    {
        if (!_due.TryDequeue(out var due, out _))
            return;

        var (cell, id) = due;
        ref var held = ref CollectionsMarshal.GetValueRefOrNullRef(cell.Structures, id);
        held.IsQueued = false;
        if (Find(cell, id) is { } known)
        {
            Write(ref writer, ref held, structures.ListingOf(known));
        }
        else
        {
            if ((held.Sent is not null || cell.Phase == CellPhase.InDoubt) && !structures.All.ContainsKey(id))
                StructureEntry.Gone(id.Value).Write(ref writer);
            cell.Structures.Remove(id);
        }

        cell.QueuedCount--;
        CompleteIfSent(cell);
    }

    // The state comes first, so that an open door is never solid.
    private void Write(ref WireWriter writer, ref HeldStructure held, StructureListing listing)
    {
        var digest = DigestOf(listing);
        if (_game is not null && held.Sent != digest)
            writer.Bytes(listing.State);
        if (!held.HasPlacement(listing))
            writer.Bytes(listing.Placed);
        held.Sent = digest;
    }

    private KnownStructure? Find(HeldCell cell, BodyId id) =>
        structures.All.TryGetValue(id, out var known) && known.Cell == cell.Id ? known : null;

    private StructureDigest DigestOf(StructureListing listing) => _game is null ? listing.Digest with { States = 0 } : listing.Digest;

    private bool IsKnown(StructureCell cell, RegionId own)
    {
        const int edge = StructureCell.EdgeSteps - 1;
        var (x, y, z) = cell.Origin;
        for (var corner = 0; corner < 8; corner++)
        {
            if (!IsKnown(new GridPlace(x + (corner & 1) * edge, y + (corner >> 1 & 1) * edge, z + (corner >> 2) * edge).ToWorld(), own))
                return false;
        }

        return true;
    }

    private bool IsKnown(WorldPosition place, RegionId own) => structures.IsKnown(place, own) || context.Map.RegionAt(place) is null;
}
