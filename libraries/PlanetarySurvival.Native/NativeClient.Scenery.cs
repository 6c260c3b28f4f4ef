using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Engine;
using PlanetarySurvival.World.Content;
using Hand = PlanetarySurvival.Contracts.Players.Hand;

namespace PlanetarySurvival.Native;

// Pieces and plants.
internal sealed partial class NativeClient
{
    private bool ShowsScenery => _options.HasFlag(Option.Scenery) && Content.HasScenery;

    /// <summary>
    /// A host that was built before the option existed would let its player run into walls that it does not draw, so the servers of a game
    /// with scenery must tell it to update. Its array of bodies may also have room for only the 255 slots of a snapshot.
    /// </summary>
    private ProtocolExtensions Extensions => ExtensionList.Known
        & ~(ShowsScenery ? 0 : ProtocolExtensions.Scenery) & ~(_options.HasFlag(Option.Scenery) ? 0 : ProtocolExtensions.Structures);

    public Status GetBoxes(SceneryKind kind, int number, Output<SceneryBox> output)
    {
        var boxes = kind switch
        {
            SceneryKind.Piece => (FindPiece(number) ?? _batches.FindStandIn(number))?.Boxes,
            SceneryKind.Plant => FindPlant(number)?.Boxes,
            _ => throw new ArgumentException($"There is no scenery of the kind {kind}."),
        };
        var status = output.Reserve(boxes?.Count ?? 0, out var room);
        for (var i = 0; i < room.Length; i++)
        {
            var box = boxes![i];
            var tilt = box.Rotation;
            room[i] = new SceneryBox
            {
                Centre = _axes.Out(new Client.Placement(box.Middle, new Quaternion(tilt.X, tilt.Y, tilt.Z, tilt.W))),
                HalfExtents = _axes.Size(box.Half),
                Colour = box.Colour,
                IsSolid = box.IsSolid ? 1 : 0,
            };
        }

        return boxes is null ? Status.None : status;
    }

    public Status GetBatch(uint number, out Batch batch, Output<BatchInstance> output) =>
        _batches.Copy(number, _client?.Origin ?? default, out batch, output);

    public Status PointAt(Vec3 from, Vec3 direction, out SceneryTarget target)
    {
        var (start, way) = RayOf(from, direction);
        target = default;
        if (_client is not { Region.IsNone: false } client || client.PointAt(start, way) is not { } hit)
            return Status.None;

        if (hit.Piece is { } piece)
        {
            var number = _batches.NumberOf(client.Scenery!.KindOf(piece));
            target = new() { Id = piece.Id, Owner = piece.Builder.Value, Kind = SceneryKind.Piece, Number = number, Damage = piece.Damage };
        }
        else if (hit.Plant is { } plant)
        {
            target = new() { Id = plant.Id, Kind = SceneryKind.Plant, Number = plant.Kind.Number };
        }
        else
        {
            return Status.None;
        }

        target.Position = _axes.Position(hit.Place);
        return Status.Ok;
    }

    public Status GetSite(int number, Vec3 from, Vec3 direction, out Site site)
    {
        var kind = PieceOf(number);
        var (start, way) = RayOf(from, direction);
        site = default;
        if (_client is not { Region.IsNone: false } client || client.SiteFor(kind, start, way) is not { } found)
            return Status.None;

        site.Foot = _axes.Out(found.Placement);
        site.Refusal = (Refusal)found.Refusal;
        site.Action = new()
        {
            Kind = ActKind.PlacePiece,
            Target = found.Target,
            Place = _axes.Position(found.GridOrigin.RelativeTo(client.Origin)),
            Number = number,
        };
        return Status.Ok;
    }

    private uint ActOnScenery(in Engine.BuiltInAction action, Vector3 place, Hand hand)
    {
        if (!ShowsScenery)
            throw new WrongStateException($"The action {action.Kind} needs PS_OPTION_SCENERY, and a manifest with pieces or plants.");
        if (action.Kind != ActKind.PlacePiece)
            return Connected.ActOnScenery((PlayerActionKind)action.Kind, action.Target, hand);

        var origin = WorldPosition.From(Connected.Origin, place);
        return Connected.Place(new PieceSite { Kind = PieceOf(action.Number), Target = action.Target, GridOrigin = origin }, hand);
    }

    private (Vector3 From, Vector3 Direction) RayOf(Vec3 from, Vec3 direction) =>
        _axes.Direction(direction, "direction") is var way && way == default
            ? throw new ArgumentException("A ray needs a direction.")
            : (_axes.Position(from, "from"), way);

    private PieceKind PieceOf(int number) => FindPiece(number) ?? throw new ArgumentException($"There is no piece {number}.");

    private PieceKind? FindPiece(long number) => number is > 0 and <= byte.MaxValue ? Content.FindPiece((byte)number) : null;

    private PlantKind? FindPlant(long number)
    {
        for (var i = 0; i < Content.Plants.Count; i++)
        {
            if (Content.Plants[i].Number == number)
                return Content.Plants[i];
        }

        return null;
    }
}
