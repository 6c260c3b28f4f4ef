using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>A line, and where it was said.</summary>
internal readonly record struct ForwardedLine(WorldPosition Place, NumberedLine Line) : IPeerFrame<ForwardedLine>
{
    public static byte Kind => 21;

    public static int VariableBytes(in ForwardedLine frame) => NumberedLine.SizeMax;

    public static ForwardedLine Read(ref WireReader reader)
    {
        var place = reader.Place();
        if (!NumberedLine.TryRead(reader.Bytes(reader.Remaining), out var line))
            reader.Fail();
        return new(place, line);
    }

    public void Write(ref WireWriter writer)
    {
        Span<byte> line = stackalloc byte[NumberedLine.SizeMax];
        writer.Put(Place).Bytes(line[..Line.Write(line)]);
    }
}

/// <summary>Tells a player's next server which recent lines to leave out, for a client that cannot drop duplicates itself.</summary>
internal readonly record struct ChatHandOver(PlayerId Player, HashSet<ChatId> Heard) : IPeerFrame<ChatHandOver>
{
    public static byte Kind => 22;

    public static int VariableBytes(in ChatHandOver frame) => 16 * frame.Heard.Count;

    public static ChatHandOver Read(ref WireReader reader)
    {
        var frame = new ChatHandOver(reader.Player(), []);
        while (reader is { Remaining: > 0, Failed: false })
            frame.Heard.Add(new ChatId(reader.Player(), reader.UInt32(), reader.UInt32()));
        return frame;
    }

    public void Write(ref WireWriter writer)
    {
        writer.Put(Player);
        foreach (var id in Heard)
            writer.Put(id.Player).Put(id.Stream).Put(id.Number);
    }
}

/// <summary>A server without the database asks for newer filters than its own. One that it lacks has the highest age.</summary>
internal readonly record struct ChatFiltersWanted(List<(PlayerId Player, uint AgeTicks)> Players) : IPeerFrame<ChatFiltersWanted>
{
    public const int PlayersMax = 1024;

    public static byte Kind => 35;

    public static int VariableBytes(in ChatFiltersWanted frame) => 12 * frame.Players.Count;

    public static ChatFiltersWanted Read(ref WireReader reader)
    {
        var frame = new ChatFiltersWanted([]);
        while (reader is { Remaining: > 0, Failed: false })
            frame.Players.Add((reader.Player(), reader.UInt32()));
        return frame;
    }

    public void Write(ref WireWriter writer)
    {
        foreach (var (player, ageTicks) in Players)
            writer.Put(player).Put(ageTicks);
    }
}

/// <summary>One answer to that, with the ticks since the filter was read from the database.</summary>
internal readonly record struct ChatFilterCopy(PlayerId Player, uint AgeTicks, ChatFilter Filter) : IPeerFrame<ChatFilterCopy>
{
    public static byte Kind => 36;

    public static int VariableBytes(in ChatFilterCopy frame) => 8 * frame.Filter.Blocked.Count();

    public static ChatFilterCopy Read(ref WireReader reader)
    {
        var blocked = new List<PlayerId>();
        var frame = new ChatFilterCopy(reader.Player(), reader.UInt32(), new ChatFilter(reader.Bool(), blocked));
        while (reader is { Remaining: > 0, Failed: false })
            blocked.Add(reader.Player());
        return frame;
    }

    public void Write(ref WireWriter writer)
    {
        writer.Put(Player).Put(AgeTicks).Put(Filter.IsMuted);
        foreach (var blocked in Filter.Blocked)
            writer.Put(blocked);
    }
}

/// <summary>The recent chat of a player who was handed over, as evidence for its reports.</summary>
internal readonly record struct HeardLineList(PlayerId Listener, List<HeardLine> Lines) : IPeerFrame<HeardLineList>
{
    public static byte Kind => 40;

    public static int VariableBytes(in HeardLineList frame) => frame.Lines.Count * (25 + ProtocolLimits.ChatBytesMax);

    public static HeardLineList Read(ref WireReader reader)
    {
        var frame = new HeardLineList(reader.Player(), []);
        while (reader is { Remaining: > 0, Failed: false } && frame.Lines.Count < HeardLines.LinesMax)
            frame.Lines.Add(new(reader.Int64(), reader.UInt32(), reader.UInt32(), reader.Player(), reader.Text(ProtocolLimits.ChatBytesMax)));
        return frame;
    }

    public void Write(ref WireWriter writer)
    {
        writer.Put(Listener);
        foreach (var line in Lines)
            writer.Put((ulong)line.UnixMilliseconds).Put(line.Stream).Put(line.Number).Put(line.Speaker).Text(line.Text);
    }
}
