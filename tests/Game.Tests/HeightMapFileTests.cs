using System.Buffers.Binary;
using System.IO.Compression;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Game.Tests;

public sealed class HeightMapFileTests
{
    private const int Edge = 40;

    private static readonly ushort[] Heights = [.. Enumerable.Range(0, Edge * Edge).Select(i => (ushort)(i % Edge * 301 + i / Edge * 977))];

    [Theory]
    [InlineData(0, 1)]
    [InlineData(4, 2)]
    [InlineData(2, 3)]
    [InlineData(6, 4)]
    public void A_grey_PNG_keeps_all_16_bits_however_many_channels_it_has(byte colourType, int channels) =>
        Assert.Equal(
            Heights, Read("Valley.PNG", Png(Edge, 16, colourType, [.. Heights.SelectMany(one => Enumerable.Repeat(one, channels))])));

    [Fact]
    public void A_RAW_file_may_have_either_byte_order()
    {
        Assert.Equal(Heights, Read("valley.r16", [.. Heights.SelectMany(one => (byte[])[(byte)one, (byte)(one >> 8)])]));
        Assert.Equal(Heights, Read("valley.raw", [.. Heights.SelectMany(one => (byte[])[(byte)(one >> 8), (byte)one])]));
    }

    [Fact]
    public void A_wrong_file_is_refused_with_its_cause()
    {
        (string Name, byte[] Bytes, string Cause)[] cases =
        [
            ("a.png", Png(Edge, 8, 0, Heights), "a.png has 8 bits per channel"),
            ("a.png", Png(Edge, 16, 2, [.. Heights, .. Heights, .. Heights]), "is in colour"),
            ("a.png", Png(20_000, 16, 0, []), "has 20000 by 20000 pixels"),
            ("a.png", Png(Edge, 16, 0, Heights)[..^200], "is damaged"),
            ("a.png", [.. "version https://git-lfs"u8], "is no PNG file"),
            ("a.png", [], "is no PNG file"),
            ("a.raw", new byte[513 * 513], "has 263169 bytes, which is no square"),
            ("a.raw", [], "has 0 by 0 pixels"),
            ("a.tif", [1], "must be a .png, .raw or .r16 file"),
        ];

        Assert.All(
            cases, one => Assert.Contains(one.Cause, Assert.Throws<InvalidOperationException>(() => Read(one.Name, one.Bytes)).Message));
    }

    [Fact]
    public void A_planet_is_refused_if_its_file_or_a_material_is_missing()
    {
        Assert.Contains("<EmbeddedResource Include=\"hills.png\" />", Refusal(game => game.Planet(_ => game.HeightMap("hills.png"))));
        Assert.Contains("no material 'gold'", Refusal(game => game.Planet(planet => planet.Material = game.MaterialNamed("gold"))));
        Assert.Contains(
            "has material 9, but the content has no item", Refusal(game => game.Planet(planet => planet.Material = (Material)9)));

        static string Refusal(Action<GameBuilder> define) =>
            Assert.Throws<InvalidOperationException>(() => new GameDefinition(new InlineGame(define)).CreatePlanet(1, 8000)).Message;
    }

    private static ushort[] Read(string name, byte[] bytes) => HeightMapFile.Read(name, new MemoryStream(bytes)).Pixels;

    private static byte[] Png(int edge, byte bits, byte colourType, ushort[] values)
    {
        using var data = new MemoryStream();
        using (var zlib = new ZLibStream(data, CompressionLevel.Fastest))
        {
            foreach (var row in values.Chunk(Math.Max(1, values.Length / edge)))
                zlib.Write([0, .. row.SelectMany(value => (byte[])[(byte)(value >> 8), (byte)value])]);
        }

        byte[] header = [.. Number(edge), .. Number(edge), bits, colourType, 0, 0, 0];
        return [137, .. "PNG\r\n\u001a\n"u8, .. Chunk("IHDR"u8, header), .. Chunk("IDAT"u8, data.ToArray()), .. Chunk("IEND"u8, [])];

        static byte[] Number(int value) => BitConverter.GetBytes(BinaryPrimitives.ReverseEndianness(value));

        // The decoder does not check the CRC.
        static byte[] Chunk(ReadOnlySpan<byte> type, byte[] content) => [.. Number(content.Length), .. type, .. content, 0, 0, 0, 0];
    }
}
