using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Carries out a <see cref="PieceOrder"/>. It goes from chunk to chunk, and so from region to region. Each batch of pieces changes in the
/// log frame in which the order is replaced by one that goes on after them, so no crash skips or repeats a piece.
/// </summary>
internal sealed class PieceEffects(TickContext context, SolidStructures solids, SceneryEdits edits, OccupiedSpace space, Regrowth regrowth)
{
    /// <summary>The game is asked about each piece, so a town that decays makes no long tick.</summary>
    private const int BatchMax = 32;

    private const int BatchesPerTickMax = 2;

    /// <summary>The types of items that a batch may leave, each of which may have to wait for room on the ground.</summary>
    private const int RemainsMax = 128;

    private (uint Tick, int Count) _batches;
    private PlacedBlueprint? _layout;

    private Scenery Scenery => solids.Scenery!;

    public DeliveryResult Apply(OwnedRegion region, in Message message, Transaction transaction)
    {
        if (!region.Id.Contains(message.To.Place))
            return DeliveryResult.NotHere;

        _batches = (context.Tick, _batches.Tick == context.Tick ? _batches.Count + 1 : 1);
        if (_batches.Count > BatchesPerTickMax)
            return DeliveryResult.Busy;

        var payload = message.Payload;
        var order = PieceOrder.Read(payload.Bytes);
        var isBlueprint = message.Purpose == MessagePurpose.PlaceBlueprint;

        // A blueprint of a newer build waits for that.
        if (solids.Scenery is null || (isBlueprint && !context.Game!.Blueprints.ContainsKey(order.Value)))
            return DeliveryResult.Failed;

        if (!transaction.HasRoomToAnswer(region) || region.Bodiless.Owed.Count + RemainsMax > OwedItems.CountMax)
            return DeliveryResult.Delayed;

        var layout = isBlueprint ? LayoutOf(order) : null;
        var chunks = layout?.Pieces.Select(chunk => chunk.Key) ?? Scenery.ChunksAround(DoubleVector.From(order.Place), order.Metres);
        foreach (var chunk in chunks.Where(chunk => Rank(chunk).CompareTo(Rank(order.Chunk)) >= 0).OrderBy(Rank))
        {
            var rest = order with { Chunk = chunk, After = chunk == order.Chunk ? order.After : 0 };
            if (!region.Id.Contains(chunk.Origin))
                return GoOn(region, message, rest, transaction);

            if (!region.Paging.TryUse(chunk.Origin))
                return rest == order ? DeliveryResult.Delayed : GoOn(region, message, rest, transaction);

            var pieces = layout?.Pieces[chunk] ?? Meant(chunk, order);
            if (pieces.Where(piece => piece.Id > rest.After).Take(BatchMax).ToList() is not [_, ..] batch)
                continue;

            var done = Change(region, message, rest, batch, transaction);
            return done == 0 ? DeliveryResult.Delayed : GoOn(region, message, rest with { After = batch[done - 1].Id }, transaction);
        }

        return transaction.Answer(region, message, ActionRefusal.None);
    }

    // The chunks of a region's smallest part come together, so that an order crosses few borders.
    private static (ulong Cell, ulong Chunk) Rank(ChunkId chunk) =>
        chunk.IsNone ? default : (chunk.Region(RegionId.LevelMax).Packed, chunk.Packed);

    private static DeliveryResult GoOn(OwnedRegion region, in Message message, in PieceOrder rest, Transaction transaction)
    {
        transaction.Outbox.Enqueue((region, message.In(MessagePhase.Travelling) with
        {
            Id = region.NextBody(),
            To = message.To with { Place = TerrainFeeds.Middle(rest.Chunk) },
            Payload = new Payload(rest.Write(stackalloc byte[PieceOrder.Bytes])),
        }));
        return DeliveryResult.Done;
    }

    private IEnumerable<Piece> Meant(ChunkId chunk, PieceOrder order) => (Scenery.Field.SceneryOf(chunk)?.Pieces ?? []).Where(order.Takes);

    private PlacedBlueprint LayoutOf(in PieceOrder order)
    {
        var key = order with { Chunk = default, After = 0 };
        if (_layout?.Order == key)
            return _layout;

        Piece[] pieces = [.. context.Game!.Blueprints[key.Value].At(key.Place, key.Yaw).OrderBy(piece => piece.Id).DistinctBy(piece => piece.Id)];
        return _layout = new PlacedBlueprint(
            key, pieces.Select(piece => piece with { Builder = key.By }).ToLookup(piece => piece.Chunk),
            [.. pieces.Select(piece => piece.Grid).Distinct()]);
    }

    /// <summary>Returns how many pieces of the batch are done with. It stops at one for which the game has to wait.</summary>
    private int Change(OwnedRegion region, in Message message, in PieceOrder order, List<Piece> batch, Transaction transaction)
    {
        var kind = message.Purpose switch
        {
            MessagePurpose.DamagePieces => PlayerActionKind.Strike,
            MessagePurpose.MendPieces => PlayerActionKind.Mend,
            MessagePurpose.RemovePieces => PlayerActionKind.Dismantle,
            _ => PlayerActionKind.Build,
        };
        var (changed, done) = (new List<Piece>(), 0);
        foreach (var piece in batch)
        {
            if (Changed(piece, kind, order) is { } after)
            {
                var action = BuiltInAction.On(piece, Scenery.KindOf(piece).Name, kind, order.By) with { IsByRule = true };
                var refusal = order.IsByOperator ? ActionRefusal.None
                    : transaction.Ask(region, message with { To = message.To with { Place = piece.Centre } }, action);
                if (refusal == ActionRefusal.TooSoon)
                    break;

                if (refusal == ActionRefusal.None)
                    changed.Add(after);
            }

            done++;
        }

        if (kind == PlayerActionKind.Build && changed.Count > 0 && !edits.HasRoomFor(order.Chunk, changed))
        {
            transaction.Report(nameof(GameContext.Place), message.From.Id, $"{changed.Count} pieces are left out at {changed[0].Centre}: Full.");
            return done;
        }

        edits.Put(region, order.Chunk, changed);
        var cameOrWent = changed.Where(after => kind == PlayerActionKind.Build || after.Kind == 0).Select(after => after.Id).ToHashSet();
        Settle(region, message, order, batch.FindAll(piece => cameOrWent.Contains(piece.Id)), transaction);
        return done;
    }

    /// <summary>What an order makes of a piece; null for nothing.</summary>
    private Piece? Changed(Piece piece, PlayerActionKind action, in PieceOrder order)
    {
        if (action == PlayerActionKind.Build)
        {
            var isTaken = Scenery.FindPiece(piece.Id, piece.Middle, 0) is not null ||
                Scenery.BoxesOf(piece).Exists(box => space.IsTaken(box, Occupants.Structures | Occupants.Pieces, _layout!.Grids));
            return isTaken ? null : piece;
        }

        // The cost and strength of a newer build's piece are not known.
        if (context.Content.FindPiece(piece.Kind) is not { Strength: var strength })
            return order.IsByOperator ? piece.Removed : null;

        var damage = Math.Clamp(piece.Damage + (action == PlayerActionKind.Mend ? -order.Value : order.Value), 0, strength);
        if (action == PlayerActionKind.Dismantle || (action == PlayerActionKind.Strike && strength > 0 && damage == strength))
        {
            if (order.IsByOperator || !edits.CarriesStructure(piece))
                return piece.Removed;

            damage = action == PlayerActionKind.Strike ? strength - 1 : piece.Damage;
        }

        return damage == piece.Damage ? null : piece with { Damage = (ushort)damage };
    }

    // The cost of the pieces that came or went, and their history.
    private void Settle(OwnedRegion region, in Message message, in PieceOrder order, List<Piece> pieces, Transaction transaction)
    {
        if (pieces.Count == 0)
            return;

        var happened = message.Purpose == MessagePurpose.PlaceBlueprint ? StructureEventKind.Built
            : message.Purpose == MessagePurpose.DamagePieces ? StructureEventKind.Destroyed
            : StructureEventKind.Dismantled;
        var cost = new Stock();
        for (var i = 0; i < pieces.Count; i++)
        {
            if (happened == StructureEventKind.Built)
                regrowth.Recheck(pieces[i].Centre);
            cost.Add(Scenery.KindOf(pieces[i]).Cost);
            if (!pieces[i].Builder.IsNone || !order.By.IsNone)
                edits.Record(happened, order.By, message.Id.Value, (uint)i, pieces[i]);
        }

        if (happened != StructureEventKind.Destroyed)
        {
            transaction.Committed?.Invoke(region, happened == StructureEventKind.Built ? new() { Given = cost } : new() { Taken = cost });
            return;
        }

        foreach (var (item, units) in cost)
            transaction.Loot.PutDown(region, new Pile(item, units, context.LitterExpiry), pieces[0].Centre, dropsMax: 4);
    }

    /// <summary>A blueprint at the place of an order. It is kept from one batch to the next.</summary>
    private sealed record PlacedBlueprint(PieceOrder Order, ILookup<ChunkId, Piece> Pieces, PieceGrid[] Grids);
}
