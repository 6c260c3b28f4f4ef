namespace PlanetarySurvival.Simulator;

/// <summary>
/// What happens next, and nothing else: true time in microseconds, and one source of chance. The same seed gives the same events in the same order.
/// </summary>
internal sealed class Timeline(int seed, TextWriter? trace)
{
    public const long Millisecond = 1000;
    public const long Second = 1_000_000;

    private readonly PriorityQueue<Action, (long At, long Order)> _events = new();
    private readonly Random _random = new(seed);
    private long _order;

    /// <summary>True time; every process has a clock of its own.</summary>
    public long Now { get; private set; }

    /// <summary>The true time of day. A test may set it ahead.</summary>
    public DateTimeOffset Date { get => field.AddTicks(10 * Now); set => field = value.AddTicks(-10 * Now); } =
        new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>By how much the time of day is wrong on the machines of these processes.</summary>
    public Dictionary<string, TimeSpan> DateErrors { get; } = [];

    /// <summary>By what share the clock of a process may run fast or slow.</summary>
    public double ClockError { get; init; }

    /// <summary>Where the story is written, if anybody wants to read it.</summary>
    public TextWriter? Story { get; } = trace;

    public void After(long microseconds, Action action) => At(Now + microseconds, action);

    public void At(long moment, Action action) => _events.Enqueue(action, (Math.Max(moment, Now), _order++));

    /// <summary>Lets everything happen that is due until a moment, or until there is a reason to stop.</summary>
    public void RunUntil(long end, Func<bool> stop)
    {
        while (!stop() && _events.TryPeek(out _, out var next) && next.At <= end)
        {
            var action = _events.Dequeue();
            Now = next.At;
            action();
        }

        if (!stop())
            Now = end;
    }

    public bool Chance(double probability) => _random.NextDouble() < probability;

    public long Between(long least, long most) => least + (long)((most - least) * _random.NextDouble());

    public int Pick(int count) => _random.Next(count);

    public double Between(double least, double most) => least + (most - least) * _random.NextDouble();

    /// <summary>An id that this seed makes at this point.</summary>
    public Guid Id()
    {
        Span<byte> bytes = stackalloc byte[16];
        _random.NextBytes(bytes);
        return new Guid(bytes);
    }

    /// <summary>A line of the story, with its moment.</summary>
    public void Tell(string line) => Story?.WriteLine($"{Now / 1e6,9:0.000000}  {line}");
}
