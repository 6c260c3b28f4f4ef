namespace PlanetarySurvival.World.Terrain;

/// <summary>One operation on earlier steps, whose result is multiplied by a scale and then has an offset added.</summary>
/// <param name="Operation">What it computes.</param>
/// <param name="A">The index of a step, or -1.</param>
/// <param name="B">The same.</param>
/// <param name="C">The same.</param>
/// <param name="Item">The index of its noise, ramp or map in the tape.</param>
/// <param name="Scale">1 for a step without operands.</param>
/// <param name="Offset">0 for a step without operands, except that a constant has its value here.</param>
internal readonly record struct Step(
    Operation Operation, int A = -1, int B = -1, int C = -1, int Item = 0, float Scale = 1, float Offset = 0);

/// <summary>
/// A design compiled for one seed: its steps, in the order of the outputs that need them. A product or sum with a constant becomes part
/// of the step before it, which changes no bit. Immutable.
/// </summary>
internal sealed class Tape
{
    /// <summary>The step whose bounds are those of the altitude.</summary>
    public const int Outward = 1;

    private const int Middle = 0;

    private readonly int[] _outputs;
    private readonly int[] _ends;

    public Tape(PlanetDesign design, ulong fingerprint, ulong seed)
    {
        Key = NoiseLayer.Mix(seed) ^ fingerprint;
        RadiusMetres = design.RadiusMetres;
        Maps = design.Maps;

        var nodes = design.Nodes;
        var uses = new int[nodes.Length];
        foreach (var used in nodes.SelectMany(node => (int[])[node.A, node.B, node.C]).Where(index => index >= 0).Concat(design.Outputs))
            uses[used]++;

        var steps = new List<Step> { new(Operation.Middle), new(Operation.Outward) };
        var stepOf = new int[nodes.Length];
        for (var i = 0; i < nodes.Length; i++)
        {
            var (source, scale, offset) = AsAffine(nodes, nodes[i]);
            if (source >= 0 && uses[source] == 1 && steps[stepOf[source]] is { A: >= 0 } before
                && TryChain(new Operand(0, before.Scale, before.Offset), scale, offset, out var chained))
            {
                stepOf[i] = stepOf[source];
                steps[stepOf[i]] = before with { Scale = chained.Scale, Offset = chained.Offset };
                continue;
            }

            stepOf[i] = steps.Count;
            steps.Add(
                source >= 0 ? new Step(Operation.Copy, stepOf[source], Scale: scale, Offset: offset) : Compile(nodes, i, stepOf, seed));
        }

        Steps = [.. steps];
        _outputs = Array.ConvertAll(design.Outputs, node => stepOf[node]);
        _ends = [.. _outputs.Select((_, i) => _outputs[..(i + 1)].Max() + 1)];
    }

    /// <summary>Equal for tapes that compute the same.</summary>
    public ulong Key { get; }

    public int RadiusMetres { get; }

    public Step[] Steps { get; }

    public List<NoiseLayer> Noises { get; } = [];

    public List<PolarRamp> Ramps { get; } = [];

    public HeightMap[] Maps { get; }

    /// <summary>The step of an output.</summary>
    public int this[Output output] => _outputs[(int)output];

    /// <summary>The count of the steps that an output and those before it need.</summary>
    public int EndOf(Output output) => _ends[(int)output];

    /// <summary>Joins a further scale and offset to an operand's, if the result is rounded exactly as before.</summary>
    public static bool TryChain(Operand first, float scale, float offset, out Operand both)
    {
        both = new Operand(first.Register, first.Scale * scale, first.Offset * scale + offset);
        return Math.Abs(scale) == 1 ? first.Offset == 0 || offset == 0 : first.Offset == 0 && Math.Abs(first.Scale) == 1;
    }

    // The source is -1 unless the node is source * scale + offset.
    private static (int Source, float Scale, float Offset) AsAffine(Node[] nodes, Node node)
    {
        return (node.Operation, ConstantOf(node.A), ConstantOf(node.B)) switch
        {
            (Operation.Multiply, _, { } factor) => (node.A, factor, 0),
            (Operation.Multiply, { } factor, _) => (node.B, factor, 0),
            (Operation.Add, _, { } term) => (node.A, 1, term),
            (Operation.Add, { } term, _) => (node.B, 1, term),
            (Operation.Subtract, _, { } term) => (node.A, 1, -term),
            (Operation.Subtract, { } term, _) => (node.B, -1, term),
            _ => (-1, 0, 0),
        };

        float? ConstantOf(int i) => i >= 0 && nodes[i].Operation == Operation.Constant ? (float)nodes[i].Parameters.First : null;
    }

    private Step Compile(Node[] nodes, int index, int[] stepOf, ulong seed)
    {
        var node = nodes[index];
        var (first, second, third) = node.Parameters;
        var (a, b, c) = (StepOf(node.A), StepOf(node.B), StepOf(node.C));
        switch (node.Operation)
        {
            case Operation.Constant:
                return new Step(Operation.Constant, Offset: (float)first);
            case Operation.Noise:
                Noises.Add(new NoiseLayer(NoiseLayer.Mix(seed) + (ulong)(long)first, (int)second, (float)third));
                return new Step(Operation.Noise, Item: Noises.Count - 1);
            case Operation.AwayFromPoles:
                Ramps.Add(new PolarRamp(first, second));
                return new Step(Operation.AwayFromPoles, Item: Ramps.Count - 1);
            case Operation.Depth:
                return new Step(Operation.Depth, a, Middle, Outward);

            // These three compute the same as their parts, but have much narrower bounds.
            case Operation.Multiply when a == b:
                return new Step(Operation.Square, a);
            case Operation.Abs when nodes[node.A] is { Operation: Operation.Wrap } wrap:
                return new Step(Operation.Zigzag, stepOf[wrap.A]);
            case Operation.Subtract when nodes[node.B] is { Operation: Operation.Depth } depth && depth.A == node.A:
                return new Step(Operation.Altitude, a, Middle, Outward);
            default:
                return new Step(node.Operation, a, b, c, (int)first);
        }

        int StepOf(int operand) => operand < 0 ? -1 : stepOf[operand];
    }
}
