using System.Reflection;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Native;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Meshing;

namespace PlanetarySurvival.World.Tests.Native;

/// <summary>The library for other languages, called as C calls it.</summary>
public sealed unsafe class NativePlanetTests : IDisposable
{
    private const ulong Seed = 20261123;
    private const uint RadiusMetres = 8000;

    private static readonly delegate* unmanaged<ulong, uint, nint> Open = &NativePlanet.Open;
    private static readonly delegate* unmanaged<nint, void> Close = &NativePlanet.Close;
    private static readonly delegate* unmanaged<nint, ulong, byte*, uint*, ulong*, byte*, uint, int> Move = &NativePlanet.Step;
    private static readonly delegate* unmanaged<nint, ulong, int, byte*, uint, int> Edit = &NativePlanet.Edit;
    private static readonly delegate* unmanaged<nint, ulong, MeshVertex*, uint*, int*, uint*, int> Mesh = &NativePlanet.Mesh;

    private static readonly delegate* unmanaged<nint, ulong, byte, int, int, int, uint, int> Build = &NativePlanet.Build;
    private static readonly delegate* unmanaged<nint, ulong, int> Clear = &NativePlanet.Clear;

    private readonly nint _planet = Open(Seed, RadiusMetres);
    private readonly Walker _walker = new(new Planet(Seed, (int)RadiusMetres), new Planet(Seed, (int)RadiusMetres).SpawnPlace(new PlayerId(7)), above: 2);

    private readonly ulong[] _progress = new ulong[2];

    public void Dispose() => Close(_planet);

    [Fact]
    public void A_body_moves_to_the_bit_as_on_a_server()
    {
        var random = new Random(9);
        var (body, carried) = (Bytes(_walker.Body), new uint[Inventory.ItemCount]);
        for (var tick = 0; tick < 900; tick++)
        {
            var input = new PlayerInput(
                (sbyte)random.Next(-127, 128), 100, (ushort)(tick * 40), 0, (PlayerButtons)(tick / 90 % 2 == 0 ? (int)PlayerButtons.Gather : random.Next(16)),
                tick % 100 == 0 ? new PlayerAction(PlayerActionKind.Dig, Hand.Right, Material.Stone, 16, 0, 0, 0, 0) : default);
            _walker.Step(input);
            Assert.Equal(1, Step(_walker.Region.Packed, body, carried, Bytes(input)));
            Assert.Equal(Bytes(_walker.Body), body);
        }

        Assert.Equal([_walker.Progress.Experience, 0], _progress);
        Assert.NotEqual(0u, carried.Aggregate((sum, units) => sum + units));
        Assert.Equal(Enumerable.Range(0, Inventory.ItemCount).Select(i => _walker.Inventory[i]), carried);
    }

    [Fact]
    public void A_body_stands_on_what_was_built_until_that_is_gone()
    {
        _walker.Step(180, default);
        var (body, carried, (x, y, z)) = (Bytes(_walker.Body), new uint[Inventory.ItemCount], GridPlace.Of(_walker.Place));
        var storage = (byte)GameContent.Standard.Structures.Single(kind => kind.Name == "storage").Item.Number;
        Assert.Equal(0, Build(_planet, 1, 0, x, y, z, SmallestThree.Pack(Rotation.None)));
        Assert.Equal(1, Build(_planet, 1, storage, x, y, z, SmallestThree.Pack(Rotation.None)));

        // Half of it is in the ground.
        Settle(0.4f);
        Assert.Equal(1, Clear(_planet, 1));
        Assert.Equal(0, Clear(_planet, 1));
        Settle(0);

        void Settle(float height)
        {
            for (var tick = 0; tick < 90; tick++)
                Step(_walker.Region.Packed, body, carried, Bytes(default(PlayerInput)));
            var reader = new WireReader(body);
            Assert.Equal(_walker.Body.Position.Y + height, PlayerBody.Read(ref reader).Position.Y, 0.02f);
        }
    }

    [Fact]
    public void What_cannot_be_is_refused_and_changes_nothing()
    {
        Assert.Equal(0, Open(Seed, 999));
        Assert.Equal(0, Open(Seed, uint.MaxValue));

        var (body, carried, input) = (Bytes(_walker.Body), new uint[Inventory.ItemCount], Bytes(default(PlayerInput)));
        Assert.Equal(0, Step(0, body, carried, input));
        Assert.Equal(0, Step(_walker.Region.Packed, body, carried, input[..^1]));
        Assert.Equal(0, Step(_walker.Region.Packed, body, carried, [.. input, 0]));
        Assert.Equal(0, Step(_walker.Region.Packed, body, carried, new byte[5000]));
        Assert.Equal(Bytes(_walker.Body), body);
        Assert.Equal(0, Change(ChunkId.At(_walker.Place).Packed, [2, 0, 0]));
        Assert.Equal(0, Change(0, [1, 0, 0, 0, 0, 0, 0]));
    }

    [Fact]
    public void A_mesh_shows_the_edits_and_says_how_much_room_it_needs()
    {
        var chunk = ChunkId.At(_walker.Place).Neighbour(0, -1, 0);
        var (vertices, indices) = (new MeshVertex[ChunkMesher.VerticesMax], new int[ChunkMesher.IndicesMax]);
        var before = Surface(chunk, vertices, indices);
        Assert.True(before is { Fits: true, Vertices: > 500, Indices: > 2000 }, $"{before}");
        Assert.Equal(before with { Fits = false }, Surface(chunk, vertices.AsSpan(0, 100), indices));

        // All 64 voxels of the chunk's first block become rock, then air.
        Assert.Equal(1, Change(chunk.Packed, [1, 1, 0, 0, 0, 1, 0, 0, 0x1e, 127, 2, 0]));
        var full = Surface(chunk, vertices, indices);
        Assert.Equal(1, Change(chunk.Packed, [1, 1, 0, 0, 0, 1, 0, 0, 0x1e, 0x81, 2, 0]));
        Assert.NotEqual(full, Surface(chunk, vertices, indices));
        Assert.Equal(1, Change(chunk.Packed, [1, 0, 0, 0, 0, 0, 0]));
        Assert.Equal(before, Surface(chunk, vertices, indices));
    }

    [Fact]
    public void The_header_declares_every_function()
    {
        var header = File.ReadAllText(SourceRoot.Find("samples/Native/planet.h"));
        var functions = typeof(NativePlanet).GetMethods()
            .Select(method => method.GetCustomAttribute<UnmanagedCallersOnlyAttribute>()?.EntryPoint).OfType<string>();
        Assert.Equal(7, functions.Count(name => header.Contains($"{name}(", StringComparison.Ordinal)));
    }

    private static byte[] Bytes(in PlayerBody body)
    {
        var bytes = new byte[PlayerBody.Size];
        var writer = new WireWriter(bytes);
        body.Write(ref writer);
        return bytes;
    }

    private static byte[] Bytes(in PlayerInput input)
    {
        var bytes = new byte[input.Size];
        var writer = new WireWriter(bytes);
        input.Write(ref writer);
        return bytes;
    }

    private int Step(ulong region, byte[] body, uint[] carried, byte[] input)
    {
        fixed (byte* bodyAt = body, inputAt = input)
        fixed (uint* carriedAt = carried)
        fixed (ulong* progressAt = _progress)
            return Move(_planet, region, bodyAt, carriedAt, progressAt, inputAt, (uint)input.Length);
    }

    private int Change(ulong chunk, byte[] delta)
    {
        fixed (byte* at = delta)
            return Edit(_planet, chunk, 0, at, (uint)delta.Length);
    }

    private (bool Fits, uint Vertices, uint Indices) Surface(ChunkId chunk, Span<MeshVertex> vertices, Span<int> indices)
    {
        var (vertexCount, indexCount) = ((uint)vertices.Length, (uint)indices.Length);
        fixed (MeshVertex* vertexAt = vertices)
        fixed (int* indexAt = indices)
            return (Mesh(_planet, chunk.Packed, vertexAt, &vertexCount, indexAt, &indexCount) == 1, vertexCount, indexCount);
    }
}
