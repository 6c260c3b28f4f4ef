using System.Text;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.World.Terrain;

/// <summary>The formulas that every planet has. Its fields follow them.</summary>
internal enum Output
{
    Height,
    Depth,

    /// <summary>The density without caves, in <see cref="VoxelDensity"/> units but not rounded.</summary>
    Ground,
    Caves,
    Density,
    Material,
    FirstField,
}

/// <summary>A planet without its seed, as plain data: what a world stores and clients download. Immutable, and always valid.</summary>
internal sealed class PlanetDesign
{
    public const int RadiusMetresMin = 1_000;
    public const int RadiusMetresMax = 1_000_000;
    public const int NodesMax = 2_000;
    public const int NoisesMax = 64;
    public const int FieldNameBytesMax = 64;
    public const int PixelsMax = HeightMap.EdgeMax * HeightMap.EdgeMax;

    private const int FieldsMax = 32;
    private const int MapUsesMax = 16;

    /// <exception cref="InvalidOperationException">It is invalid or too costly. The message is for the game's programmer.</exception>
    public PlanetDesign(int radiusMetres, double? seaLevel, double gravity, Node[] nodes, int[] outputs, string[] fields, HeightMap[] maps)
    {
        RadiusMetres = radiusMetres;
        SeaLevel = seaLevel;
        Gravity = gravity;
        Nodes = nodes;
        Outputs = outputs;
        Fields = fields;
        Maps = maps;
        Check();
    }

    public int RadiusMetres { get; }

    public double? SeaLevel { get; }

    public double Gravity { get; }

    public Node[] Nodes { get; }

    /// <summary>The node of each <see cref="Output"/>, and then of each field.</summary>
    public int[] Outputs { get; }

    public string[] Fields { get; }

    public HeightMap[] Maps { get; }

    /// <summary>The materials that it can have.</summary>
    public SortedSet<Material> Materials { get; } = [];

    public static PlanetDesign Of(PlanetBuilder planet)
    {
        var ground = (Formula.Depth * VoxelDensity.UnitsPerMetre).Clamp((int)VoxelDensity.Min, (int)VoxelDensity.Max);
        var caves = Formula.Max((planet.Caves ?? VoxelDensity.SaturatedMetres) * VoxelDensity.UnitsPerMetre, (int)VoxelDensity.Min);
        var fields = planet.Fields.OrderBy(field => field.Key, StringComparer.Ordinal).ToArray();
        Formula[] formulas =
            [planet.Height, Formula.Depth, ground, caves, Formula.Min(ground, caves), planet.Material,
                .. fields.Select(field => field.Value)];
        Require(Array.IndexOf(formulas, null) < 0, "has null as its Height, its Material or a field");

        var list = new NodeList(planet.Height);
        var outputs = Array.ConvertAll(formulas, list.Add);
        var names = Array.ConvertAll(fields, field => field.Key);
        return new PlanetDesign(planet.RadiusMetres, planet.SeaLevel, planet.Gravity, [.. list.Nodes], outputs, names, [.. list.Maps]);
    }

    private static void Require(bool condition, string otherwise)
    {
        if (!condition)
            throw new InvalidOperationException($"The planet {otherwise}.");
    }

    private void Check()
    {
        Require(RadiusMetres is >= RadiusMetresMin and <= RadiusMetresMax, $"has a radius of {RadiusMetres} m");
        Require(Math.Abs(SeaLevel ?? 0) <= RadiusMetres / 2, $"has a SeaLevel of {SeaLevel} m: expected at most half its radius from 0");
        Require(Gravity is >= 1 and <= 15, $"has a Gravity of {Gravity} m/s²: expected 1 to 15");
        Require(Fields.Length <= FieldsMax, $"has {Fields.Length} fields: the limit is {FieldsMax}");
        foreach (var name in Fields)
        {
            Require(
                name.Length > 0 && name == name.Trim() && !name.Any(char.IsControl) &&
                    Encoding.UTF8.GetByteCount(name) <= FieldNameBytesMax,
                $"has the field '{name}': expected a name of 1 to {FieldNameBytesMax} bytes, without white space around it");
        }

        Limit(Nodes.Length, NodesMax, "operations and numbers");
        Limit(Nodes.Count(node => node.Operation == Operation.Noise), NoisesMax, "noises");
        Limit(Nodes.Count(node => node.Operation == Operation.Map), MapUsesMax, "height maps");
        Limit(Maps.Sum(map => (long)map.Pixels.Length), PixelsMax, "pixels in its height maps");
        Require(Outputs.All(output => output >= 0 && output < Nodes.Length), "has a formula that is missing");
        for (var i = 0; i < Nodes.Length; i++)
            Require(IsValid(Nodes[i], i), $"has an invalid {Nodes[i].Operation} with {Nodes[i].Parameters}");
        FindMaterials(Outputs[(int)Output.Material], seen: []);

        static void Limit(long count, int limit, string what) =>
            Require(count <= limit, $"is too costly: it has {count} {what}, and the limit is {limit}");
    }

    private bool IsValid(Node node, int index)
    {
        var (first, second, third) = node.Parameters;
        var operands = (int)node.Operation / 32;
        return Enum.IsDefined(node.Operation) && node.Operation < Operation.GroundHeight
            && Fits(node.A, 0) && Fits(node.B, 1) && Fits(node.C, 2) && double.IsFinite(first + second + third)
            && node.Operation switch
            {
                Operation.Noise => Math.Abs(first) <= int.MaxValue && second is >= NoiseLayer.ShiftMin and <= NoiseLayer.ShiftMax,
                Operation.AwayFromPoles => second > 0,
                Operation.Map => first >= 0 && first < Maps.Length,
                _ => true,
            };

        bool Fits(int operand, int place) => place < operands ? operand >= 0 && operand < index : operand == -1;
    }

    private void FindMaterials(int index, HashSet<int> seen)
    {
        var node = Nodes[index];
        if (node.Operation != Operation.Where)
        {
            var number = node.Parameters.First;
            Require(
                node.Operation == Operation.Constant && number is >= 0 and < Item.MaterialsMax && double.IsInteger(number),
                $"has a Material that is neither a material (0 to {Item.MaterialsMax - 1}) nor a choice between materials by Where");
            Materials.Add((Material)number);
        }
        else if (seen.Add(index))
        {
            FindMaterials(node.B, seen);
            FindMaterials(node.C, seen);
        }
    }
}
