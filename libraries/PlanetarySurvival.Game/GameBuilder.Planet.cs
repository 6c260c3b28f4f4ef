using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Game;

// A game's own planet.
public sealed partial class GameBuilder
{
    internal Action<PlanetBuilder>? DeclarePlanet { get; private set; }

    /// <summary>
    /// Declares the planet, as changes to the standard one. Several declarations apply in their order. They run when a server starts and
    /// knows the radius; clients download the result. A world refuses any later change, except of the spawn points.
    /// </summary>
    public GameBuilder Planet(Action<PlanetBuilder> declare)
    {
        ArgumentNullException.ThrowIfNull(declare);
        DeclarePlanet += declare;
        return this;
    }

    /// <summary>Returns a terrain material of the content, such as the game's own ore.</summary>
    public Material MaterialNamed(string name) => Items.MaterialNamed(name);

    /// <summary>Reads a height map. Call it within <see cref="Planet"/>, so that only servers do.</summary>
    /// <param name="file">
    /// The name of an <c>EmbeddedResource</c> of the game's assembly: a 16-bit grey PNG, or a square RAW file (.raw or .r16) of 16-bit
    /// pixels in either byte order.
    /// </param>
    public HeightMap HeightMap(string file)
    {
        using var resource = Resource(file);
        return HeightMapFile.Read(file, resource);
    }
}
