using System.Text;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Reports what handlers log and throw, at a rate that the server's log can take.</summary>
internal sealed class HandlerLog(ServerWorld world)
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
        var isRepeat = _failedTicks.TryGetValue(handler, out var tick) && world.Tick - tick < TicksPerFailure;
        if (!isRepeat)
            _failedTicks[handler] = world.Tick;
        world.Output.Requests.Add(new HandlerFailed(handler, self, cause) { IsRepeat = isRepeat });
    }

    public void Waits(string handler, EntityId self, string condition)
    {
        if (_waitedTicks.TryGetValue(handler, out var tick) && world.Tick - tick < TicksPerFailure)
            return;

        _waitedTicks[handler] = world.Tick;
        world.Output.Requests.Add(new HandlerLogged(handler, self, $"The handler waits until {condition}."));
    }

    /// <summary>Like <see cref="Waits"/>, for a wait that is usually short. It is reported once it has recurred for ten seconds.</summary>
    public void KeepsWaiting(string handler, EntityId self, string condition)
    {
        var first = _waits.TryGetValue(handler, out var wait) && world.Tick - wait.Last < TicksPerFailure ? wait.First : world.Tick;
        _waits[handler] = (first, world.Tick);
        if (world.Tick - first >= TicksPerFailure)
            Waits(handler, self, condition);
    }

    public void Write(string handler, EntityId self, string text)
    {
        var (second, lines) = _lines.GetValueOrDefault(handler);
        var now = world.Tick / ProtocolLimits.TickRate;
        lines = second == now ? lines + 1 : 1;
        _lines[handler] = (now, lines);
        if (lines <= LinesPerSecondMax)
            world.Output.Requests.Add(new HandlerLogged(handler, self, OneLine(text)));
        else if (lines == LinesPerSecondMax + 1)
            world.Output.Requests.Add(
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
