using System.Text;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Reports what handlers log and throw, at a rate that the server's log can take.</summary>
internal sealed class HandlerLog(TickContext context)
{
    public const int LinesPerSecondMax = 20;
    public const int CharactersMax = 500;

    private const uint TicksPerFailure = 10 * ProtocolLimits.TickRate;

    private readonly Dictionary<string, uint> _failedTicks = new(StringComparer.Ordinal);
    private readonly Dictionary<string, uint> _waitedTicks = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (uint First, uint Last)> _waits = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (uint Second, int Lines)> _lines = new(StringComparer.Ordinal);

    public void Failed(string handler, EntityId self, Exception cause)
    {
        var isRepeat = _failedTicks.TryGetValue(handler, out var tick) && context.Tick - tick < TicksPerFailure;
        if (!isRepeat)
            _failedTicks[handler] = context.Tick;
        context.Output.Requests.Add(new HandlerFailed(handler, self, cause) { IsRepeat = isRepeat });
    }

    public void Waits(string handler, EntityId self, string condition)
    {
        if (_waitedTicks.TryGetValue(handler, out var tick) && context.Tick - tick < TicksPerFailure)
            return;

        _waitedTicks[handler] = context.Tick;
        context.Output.Requests.Add(new HandlerLogged(handler, self, $"The handler waits until {condition}."));
    }

    /// <summary>Like <see cref="Waits"/>, for a wait that is usually short. It is reported once it has recurred for ten seconds.</summary>
    public void KeepsWaiting(string handler, EntityId self, string condition)
    {
        var first = _waits.TryGetValue(handler, out var wait) && context.Tick - wait.Last < TicksPerFailure ? wait.First : context.Tick;
        _waits[handler] = (first, context.Tick);
        if (context.Tick - first >= TicksPerFailure)
            Waits(handler, self, condition);
    }

    public void Write(string handler, EntityId self, string text)
    {
        var (second, lines) = _lines.GetValueOrDefault(handler);
        var now = context.Tick / ProtocolLimits.TickRate;
        lines = second == now ? lines + 1 : 1;
        _lines[handler] = (now, lines);
        if (lines <= LinesPerSecondMax)
            context.Output.Requests.Add(new HandlerLogged(handler, self, OneLine(text)));
        else if (lines == LinesPerSecondMax + 1)
            context.Output.Requests.Add(
                new HandlerLogged(handler, self, $"(more than {LinesPerSecondMax} lines in this second are left out)"));
    }

    // The text may be a player's, and must not pass for further lines or steer a terminal.
    private static string OneLine(string text)
    {
        var line = new StringBuilder();
        foreach (var character in text.AsSpan(0, Math.Min(text.Length, CharactersMax)).EnumerateRunes())
            line.Append(ShortText.IsControl(character) ? " " : character.ToString());
        return line.Append(text.Length > CharactersMax ? "…" : "").ToString();
    }
}

/// <summary>One of the game's handlers threw or exceeded a limit, and changed nothing.</summary>
/// <param name="Handler">Its name.</param>
/// <param name="Entity">What it ran on.</param>
/// <param name="Cause">What it threw.</param>
public sealed record HandlerFailed(string Handler, EntityId Entity, Exception Cause) : SimulationEvent
{
    /// <summary>Whether a failure of this handler was reported in the last ten seconds, so that this one only needs counting.</summary>
    public bool IsRepeat { get; init; }
}

/// <summary>A handler of the game has written a line to the log.</summary>
/// <param name="Handler">Its name.</param>
/// <param name="Entity">What it ran on.</param>
/// <param name="Text">One line, without control characters.</param>
public sealed record HandlerLogged(string Handler, EntityId Entity, string Text) : SimulationEvent;
