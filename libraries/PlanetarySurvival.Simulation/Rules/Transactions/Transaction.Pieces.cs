using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

// What a handler reads of pieces, and what it orders for them.
internal sealed partial class Transaction
{
    public override ReadOnlySpan<Piece> PiecesNear(WorldPosition place, double metres, PlayerId? builder = null)
    {
        CountRange(place.DistanceMetres(_self.Place) + Math.Max(metres, 0));
        Count(CallsPerSearch - 1);
        if (solids.Scenery is not { } scenery)
            return [];

        // A timer may have woken this region alone, with its chunks paged out.
        var centre = DoubleVector.From(place);
        AwaitSurroundings(place, metres);
        foreach (var chunk in Scenery.ChunksAround(centre, metres).Where(chunk => !terrainCopies.IsKnown(chunk)))
        {
            _region.Paging.Awaited.Add(chunk);
            _log.KeepsWaiting(_last!.Name, _self.Id, "the pieces around it are loaded");
            Refuse(ActionRefusal.TooSoon);
        }

        return scenery.PiecesNear(centre, metres + 0.001).Where(piece => builder is null || piece.Builder == builder)
            .OrderBy(piece => (piece.Middle - centre).LengthSquared).Take(NearMax).ToArray();
    }

    public override void DamagePieces(WorldPosition place, double metres, uint points, PlayerId by, PlayerId? builder = null) =>
        Order(MessagePurpose.DamagePieces, new PieceOrder(place, (float)metres, points, by) { Builder = builder });

    public override void MendPieces(WorldPosition place, double metres, uint points, PlayerId by, PlayerId? builder = null) =>
        Order(MessagePurpose.MendPieces, new PieceOrder(place, (float)metres, points, by) { Builder = builder });

    public override void RemovePieces(WorldPosition place, double metres, PlayerId by, PlayerId? builder = null) =>
        Order(MessagePurpose.RemovePieces, new PieceOrder(place, (float)metres, 0, by) { Builder = builder });

    public override void Place(string blueprint, WorldPosition place, double degrees, PlayerId owner)
    {
        var key = GameBuilder.KeyOfBlueprint(blueprint);
        if (!Game.Blueprints.ContainsKey(key))
            throw new ArgumentException($"The game has not declared Blueprint(\"{blueprint}\").", nameof(blueprint));

        if (!double.IsFinite(degrees))
            throw new ArgumentOutOfRangeException(nameof(degrees), $"The heading must be finite, but is {degrees}.");

        if (!IsFirstVisit || IsUnsettled(place))
            Order(MessagePurpose.PlaceBlueprint, new PieceOrder(place, 0, key, owner) { Yaw = Blueprint.YawOf(degrees) });
    }

    private void Order(MessagePurpose purpose, in PieceOrder order)
    {
        CountRange(order.Place.DistanceMetres(_self.Place));
        if (order.Metres is not (>= 0 and <= PieceOrderMetresMax))
            throw Exceeded($"changes the pieces within {order.Metres:0.##} m: the limits are 0 and {PieceOrderMetresMax} m");

        var message = Order(purpose, new EntityAddress { Place = order.Place }, order.Write(stackalloc byte[PieceOrder.Bytes]), default);
        if (Content.Pieces.Count > 0)
            Send(message, "an order for pieces");
    }
}
