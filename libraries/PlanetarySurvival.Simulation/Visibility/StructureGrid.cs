using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>Structures by their <see cref="StructureCell"/>, and when each cell last changed.</summary>
internal sealed class StructureGrid
{
    private readonly Dictionary<StructureCell, Cell> _cells = [];
    private readonly List<StructureCell> _near = [];

    /// <summary>Rises whenever a structure comes, goes or changes what clients see of it.</summary>
    public ulong Version { get; private set; }

    /// <summary>The last version at which a cell got its first structure.</summary>
    public ulong NewCellVersion { get; private set; }

    /// <summary>Null if the cell has no structures.</summary>
    public Cell? this[StructureCell cell] => _cells.GetValueOrDefault(cell);

    public void Add(KnownStructure structure)
    {
        var cell = _cells.GetOrAdd(structure.Cell);
        cell.Structures.Add(structure);
        NoteChange(structure);
        if (cell.Structures.Count == 1)
            NewCellVersion = Version;
    }

    public void NoteChange(KnownStructure structure) => _cells[structure.Cell].Version = structure.Version = ++Version;

    public void Remove(KnownStructure structure)
    {
        var cell = _cells[structure.Cell];
        cell.Structures.Remove(structure);
        cell.Version = ++Version;
        if (cell.Structures.Count == 0)
            _cells.Remove(structure.Cell);
    }

    /// <summary>All that are within a distance of a place.</summary>
    public List<KnownStructure> Near(WorldPosition place, double metres)
    {
        // Cells go by rounded places. Their order must not depend on which way found them.
        _near.Clear();
        FindCells(GridPlace.Of(place), (int)(metres * GridPlace.StepsPerMetre) + 4, _near);
        _near.Sort(static (one, other) => (one.X, one.Y, one.Z).CompareTo((other.X, other.Y, other.Z)));
        var found = new List<KnownStructure>();
        foreach (var cell in _near)
            found.AddRange(_cells[cell].Structures);
        return found.FindAll(structure => structure.Place.DistanceMetres(place) < metres);
    }

    /// <summary>Adds the cells that have structures and reach to within so many steps of a place.</summary>
    public void FindCells(in GridPlace place, int steps, List<StructureCell> found)
    {
        var square = (long)steps * steps;
        var from = StructureCell.Of(new GridPlace(place.X - steps, place.Y - steps, place.Z - steps));
        var to = StructureCell.Of(new GridPlace(place.X + steps, place.Y + steps, place.Z + steps));
        if (_cells.Count < (to.X - from.X + 1) * (to.Y - from.Y + 1) * (to.Z - from.Z + 1))
        {
            foreach (var cell in _cells.Keys)
            {
                if (cell.SquareStepsTo(place) <= square)
                    found.Add(cell);
            }

            return;
        }

        for (int x = from.X; x <= to.X; x++)
        {
            for (int y = from.Y; y <= to.Y; y++)
            {
                for (int z = from.Z; z <= to.Z; z++)
                {
                    var cell = new StructureCell((short)x, (short)y, (short)z);
                    if (cell.SquareStepsTo(place) <= square && _cells.ContainsKey(cell))
                        found.Add(cell);
                }
            }
        }
    }

    internal sealed class Cell
    {
        public List<KnownStructure> Structures { get; } = [];

        public ulong Version { get; set; }
    }
}
