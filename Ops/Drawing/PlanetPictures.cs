using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Ops.Drawing;

/// <summary>Rows of 8-bit pixels from the top, and a sentence that says what they show.</summary>
internal sealed record Picture(int Width, int Height, byte[] Rgb, string Legend);

/// <summary>Draws a planet's unedited terrain.</summary>
/// <param name="planet">The planet.</param>
/// <param name="content">Has the materials' names and colours.</param>
/// <param name="field">Colours the maps instead of the materials; null for none.</param>
/// <param name="cancellation">Gives up.</param>
internal sealed class PlanetPictures(Planet planet, GameContent content, string? field, CancellationToken cancellation)
{
    private static readonly Vector3 Water = new(40, 100, 150);
    private static readonly Vector3 Sky = new(215, 230, 245);
    private static readonly Vector3 Cave = new(15, 12, 20);

    /// <summary>The whole surface by longitude and latitude, with the north pole at the top.</summary>
    public Picture Globe() => Surface(640, 320, (column, row) =>
    {
        var (sine, cosine) = Math.SinCos((row + 0.5) / 320 * Math.PI);
        var (east, front) = Math.SinCos(column / 640.0 * Math.Tau);
        return new DoubleVector(sine * front, cosine, sine * east) * planet.RadiusMetres;
    });

    /// <summary>A square of the surface, oriented like a height map.</summary>
    public Picture Map(WorldPosition middle, double metres)
    {
        const int edge = 600;
        var axes = new SurfaceFrame(DoubleVector.From(middle));
        return Surface(edge, edge, (column, row) =>
            axes.Up * planet.RadiusMetres + (axes.Right * (column - edge / 2) + axes.Forward * (edge / 2 - row)) * (metres / edge));
    }

    /// <summary>The ground under the map's middle row, at one scale in both directions. Each row has one altitude.</summary>
    public Picture Cut(WorldPosition middle, double metres)
    {
        const int width = 800;
        const int height = 400;
        var axes = new SurfaceFrame(DoubleVector.From(middle));
        var pixelMetres = metres / width;
        var rock = new int[Item.MaterialsMax];
        var rgb = Paint(width, height, (column, row) =>
        {
            var place = (axes.Up * planet.RadiusMetres + axes.Right * ((column - width / 2) * pixelMetres)).NormalizedOr(axes.Up)
                * Math.Max(0, middle.MetresFromCentre + (height / 3 - row) * pixelMetres);
            if (planet.Voxels.ValueAt(Output.Density, place) <= 0)
                return place.Length < planet.WaterMetres ? Water : planet.Voxels.ValueAt(Output.Depth, place) > 0 ? Cave : Sky;

            var material = (Material)planet.Voxels.ValueAt(Output.Material, place);
            Interlocked.Increment(ref rock[(int)material]);
            return ColourOf(material);
        });
        var shares = rock.Index().Where(one => one.Item > 0).OrderByDescending(one => one.Item)
            .Select(one => $"{content.Find((Material)one.Index)!.Name} {100.0 * one.Item / rock.Sum():0.#} %");
        return new Picture(
            width, height, rgb, $"{metres:0} by {metres / 2:0} m, with {string.Join(", ", shares.DefaultIfEmpty("no rock"))}");
    }

    private Picture Surface(int width, int height, Func<int, int, DoubleVector> towards)
    {
        var points = new (DoubleVector Place, float Value)[width * height];
        Parallel.For(0, points.Length, new ParallelOptions { CancellationToken = cancellation }, i =>
            points[i] = Look(towards(i % width, i / width).NormalizedOr(default)));
        var (least, most) = (points.Min(point => point.Value), points.Max(point => point.Value));
        var rgb = Paint(width, height, (column, row) =>
        {
            var (place, value) = points[row * width + column];
            var colour = field is null ? ColourOf((Material)value)
                : Vector3.Lerp(new(50, 90, 220), new(235, 70, 50), most > least ? (value - least) / (most - least) : 0.5f);
            if (place.Length < planet.WaterMetres && field is null)
                return Vector3.Lerp(colour, Water, (float)Math.Min(1, 0.6 + (planet.WaterMetres - place.Length) / 50));

            // Lit from the top left.
            var before = points[Math.Max(row - 1, 0) * width + Math.Max(column - 1, 0)].Place;
            var rise = (place.Length - before.Length) / Math.Max((place - before).Length, 0.01);
            return colour * (float)(1 + 0.55 * Math.Tanh(2.5 * rise));
        });
        var altitudes = Array.ConvertAll(points, point => point.Place.Length - planet.RadiusMetres);
        var values = field is null ? "" : $", {field} from {least:G3} to {most:G3}";
        return new Picture(width, height, rgb, $"ground from {altitudes.Min():0} to {altitudes.Max():0} m{values}");
    }

    private (DoubleVector Place, float Value) Look(DoubleVector direction)
    {
        // The last step gives the height without the error of rounding to a voxel, which would show as grain.
        var place = direction * SurfaceSearch.MetresRoughly(planet.Voxels, direction);
        place = direction * (planet.RadiusMetres + (double)planet.Voxels.ValueAt(Output.Height, place));
        return (place, field is null
            ? planet.Voxels.ValueAt(Output.Material, place - direction * 0.5)
            : planet.FieldAt(field, WorldPosition.FromMetres(place.X, place.Y, place.Z)));
    }

    private byte[] Paint(int width, int height, Func<int, int, Vector3> colourAt)
    {
        var rgb = new byte[3 * width * height];
        Parallel.For(0, width * height, new ParallelOptions { CancellationToken = cancellation }, i =>
        {
            var colour = Vector3.Clamp(colourAt(i % width, i / width), Vector3.Zero, new Vector3(byte.MaxValue));
            for (var channel = 0; channel < 3; channel++)
                rgb[3 * i + channel] = (byte)(colour[channel] + 0.5f);
        });
        return rgb;
    }

    private Vector3 ColourOf(Material material)
    {
        var colour = content.Find(material)!.Colour;
        return new Vector3(colour >> 16, colour >> 8 & 255, colour & 255);
    }
}
