using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.World.Content;

// Pieces and plants.
internal sealed partial class ContentReader
{
    private const int BoxesMax = 32;
    private const int SolidBoxesMax = 8;
    private const uint DefaultColour = 0xA0A0A0;

    private readonly Dictionary<string, PieceKind> _pieces = (basis?.Pieces ?? []).ToDictionary(kind => kind.Name);
    private readonly Dictionary<string, PlantKind> _plants = (basis?.Plants ?? []).ToDictionary(kind => kind.Name);

    private PieceKind ReadPiece(ContentEntry entry)
    {
        var slot = entry.Word("slot") switch
        {
            "floor" => PieceSlot.Floor,
            "inside" => PieceSlot.Inside,
            "side" => PieceSlot.Side,
            var other => throw entry.Wrong($"has '{other}' as 'slot': expected floor, side or inside", "slot"),
        };

        // Rules know both only by their names.
        if (_structures.ContainsKey(entry.Name))
            throw entry.Wrong("has the name of a structure");

        var boxes = ReadBoxes(entry, sideways: 230, below: 300, above: 330);
        if (!boxes.Exists(box => box.IsSolid))
            throw entry.Wrong("needs a solid box in 'boxes'", "boxes");

        return new PieceKind(
            (byte)entry.Number("number", 1, byte.MaxValue), entry.Name, slot, StockOf(ReadAmounts(entry, "takes")),
            entry.OptionalNumber("strength", 1, StructureStrengthMax), boxes)
        {
            IsFoundation = entry.Flag("foundation"),
            Holds = entry.OptionalName("holds") is { } name ? Find(_structures, entry, "structure", name) : null,
        };
    }

    private PlantKind ReadPlant(ContentEntry entry) => new(
        (byte)entry.Number("number", 1, 63), entry.Name, entry.Number("perHectare", 1, 625), StockOf(ReadAmounts(entry, "gives")),
        entry.Number("regrowsSeconds", 1, 366 * 24 * 3600), ReadBoxes(entry, sideways: 200, below: 200, above: 1200))
    {
        Field = entry.OptionalName("field"),
        On =
        [
            .. entry.Names("on").Select(name => Find(_items, entry, "material", name).Id is { IsMaterial: true } id
                ? (Material)id.Number
                : throw entry.Wrong($"lists '{name}' in 'on': only terrain materials are allowed", "on")).Distinct(),
        ],
    };

    // The limits are centimetres from the foot. They bound how far collision has to look for a piece or plant.
    private static List<ShapeBox> ReadBoxes(ContentEntry entry, int sideways, int below, int above)
    {
        var boxes = new List<ShapeBox>();
        foreach (var part in entry.Parts("boxes", "box"))
        {
            var box = new ShapeBox(
                part.Has("at") ? Metres(part.Triple("at", -5000, 5000)) : default, Metres(part.Triple("size", 1, 5000)) * 0.5f,
                (short)Math.Round(part.Has("tilt") ? part.Real("tilt", -90, 90) * 65536 / 360 : 0),
                part.Has("colour") ? part.Colour("colour") : DefaultColour, IsSolid: !part.Has("solid") || part.Flag("solid"));
            part.End();
            if (box.IsSolid && Math.Min(box.Half.X, Math.Min(box.Half.Y, box.Half.Z)) < Bodies.BodyShape.HalfMetresMin)
                throw part.Wrong($"is solid, so it must be at least {CentimetresMin} cm thick", "size");

            var axes = box.Axes;
            var height = Math.Abs(axes.Y.Y) * box.Half.Y + Math.Abs(axes.Z.Y) * box.Half.Z;
            var depth = Math.Abs(axes.Y.Z) * box.Half.Y + Math.Abs(axes.Z.Z) * box.Half.Z;
            var width = Math.Max(Math.Abs(box.Middle.X) + box.Half.X, Math.Abs(box.Middle.Z) + depth);
            if (box.IsSolid && (Exceeds(width, sideways) || Exceeds(height - box.Middle.Y, below) || Exceeds(height + box.Middle.Y, above)))
                throw part.Wrong($"is solid, so it must stay within {sideways} cm beside the foot, {below} cm below it and {above} cm above it");

            boxes.Add(box);
        }

        return boxes.Count is >= 1 and <= BoxesMax && boxes.Count(box => box.IsSolid) <= SolidBoxesMax
            ? boxes
            : throw entry.Wrong($"must have 1 to {BoxesMax} boxes, of which at most {SolidBoxesMax} are solid", "boxes");

        static bool Exceeds(float metres, int centimetres) => Math.Round(100 * metres) > centimetres;

        static Vector3 Metres(double[] centimetres) =>
            new((float)(centimetres[0] / 100), (float)(centimetres[1] / 100), (float)(centimetres[2] / 100));
    }
}
