using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// A number at each voxel of a planet, written as an expression. It is data: servers and clients evaluate it in single precision, to
/// the same bits on every machine. Immutable.
/// </summary>
public sealed class Formula
{
    internal Formula(Operation operation, params Formula[] operands)
    {
        if (Array.IndexOf(operands, null) >= 0)
            throw new ArgumentNullException(nameof(operands), $"An operand of {operation} is null.");

        Operation = operation;
        Operands = operands;
    }

    /// <summary>Metres above the planet's radius.</summary>
    public static Formula Altitude { get; } = -new Formula(Operation.Depth, 0);

    /// <summary>The planet's final <see cref="PlanetBuilder.Height"/>, for caves, materials and fields.</summary>
    public static Formula GroundHeight { get; } = new(Operation.GroundHeight);

    /// <summary>Metres under the ground, also in a cave, and negative above it. For caves, materials and fields.</summary>
    public static Formula Depth { get; } = new(Operation.Depth, GroundHeight);

    /// <summary>Metres from the planet's centre along x.</summary>
    public static Formula X { get; } = new Formula(Operation.X) * ChunkId.VoxelMetres;

    /// <summary>Metres from the planet's centre along y, the axis of the poles. It is the radius at the north pole.</summary>
    public static Formula Y { get; } = new Formula(Operation.Y) * ChunkId.VoxelMetres;

    /// <summary>Metres from the planet's centre along z.</summary>
    public static Formula Z { get; } = new Formula(Operation.Z) * ChunkId.VoxelMetres;

    internal Operation Operation { get; }

    internal Formula[] Operands { get; }

    internal Parameters Parameters { get; init; }

    internal HeightMap? Map { get; init; }

    /// <summary>The same number everywhere.</summary>
    public static implicit operator Formula(double value) => float.IsFinite((float)value)
        ? new(Operation.Constant) { Parameters = new((float)value) }
        : throw new ArgumentOutOfRangeException(nameof(value), value, "A number in a formula must be finite.");

    /// <summary>The same material everywhere.</summary>
    public static implicit operator Formula(Material material) => (int)material;

    /// <summary>The sum.</summary>
    public static Formula operator +(Formula left, Formula right) => new(Operation.Add, left, right);

    /// <summary>The difference.</summary>
    public static Formula operator -(Formula left, Formula right) => new(Operation.Subtract, left, right);

    /// <summary>The negative.</summary>
    public static Formula operator -(Formula value) => value * -1;

    /// <summary>The product.</summary>
    public static Formula operator *(Formula left, Formula right) => new(Operation.Multiply, left, right);

    /// <summary>The quotient. A planet is refused if the divisor can be 0; <see cref="Max"/> prevents that.</summary>
    public static Formula operator /(Formula left, Formula right) => new(Operation.Divide, left, right);

    /// <summary>Holds where the left value is greater.</summary>
    public static Condition operator >(Formula left, Formula right) => new(left - right);

    /// <summary>Holds where the left value is less.</summary>
    public static Condition operator <(Formula left, Formula right) => new(right - left);

    /// <summary>
    /// Gradient noise in three dimensions, which the world's seed varies. Most values are within half the amplitude of 0.
    /// </summary>
    /// <param name="layer">Any number. The same layer and size give the same noise. The standard planet uses 1 to 18.</param>
    /// <param name="metres">The size of its features, 5 to 1,000,000. It is rounded to 6.25 m times a power of two.</param>
    /// <param name="amplitude">No value is further from 0 than 1.04 times this.</param>
    public static Formula Noise(int layer, double metres, double amplitude = 1) => metres is >= 5 and <= 1_000_000
        ? new(Operation.Noise) { Parameters = new(layer, Math.ILogB(metres / ChunkId.VoxelMetres * Math.Sqrt(2)), (float)amplitude) }
        : throw new ArgumentOutOfRangeException(nameof(metres), metres, "The size of a noise must be 5 to 1,000,000 m.");

    /// <summary>0 near the axis of the poles, where players spawn by default, and rising smoothly to 1 away from it.</summary>
    /// <param name="metres">The distance from the axis up to which it is 0.</param>
    /// <param name="risingMetres">The further distance over which it rises; 1 or more.</param>
    public static Formula AwayFromPoles(double metres, double risingMetres) => risingMetres >= 1
        ? new(Operation.AwayFromPoles) { Parameters = new(metres, 1 / risingMetres) }
        : throw new ArgumentOutOfRangeException(nameof(risingMetres), risingMetres, "The rise must be at least 1 m wide.");

    /// <summary>The lesser value.</summary>
    public static Formula Min(Formula left, Formula right) => new(Operation.Min, left, right);

    /// <summary>The greater value.</summary>
    public static Formula Max(Formula left, Formula right) => new(Operation.Max, left, right);

    /// <summary>
    /// One value where a condition holds, and another elsewhere. In a height this makes a wall; <see cref="Mix"/> blends.
    /// </summary>
    public static Formula Where(Condition condition, Formula then, Formula otherwise) =>
        new(Operation.Where, condition.Excess, then, otherwise);

    /// <summary>The first value where the share is 0 or less, the second where it is 1 or more, and a blend between.</summary>
    public static Formula Mix(Formula first, Formula second, Formula share) => new(Operation.Mix, first, second, share);

    /// <summary>The distance from 0. Of a noise, it makes ridges and winding valleys.</summary>
    public Formula Abs() => new(Operation.Abs, this);

    /// <summary>The square root, or 0 for a negative value.</summary>
    public Formula Sqrt() => new(Operation.Sqrt, this);

    /// <summary>The nearest value within two limits.</summary>
    public Formula Clamp(Formula least, Formula most) => new(Operation.Clamp, this, least, most);

    /// <summary>The difference from the nearest whole number, -0.5 to 0.5. It repeats things, such as layers of rock.</summary>
    public Formula Wrap() => new(Operation.Wrap, this);

    /// <summary>0 at one value and 1 at another, which may be the lesser, with a smooth step between them.</summary>
    public Formula Smoothstep(double from = 0, double to = 1) => from != to
        ? new(Operation.Smoothstep, this * (1 / (to - from)) - from / (to - from))
        : throw new ArgumentException($"A smooth step needs two different values, but both are {from}.", nameof(to));
}

/// <summary>A comparison of formulas, for <see cref="Formula.Where"/>.</summary>
public sealed class Condition
{
    internal Condition(Formula excess) => Excess = excess;

    /// <summary>Positive where the condition holds.</summary>
    internal Formula Excess { get; }

    /// <summary>Holds where both do.</summary>
    public static Condition operator &(Condition left, Condition right) => new(Formula.Min(left.Excess, right.Excess));

    /// <summary>Holds where either does.</summary>
    public static Condition operator |(Condition left, Condition right) => new(Formula.Max(left.Excess, right.Excess));
}
