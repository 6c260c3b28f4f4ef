namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>Structures by the cube of about 32 m that they are in.</summary>
internal sealed class StructureGrid
{
    private const int CellShift = 15;

    private readonly Dictionary<long, List<KnownStructure>> _cells = [];

    public void Add(KnownStructure structure) => _cells.GetOrAdd(Cell(structure.Place)).Add(structure);

    public void Remove(KnownStructure structure)
    {
        if (_cells.TryGetValue(Cell(structure.Place), out var there) && there.Remove(structure) && there.Count == 0)
            _cells.Remove(Cell(structure.Place));
    }

    /// <summary>All that are within a distance of a place.</summary>
    public List<KnownStructure> Near(WorldPosition place, double metres)
    {
        var (reach, found) = ((long)(metres * WorldPosition.UnitsPerMetre) + 1, new List<KnownStructure>());
        for (var x = (place.X - reach) >> CellShift; x <= (place.X + reach) >> CellShift; x++)
        {
            for (var y = (place.Y - reach) >> CellShift; y <= (place.Y + reach) >> CellShift; y++)
            {
                for (var z = (place.Z - reach) >> CellShift; z <= (place.Z + reach) >> CellShift; z++)
                {
                    if (_cells.TryGetValue(Cell(x, y, z), out var there))
                        found.AddRange(there);
                }
            }
        }

        return found.FindAll(structure => structure.Place.DistanceMetres(place) < metres);
    }

    private static long Cell(WorldPosition place) => Cell(place.X >> CellShift, place.Y >> CellShift, place.Z >> CellShift);

    private static long Cell(long x, long y, long z) => (x * 1_000_003 + y) * 1_000_003 + z;
}
