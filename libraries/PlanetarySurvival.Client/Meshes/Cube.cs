using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>A node of the level-of-detail octree: 2^Level chunks along each edge, with coordinates in edge lengths.</summary>
internal readonly record struct Cube(int Level, int X, int Y, int Z)
{
    public int EdgeMetres => ChunkId.EdgeMetres << Level;

    public WorldPosition Origin => new ChunkId(X << Level, Y << Level, Z << Level).Origin;

    public static Cube Of(ChunkId chunk) => new(0, chunk.X, chunk.Y, chunk.Z);

    /// <summary>The cube of a coarser level that contains this one.</summary>
    public Cube Ancestor(int level) => new(level, X >> level - Level, Y >> level - Level, Z >> level - Level);

    public bool Contains(Cube other) => other.Level <= Level && other.Ancestor(Level) == this;

    public Cube Child(int index) => new(Level - 1, 2 * X + (index & 1), 2 * Y + (index >> 1 & 1), 2 * Z + (index >> 2));

    /// <summary>This cube and those of its level that are at most a number of steps away along each axis.</summary>
    public IEnumerable<Cube> Around(int steps)
    {
        var across = 2 * steps + 1;
        for (var i = 0; i < across * across * across; i++)
            yield return new Cube(Level, X + i % across - steps, Y + i / across % across - steps, Z + i / across / across - steps);
    }

    /// <summary>The distance from a position to the nearest point of the cube; 0 inside.</summary>
    public double DistanceMetres(WorldPosition place)
    {
        var (low, edge) = (Origin, (long)EdgeMetres * WorldPosition.UnitsPerMetre);
        return place.DistanceMetres(new WorldPosition(
            Math.Clamp(place.X, low.X, low.X + edge), Math.Clamp(place.Y, low.Y, low.Y + edge), Math.Clamp(place.Z, low.Z, low.Z + edge)));
    }
}
