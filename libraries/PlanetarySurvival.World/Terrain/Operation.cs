namespace PlanetarySurvival.World.Terrain;

/// <summary>What a formula computes from its operands a, b and c. Worlds store the values, so none is ever changed or reused.</summary>
internal enum Operation : byte
{
    // Without operands. Coordinates are in voxels.
    Constant = 0, X = 1, Y = 2, Z = 3, Noise = 4, AwayFromPoles = 5,

    // Of a. Depth is a less the altitude.
    Depth = 32, Abs = 33, Sqrt = 34, Smoothstep = 35, Wrap = 36,

    // Of a and b. Map is a height map's value at column a and row b.
    Add = 64, Subtract = 65, Multiply = 66, Divide = 67, Min = 68, Max = 69, Map = 70,

    // Of a, b and c. Where is a > 0 ? b : c.
    Clamp = 96, Where = 97, Mix = 98,

    // Never stored. The altitude is Middle + Outward (see ChunkFrame), Zigzag is Abs of Wrap, and Altitude is a less the Depth of a.
    GroundHeight = 128, Middle, Outward, Copy, Square, Zigzag, Altitude,
}

/// <summary>
/// The numbers of an operation. A constant has its value. A noise has its layer, the exponent of its cells' edge in voxels, and its
/// amplitude. AwayFromPoles has its distance and the inverse of its rise, and Map the index of its map.
/// </summary>
internal readonly record struct Parameters(double First, double Second = 0, double Third = 0);

/// <summary>A formula in a list, whose operands are the indexes of earlier ones. Those that it lacks are -1.</summary>
internal readonly record struct Node(Operation Operation, int A = -1, int B = -1, int C = -1, Parameters Parameters = default);
