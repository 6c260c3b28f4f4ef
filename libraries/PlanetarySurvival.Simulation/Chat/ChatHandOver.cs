using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Tells a player's next server which recent lines to leave out, for a client that cannot drop duplicates itself.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    22
///      1     8  Player
///      9  16*n  Heard   speaker (8), stream (4) and number (4)
/// </code></remarks>
internal readonly record struct ChatHandOver(PlayerId Player, HashSet<ChatId> Heard)
{
    public int Size => 9 + 16 * Heard.Count;

    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)PeerFrameKind.ChatHandOver);
        writer.UInt64(Player.Value);
        foreach (var id in Heard)
        {
            writer.UInt64(id.Player.Value);
            writer.UInt32(id.Stream);
            writer.UInt32(id.Number);
        }

        return writer.Length;
    }

    public static bool TryRead(ReadOnlySpan<byte> frame, out ChatHandOver handOver)
    {
        var reader = new WireReader(frame[1..]);
        handOver = new ChatHandOver(new PlayerId(reader.UInt64()), []);
        while (reader is { Remaining: > 0, Failed: false })
            handOver.Heard.Add(new ChatId(new PlayerId(reader.UInt64()), reader.UInt32(), reader.UInt32()));
        return reader.Complete;
    }
}
