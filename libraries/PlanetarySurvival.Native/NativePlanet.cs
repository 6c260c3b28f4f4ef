using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Meshing;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Native;

/// <summary>
/// A C API to the terrain and player movement for clients outside .NET, with results bit-identical to the server's. Arguments use the wire formats of
/// <c>docs/protocol.md</c>. <c>samples/Native/planet.h</c> documents each function.
/// </summary>
public static unsafe class NativePlanet
{
    /// <summary><c>planet_open</c></summary>
    [UnmanagedCallersOnly(EntryPoint = "planet_open")]
    public static nint Open(ulong seed, uint radiusMetres) => radiusMetres is >= Planet.RadiusMetresMin and <= Planet.RadiusMetresMax
        ? GCHandle.ToIntPtr(GCHandle.Alloc(new Ground(new Planet(seed, (int)radiusMetres))))
        : 0;

    /// <summary><c>planet_close</c></summary>
    [UnmanagedCallersOnly(EntryPoint = "planet_close")]
    public static void Close(nint planet)
    {
        if (planet != 0)
            GCHandle.FromIntPtr(planet).Free();
    }

    /// <summary><c>planet_step</c></summary>
    [UnmanagedCallersOnly(EntryPoint = "planet_step")]
    public static int Step(nint planet, ulong region, byte* body, uint* inventory, ulong* progress, byte* input, uint inputBytes)
    {
        var bodyReader = new WireReader(new ReadOnlySpan<byte>(body, PlayerBody.Size));
        var inputReader = new WireReader(new ReadOnlySpan<byte>(input, (int)Math.Min(inputBytes, PlayerInput.SizeMax + 1)));
        var (moved, wishes) = (PlayerBody.Read(ref bodyReader), PlayerInput.Read(ref inputReader));
        if (!RegionId.TryUnpack(region, out var id) || !bodyReader.Complete || !inputReader.Complete)
            return 0;

        var ground = Of(planet);
        var learned = new Progress((uint)progress[0], progress[1]);
        PlayerStep.Apply(ref moved, ref Unsafe.AsRef<Inventory>(inventory), ref learned, wishes, ground.Field, id.Origin, ground.Structures);
        (progress[0], progress[1]) = (learned.Experience, learned.Technologies);
        var writer = new WireWriter(new Span<byte>(body, PlayerBody.Size));
        moved.Write(ref writer);
        return 1;
    }

    /// <summary><c>planet_edit</c></summary>
    [UnmanagedCallersOnly(EntryPoint = "planet_edit")]
    public static int Edit(nint planet, ulong chunk, int change, byte* delta, uint deltaBytes)
    {
        if (!ChunkId.TryUnpack(chunk, out var id) || deltaBytes > ChunkDelta.DeltaBytesMax)
            return 0;

        var field = Of(planet).Field;
        var bytes = new ReadOnlySpan<byte>(delta, (int)deltaBytes);
        return (change != 0 ? field.ApplyChange(id, bytes) : field.LoadDelta(id, bytes)) == DeltaOutcome.Taken ? 1 : 0;
    }

    /// <summary><c>planet_build</c></summary>
    [UnmanagedCallersOnly(EntryPoint = "planet_build")]
    public static int Build(nint planet, ulong id, byte item, int x, int y, int z, uint turn) =>
        GameContent.Standard.FindStructure(item) is { } kind &&
        Of(planet).Structures.Stand(new BodyId(id), kind, new GridPlace(x, y, z).ToWorld(), SmallestThree.Unpack(turn)) ? 1 : 0;

    /// <summary><c>planet_clear</c></summary>
    [UnmanagedCallersOnly(EntryPoint = "planet_clear")]
    public static int Clear(nint planet, ulong id) => Of(planet).Structures.Remove(new BodyId(id)) ? 1 : 0;

    /// <summary><c>planet_mesh</c></summary>
    [UnmanagedCallersOnly(EntryPoint = "planet_mesh")]
    public static int Mesh(nint planet, ulong chunk, MeshVertex* vertices, uint* vertexCount, int* indices, uint* indexCount)
    {
        if (!ChunkId.TryUnpack(chunk, out var id))
            return 0;

        var ground = Of(planet);
        var field = ground.Field;
        if (!field.Want(id))
        {
            var voxels = field.Blank(id);
            voxels.Generate(field.Planet);
            field.Install(voxels);
        }

        var fits = ground.Mesher.TryMesh(
            field, id, new Span<MeshVertex>(vertices, (int)Math.Min(*vertexCount, ChunkMesher.VerticesMax)),
            new Span<int>(indices, (int)Math.Min(*indexCount, ChunkMesher.IndicesMax)), out var size);
        (*vertexCount, *indexCount) = ((uint)size.Vertices, (uint)size.Indices);
        return fits ? 1 : 0;
    }

    private static Ground Of(nint planet) => (Ground)GCHandle.FromIntPtr(planet).Target!;

    private sealed class Ground(Planet planet)
    {
        public VoxelField Field { get; } = new(planet);

        public SolidStructures Structures { get; } = new();

        public ChunkMesher Mesher { get; } = new();
    }
}
