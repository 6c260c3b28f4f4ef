using System.Buffers.Binary;
using System.Text;

namespace PlanetarySurvival.GameServer.Query;

/// <summary>What a server browser asks over UDP, by its byte in the request.</summary>
internal enum SourceQuestion : byte
{
    /// <summary>A2S_INFO: name, players, version.</summary>
    Info = 0x54,

    /// <summary>A2S_PLAYER: one entry for each player.</summary>
    Players = 0x55,

    /// <summary>A2S_RULES: names and values.</summary>
    Rules = 0x56,
}

/// <summary>A server as a browser shows it.</summary>
internal readonly record struct ListedServer(string Name, string Map, string Version, int Players, int PlayersMax, ushort Port);

/// <summary>
/// The bytes of Valve's server queries (A2S), as "Server queries" in Valve's developer wiki describes them. Every datagram begins with -1, or with -2 if it
/// is a part of a longer answer. Numbers are little-endian, texts end with a zero byte.
/// </summary>
internal static class SourceQuery
{
    /// <summary>Bytes of a datagram; longer answers are sent in parts.</summary>
    public const int DatagramBytesMax = 1260;

    private const int PartHeaderBytes = 12;
    private const ushort PartBytesMax = DatagramBytesMax - PartHeaderBytes;
    private const int PlayersMax = 255;
    private const byte HasPort = 0x80;

    /// <summary>
    /// Reads a question. Without a challenge, or with -1 or 0 as old browsers send it, <paramref name="challenge"/> is -1. Trailing bytes are ignored,
    /// because some clients pad their requests.
    /// </summary>
    public static bool TryRead(ReadOnlySpan<byte> datagram, out SourceQuestion question, out uint challenge)
    {
        (question, challenge) = (default, uint.MaxValue);
        if (datagram.Length < 5 || BinaryPrimitives.ReadInt32LittleEndian(datagram) != -1)
            return false;

        question = (SourceQuestion)datagram[4];
        var rest = datagram[5..];
        if (question == SourceQuestion.Info)
        {
            if (!rest.StartsWith("Source Engine Query\0"u8))
                return false;
            rest = rest["Source Engine Query\0".Length..];
        }
        else if (question is not (SourceQuestion.Players or SourceQuestion.Rules))
        {
            return false;
        }

        if (rest.Length >= 4 && BinaryPrimitives.ReadUInt32LittleEndian(rest) is var given and not 0)
            challenge = given;
        return true;
    }

    /// <summary>Asks for the question once more, with this number.</summary>
    public static byte[] Challenge(uint challenge) => Write('A', writer => writer.Write(challenge));

    /// <summary>Answers <see cref="SourceQuestion.Info"/>.</summary>
    public static byte[] Info(in ListedServer info)
    {
        var server = info;
        return Write('I', writer =>
        {
            writer.Write((byte)17); // the protocol's version, as all Source servers say it
            Text(writer, server.Name);
            Text(writer, server.Map);
            Text(writer, "planetary-survival");
            Text(writer, "Planetary Survival");
            writer.Write((ushort)0); // no application id of Steam
            writer.Write((byte)Math.Min(server.Players, byte.MaxValue));
            writer.Write((byte)Math.Min(server.PlayersMax, byte.MaxValue));
            writer.Write((byte)0); // bots are players to us
            writer.Write((byte)'d'); // dedicated
            writer.Write((byte)(OperatingSystem.IsWindows() ? 'w' : OperatingSystem.IsMacOS() ? 'm' : 'l'));
            writer.Write((byte)0); // needs no password of its own
            writer.Write((byte)0); // no VAC
            Text(writer, server.Version);
            writer.Write(HasPort);
            writer.Write(server.Port);
        });
    }

    /// <summary>Answers <see cref="SourceQuestion.Players"/> with an empty entry for each player.</summary>
    public static byte[] Players(int count) => Write('D', writer =>
    {
        writer.Write((byte)Math.Min(count, PlayersMax));
        for (var i = 0; i < Math.Min(count, PlayersMax); i++)
        {
            writer.Write((byte)0);
            Text(writer, "");
            writer.Write(0); // score
            writer.Write(0f); // seconds
        }
    });

    /// <summary>Answers <see cref="SourceQuestion.Rules"/>.</summary>
    public static byte[] Rules(IReadOnlyCollection<KeyValuePair<string, string>> rules) => Write('E', writer =>
    {
        writer.Write((ushort)rules.Count);
        foreach (var (name, value) in rules)
        {
            Text(writer, name);
            Text(writer, value);
        }
    });

    /// <summary>The datagrams of an answer: itself, or its parts if it is too long for one.</summary>
    /// <param name="answer">Whole.</param>
    /// <param name="id">Tells the parts of one answer from those of another.</param>
    public static IEnumerable<byte[]> Datagrams(byte[] answer, int id)
    {
        if (answer.Length <= DatagramBytesMax)
            return [answer];

        var parts = answer.Chunk(PartBytesMax).ToArray();
        return parts.Select((part, number) =>
        {
            var datagram = new byte[PartHeaderBytes + part.Length];
            BinaryPrimitives.WriteInt32LittleEndian(datagram, -2);
            BinaryPrimitives.WriteInt32LittleEndian(datagram.AsSpan(4), id & int.MaxValue); // the highest bit would say that it is compressed
            (datagram[8], datagram[9]) = ((byte)parts.Length, (byte)number);
            BinaryPrimitives.WriteUInt16LittleEndian(datagram.AsSpan(10), PartBytesMax);
            part.CopyTo(datagram, PartHeaderBytes);
            return datagram;
        });
    }

    private static byte[] Write(char kind, Action<BinaryWriter> write)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        writer.Write(-1);
        writer.Write((byte)kind);
        write(writer);
        return stream.ToArray();
    }

    private static void Text(BinaryWriter writer, string text)
    {
        writer.Write(Encoding.UTF8.GetBytes(text.Replace('\0', ' ')));
        writer.Write((byte)0);
    }
}
