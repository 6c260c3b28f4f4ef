using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>A server without the database asks a peer for the filters that are newer than its own.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind     35
///      1  12*n  Players  each its id (8), and the ticks since the sender's filter was read (4); all ones if it has none
/// </code></remarks>
internal readonly record struct ChatFiltersWanted(List<(PlayerId Player, uint AgeTicks)> Players)
{
    public const int PlayersMax = 1024;

    public int Size => 1 + 12 * Players.Count;

    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)PeerFrameKind.ChatFiltersWanted);
        foreach (var (player, ageTicks) in Players)
        {
            writer.UInt64(player.Value);
            writer.UInt32(ageTicks);
        }

        return writer.Length;
    }

    public static bool TryRead(ReadOnlySpan<byte> frame, out ChatFiltersWanted wanted)
    {
        var reader = new WireReader(frame);
        var isKind = reader.Byte() == (byte)PeerFrameKind.ChatFiltersWanted;
        wanted = new ChatFiltersWanted([]);
        while (isKind && reader is { Remaining: > 0, Failed: false })
            wanted.Players.Add((new PlayerId(reader.UInt64()), reader.UInt32()));
        return isKind && reader.Complete;
    }
}

/// <summary>One answer to <see cref="ChatFiltersWanted"/>.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind      36
///      1     8  Player
///      9     4  AgeTicks  since it was read from the database
///     13     1  IsMuted
///     14   8*n  Blocked
/// </code></remarks>
internal readonly record struct ChatFilterCopy(PlayerId Player, uint AgeTicks, ChatFilter Filter)
{
    public int Size => 14 + 8 * Filter.Blocked.Count();

    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)PeerFrameKind.ChatFilterCopy);
        writer.UInt64(Player.Value);
        writer.UInt32(AgeTicks);
        writer.Byte(Filter.IsMuted ? (byte)1 : (byte)0);
        foreach (var blocked in Filter.Blocked)
            writer.UInt64(blocked.Value);
        return writer.Length;
    }

    public static bool TryRead(ReadOnlySpan<byte> frame, out ChatFilterCopy copy)
    {
        var reader = new WireReader(frame);
        var isKind = reader.Byte() == (byte)PeerFrameKind.ChatFilterCopy;
        var blocked = new List<PlayerId>();
        copy = new ChatFilterCopy(new PlayerId(reader.UInt64()), reader.UInt32(), new ChatFilter(reader.Byte() != 0, blocked));
        while (isKind && reader is { Remaining: > 0, Failed: false })
            blocked.Add(new PlayerId(reader.UInt64()));
        return isKind && reader.Complete;
    }
}
