using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// Evaluates single voxels and cells. It keeps the plans of recent chunks, because callers stay in one area. Scratch of one thread.
/// </summary>
internal sealed class VoxelProbe
{
    private const int Chunks = 32;
    private const int Outputs = 8;

    [ThreadStatic]
    private static VoxelProbe? t_mine;

    private readonly Interpreter _interpreter = new(pitch: 16);
    private readonly VoxelList _voxel = new();
    private readonly Plan[] _plans = [.. Enumerable.Range(0, Chunks + Outputs).Select(_ => new Plan())];
    private readonly (ulong Tape, int X, int Y, int Z)?[] _planned = new (ulong, int, int, int)?[Chunks + Outputs];

    public static VoxelProbe Mine => t_mine ??= new();

    /// <summary>For any caller on this thread, until the next voxel is evaluated.</summary>
    public BoxBounds Bounds { get; } = new();

    /// <summary>One chunk's plan holds for all eight corners, because its bounds include the next chunk's first voxels.</summary>
    public ulong CellOf<T>(Tape tape, int x, int y, int z)
        where T : struct, ILanes<T>
    {
        var plan = PlanOf(tape, x, y, z);
        _voxel.Begin((x, y, z));
        for (var corner = 0; corner < 8; corner++)
            _voxel.Add(corner & 1, corner >> 1 & 1, corner >> 2, tag: 0);
        _interpreter.Run<T, ScatteredVoxels>(tape, plan, new ScatteredVoxels(_voxel), isFirstOnly: true);
        var densities = 0UL;
        _interpreter.Store<T>(plan.Results.First, count: 8, ref Unsafe.As<ulong, byte>(ref densities));
        return densities;
    }

    public Material MaterialOf(Tape tape, int x, int y, int z)
    {
        var plan = PlanOf(tape, x, y, z);
        Run(tape, plan, (x, y, z));
        return (Material)_interpreter.ValueOf(plan.Results.Second);
    }

    /// <summary>Any output, by a plan that holds everywhere.</summary>
    public float ValueOf(Tape tape, Output output, int x, int y, int z)
    {
        var slot = Chunks + (int)output % Outputs;
        var plan = _plans[slot];
        if (_planned[slot] != (tape.Key, (int)output, 0, 0))
            plan.Make(tape, output, output, Bounds, boxes: 0);
        _planned[slot] = (tape.Key, (int)output, 0, 0);
        Run(tape, plan, (x, y, z));
        return _interpreter.ValueOf(plan.Results.First);
    }

    private Plan PlanOf(Tape tape, int x, int y, int z)
    {
        const int first = -ChunkId.EdgeVoxels;
        var key = (tape.Key, x & first, y & first, z & first);
        var slot = (x >> ChunkId.EdgeShift) + 3 * (y >> ChunkId.EdgeShift) + 9 * (z >> ChunkId.EdgeShift) & Chunks - 1;
        if (_planned[slot] == key)
            return _plans[slot];

        // All at once, so that nothing is allocated later.
        foreach (var plan in _plans)
            plan.Reserve(tape);
        Bounds.Find(tape, (x & first, y & first, z & first), ChunkId.EdgeVoxels, across: 1, Output.Material);
        _plans[slot].Make(tape, Output.Density, Output.Material, Bounds, Bounds.All);
        _planned[slot] = key;
        return _plans[slot];
    }

    private void Run(Tape tape, Plan plan, (int X, int Y, int Z) voxel)
    {
        _voxel.Begin(voxel);
        _voxel.Add(0, 0, 0, tag: 0);
        _interpreter.Run<Lanes1, ScatteredVoxels>(tape, plan, new ScatteredVoxels(_voxel));
    }
}
