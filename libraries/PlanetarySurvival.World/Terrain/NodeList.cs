namespace PlanetarySurvival.World.Terrain;

/// <summary>Flattens formulas into one list, in which equal parts stand once. The order depends only on the formulas' structure.</summary>
/// <param name="height">What <see cref="Formula.GroundHeight"/> stands for. It must be added first.</param>
internal sealed class NodeList(Formula height)
{
    private readonly Dictionary<Formula, int> _added = [];
    private readonly Dictionary<Node, int> _indexes = [];

    public List<Node> Nodes { get; } = [];

    public List<HeightMap> Maps { get; } = [];

    /// <summary>Returns the index of a formula.</summary>
    public int Add(Formula formula) => Add(formula, nesting: 0);

    private int Add(Formula formula, int nesting)
    {
        if (_added.TryGetValue(formula, out var index))
            return index;
        if (formula.Operation == Operation.GroundHeight)
        {
            return _added.TryGetValue(height, out index) ? index : throw new InvalidOperationException(
                "The planet's Height uses Formula.Depth or Formula.GroundHeight, which follow from it. Use Formula.Altitude.");
        }

        if (Math.Max(nesting, Nodes.Count) >= PlanetDesign.NodesMax)
            throw new InvalidOperationException(
                $"The planet is too costly: it has more than {PlanetDesign.NodesMax} operations and numbers.");
        if (formula.Map is { } added && !Maps.Contains(added))
            Maps.Add(added);

        var parameters = formula.Map is { } map ? new Parameters(Maps.IndexOf(map)) : formula.Parameters;
        var node = new Node(formula.Operation, Operand(0), Operand(1), Operand(2), parameters);
        if (_indexes.TryAdd(node, Nodes.Count))
            Nodes.Add(node);
        return _added[formula] = _indexes[node];

        int Operand(int i) => i < formula.Operands.Length ? Add(formula.Operands[i], nesting + 1) : -1;
    }
}
