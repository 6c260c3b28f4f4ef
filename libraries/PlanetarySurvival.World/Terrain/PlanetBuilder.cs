using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>The declaration of a planet. It begins as the standard planet, and each part can be changed or replaced.</summary>
public sealed class PlanetBuilder
{
    /// <summary>Begins with the standard planet of a radius, which is 1,000 to 1,000,000 m.</summary>
    public PlanetBuilder(int radiusMetres)
    {
        if (radiusMetres is < PlanetDesign.RadiusMetresMin or > PlanetDesign.RadiusMetresMax)
        {
            throw new ArgumentOutOfRangeException(
                nameof(radiusMetres), radiusMetres,
                $"The planet's radius must be {PlanetDesign.RadiusMetresMin} to {PlanetDesign.RadiusMetresMax} m.");
        }

        RadiusMetres = radiusMetres;
        StandardPlanet.Declare(this);
    }

    /// <summary>Metres from the centre to the altitude 0.</summary>
    public int RadiusMetres { get; }

    /// <summary>
    /// The ground's altitude in metres, within half the radius of 0. A voxel is rock if its own altitude is less. The formula is
    /// evaluated at that voxel, so a steep noise makes overhangs.
    /// </summary>
    public Formula Height { get; set; } = 0;

    /// <summary>Metres from the wall of the nearest cave, negative in it; null for no caves.</summary>
    public Formula? Caves { get; set; }

    /// <summary>What the rock consists of: a material, or a choice between materials by <see cref="Formula.Where"/>.</summary>
    public Formula Material { get; set; } = Contracts.Players.Material.Stone;

    /// <summary>Named values that handlers and clients can read at any place, such as a temperature. At most 32.</summary>
    public IDictionary<string, Formula> Fields { get; } = new Dictionary<string, Formula>();

    /// <summary>The altitude of the sea in metres; null for no sea.</summary>
    public double? SeaLevel { get; set; }

    /// <summary>The acceleration of a fall in m/s², 1 to 15.</summary>
    public double Gravity { get; set; }

    /// <summary>Where new players begin; by default at the north pole. Unlike the rest, they may change in a world that exists.</summary>
    public IList<WorldPosition> SpawnPoints { get; } = [];

    /// <summary>Returns the place at an altitude whose direction from the centre is (x, radius, z). The north pole is at 0, 0.</summary>
    public WorldPosition At(double x, double z, double altitude = 0)
    {
        var place = new DoubleVector(x, RadiusMetres, z).NormalizedOr(default) * (RadiusMetres + altitude);
        return WorldPosition.FromMetres(place.X, place.Y, place.Z);
    }

    /// <summary>Adds a <see cref="Shape"/> to the ground that <see cref="Height"/> has so far.</summary>
    public void AddRock(Formula shape) => Height = Formula.Max(Height, Formula.Altitude - shape);

    /// <summary>Adds a <see cref="Shape"/> to the <see cref="Caves"/>.</summary>
    public void AddCave(Formula shape) => Caves = Caves is null ? shape : Formula.Min(Caves, shape);

    /// <summary>Puts a material where a condition holds, in place of what <see cref="Material"/> has there so far.</summary>
    public void AddMaterial(Material material, Condition where) => Material = Formula.Where(where, material, Material);

    /// <summary>
    /// Replaces <see cref="Height"/> under a map, which is projected from the planet's centre. Its outer tenth blends into the ground
    /// around it. At the north pole, its right edge is towards +x and its top towards +z.
    /// </summary>
    /// <param name="map">The heights.</param>
    /// <param name="centre">Where its middle lies.</param>
    /// <param name="widthMetres">From its left edge to its right. No edge may be longer than the planet's diameter.</param>
    /// <param name="blackMetres">The altitude of the pixel value 0.</param>
    /// <param name="whiteMetres">The altitude of the pixel value 65535.</param>
    public void AddHeightMap(HeightMap map, WorldPosition centre, double widthMetres, double blackMetres, double whiteMetres)
    {
        ArgumentNullException.ThrowIfNull(map);
        var (halfWidth, halfHeight) = ((map.Width - 1) / 2.0, (map.Height - 1) / 2.0);
        var pixelMetres = widthMetres / (map.Width - 1);
        if (!(widthMetres >= 1 && Math.Max(halfWidth, halfHeight) * pixelMetres <= RadiusMetres + 0.001))
            throw new ArgumentOutOfRangeException(
                nameof(widthMetres), widthMetres, $"A map's edges must be 1 to {2 * RadiusMetres} m long.");

        var middle = DoubleVector.From(centre).NormalizedOr(new DoubleVector(0, 1, 0)) * RadiusMetres;
        var (right, up, forward) = Shape.Local(WorldPosition.FromMetres(middle.X, middle.Y, middle.Z));
        var outward = up * (1.0 / RadiusMetres) + 1;
        var pixelsPerMetre = 1 / pixelMetres / Formula.Max(outward, 0.25);
        var (across, along) = (right * pixelsPerMetre, forward * pixelsPerMetre);
        var value = new Formula(Operation.Map, across + halfWidth, halfHeight - along) { Map = map };

        // 0 in the middle and 1 at the edges. The third term excludes the far side of the planet.
        var edge = Formula.Max(Formula.Max(across.Abs() * (1 / halfWidth), along.Abs() * (1 / halfHeight)), 1 - outward);
        Height = Formula.Mix(value * ((whiteMetres - blackMetres) / ushort.MaxValue) + blackMetres, Height, edge.Smoothstep(0.9, 1));
    }
}
