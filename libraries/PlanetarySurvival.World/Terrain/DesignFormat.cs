using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.World.Terrain;

/// <summary>The bytes of a <see cref="PlanetDesign"/>. Worlds store them, and equal designs have equal bytes.</summary>
/// <remarks><code>
/// size  field
///    1  Format    1
///    4  Radius    m
///   16  SeaLevel and Gravity, as doubles; SeaLevel is -infinity without a sea
///    2  the count of nodes, and for each: Operation (1), A, B and C (2 each, signed), Parameters (3 doubles)
///    1  the count of fields, and for each its name (1 + n)
///  2*n  the nodes of the six outputs, and of the fields
///    1  the count of maps, and for each: Width (2), Height (2), then the low byte of each pixel's residual, then the high bytes
/// </code>A residual is the pixel less (left + above - above left), plus 128. Neighbours beyond the map are 0. That compresses
/// well.</remarks>
internal static class DesignFormat
{
    public const int BytesMax = 2 * PlanetDesign.PixelsMax + OtherBytesMax;

    private const byte Format = 1;
    private const int OtherBytesMax = 80_000;

    public static byte[] Write(PlanetDesign design)
    {
        var bytes = new byte[256 + 31 * design.Nodes.Length + 80 * design.Fields.Length + design.Maps.Sum(map => 2 * map.Pixels.Length)];
        var writer = new WireWriter(bytes);
        writer.Byte(Format);
        writer.Int32(design.RadiusMetres);
        Write(ref writer, design.SeaLevel ?? double.NegativeInfinity, design.Gravity);
        writer.UInt16((ushort)design.Nodes.Length);
        foreach (var node in design.Nodes)
        {
            writer.Byte((byte)node.Operation);
            writer.Int16((short)node.A);
            writer.Int16((short)node.B);
            writer.Int16((short)node.C);
            Write(ref writer, node.Parameters.First, node.Parameters.Second, node.Parameters.Third);
        }

        writer.Byte((byte)design.Fields.Length);
        foreach (var name in design.Fields)
            writer.Text(name);
        foreach (var output in design.Outputs)
            writer.UInt16((ushort)output);
        writer.Byte((byte)design.Maps.Length);
        foreach (var map in design.Maps)
        {
            writer.UInt16((ushort)map.Width);
            writer.UInt16((ushort)map.Height);
            writer.Bytes(Residuals(map));
        }

        return bytes[..writer.Length];
    }

    /// <exception cref="InvalidOperationException">The bytes are damaged, or are those of a later release.</exception>
    public static PlanetDesign Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (reader.Byte() is not Format and var format)
            throw new InvalidOperationException($"The planet has format {format}, but this build reads {Format}.");

        var radius = reader.Int32();
        var sea = Double(ref reader);
        var gravity = Double(ref reader);
        var nodes = new Node[reader.UInt16()];
        foreach (ref var node in nodes.AsSpan())
        {
            node = new Node(
                (Operation)reader.Byte(), reader.Int16(), reader.Int16(), reader.Int16(),
                new Parameters(Double(ref reader), Double(ref reader), Double(ref reader)));
        }

        var fields = new string[reader.Byte()];
        foreach (ref var name in fields.AsSpan())
            name = reader.Text(PlanetDesign.FieldNameBytesMax);
        var outputs = new int[(int)Output.FirstField + fields.Length];
        foreach (ref var output in outputs.AsSpan())
            output = reader.UInt16();
        var maps = new HeightMap[reader.Byte()];
        foreach (ref var map in maps.AsSpan())
            map = ReadMap(ref reader);
        return reader.Complete
            ? new PlanetDesign(radius, double.IsNegativeInfinity(sea) ? null : sea, gravity, nodes, outputs, fields, maps)
            : throw Damaged();
    }

    /// <summary>Tells designs apart. It detects accidents, not forgery.</summary>
    public static ulong Fingerprint(ReadOnlySpan<byte> bytes)
    {
        var hash = (ulong)bytes.Length;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
            hash = NoiseLayer.Mix(hash ^ BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        foreach (var rest in bytes)
            hash = NoiseLayer.Mix(hash ^ rest);
        return hash;
    }

    private static byte[] Residuals(HeightMap map)
    {
        var pixels = map.Pixels;
        var bytes = new byte[2 * pixels.Length];
        for (var start = 0; start < pixels.Length; start += map.Width)
        {
            for (int i = start, riseBefore = 0; i < start + map.Width; i++)
            {
                var rise = pixels[i] - (start > 0 ? pixels[i - map.Width] : 0);
                bytes[i] = (byte)(rise - riseBefore + 128);
                bytes[pixels.Length + i] = (byte)(rise - riseBefore + 128 >> 8);
                riseBefore = rise;
            }
        }

        return bytes;
    }

    private static HeightMap ReadMap(ref WireReader reader)
    {
        int width = reader.UInt16();
        int height = reader.UInt16();
        if (width is < 2 or > HeightMap.EdgeMax || height is < 2 or > HeightMap.EdgeMax || reader.Remaining < 2 * width * height)
            throw Damaged();

        var pixels = new ushort[width * height];
        var bytes = reader.Bytes(2 * pixels.Length);
        for (var start = 0; start < pixels.Length; start += width)
        {
            for (int i = start, rise = 0; i < start + width; i++)
            {
                rise += (bytes[i] | bytes[pixels.Length + i] << 8) - 128;
                pixels[i] = (ushort)(rise + (start > 0 ? pixels[i - width] : 0));
            }
        }

        return new HeightMap(width, height, pixels);
    }

    // Adding 0 turns -0 into 0.
    private static void Write(ref WireWriter writer, params ReadOnlySpan<double> numbers)
    {
        foreach (var number in numbers)
            writer.Int64(BitConverter.DoubleToInt64Bits(number + 0.0));
    }

    private static double Double(ref WireReader reader) => BitConverter.Int64BitsToDouble(reader.Int64());

    private static InvalidOperationException Damaged() => new("The planet's data is damaged.");
}
