namespace PlanetarySurvival.Simulation.Chat;

/// <summary>A ring of the newest lines that this server knows, each once, in the order of their arrival. Positions only rise.</summary>
internal sealed class ChatHistory
{
    private const int Capacity = 2048;

    private readonly SpokenLine[] _lines = new SpokenLine[Capacity];
    private readonly Dictionary<ChatId, long> _positions = [];

    /// <summary>The position of the oldest line.</summary>
    public long Start => Math.Max(0, End - Capacity);

    /// <summary>The position that the next line gets.</summary>
    public long End { get; private set; }

    public ref readonly SpokenLine this[long position] => ref _lines[position % Capacity];

    public SpokenLine? Find(in ChatId id) => _positions.TryGetValue(id, out var position) ? this[position] : null;

    /// <summary>Appends a line, unless it is known.</summary>
    public void Add(in SpokenLine line)
    {
        if (line.HasId && !_positions.TryAdd(line.Id, End))
            return;

        _positions.Remove(this[End].Id);
        _lines[End++ % Capacity] = line;
    }
}

/// <summary>A chat line, where it was said, and when this server learned of it. A line from a server without numbered chat has the number 0.</summary>
internal readonly record struct SpokenLine(NumberedLine Message, WorldPosition Place, uint Tick)
{
    public bool HasId => Message.Number != 0;

    public ChatId Id => new(Message.Line.Player, Message.Stream, Message.Number);
}
