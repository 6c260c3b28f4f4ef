using System.Globalization;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Pacing;

/// <summary>Measures how often the game calls <see cref="GameClient.Step"/>, and describes a rate that stays wrong.</summary>
internal sealed class StepRate
{
    private const double Right = ProtocolLimits.TickRate;
    private const double Tolerance = 0.03;

    // A hitch spoils one window, and the catching up after it the next.
    private const int WrongWindowsMin = 3;

    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan GapMax = TimeSpan.FromMilliseconds(250);

    private TimeSpan _calledAt;
    private (int Calls, TimeSpan Time) _open;
    private (int Calls, TimeSpan Time) _closed;
    private int _wrongWindows;

    /// <summary>The wrong rate and its effect; none while the rate is right.</summary>
    public ClientProblem Warning { get; private set; } = ClientProblem.None;

    /// <summary>Counts a call.</summary>
    public void Count(TimeSpan now)
    {
        var gap = now - _calledAt;
        (_calledAt, _open) = (now, (_open.Calls + 1, _open.Time + (gap < GapMax ? gap : GapMax)));
        if (_open.Time < Window)
            return;

        var rate = _open.Calls / _open.Time.TotalSeconds;
        (_closed, _open) = (_open, default);
        _wrongWindows = Math.Abs(rate / Right - 1) > Tolerance ? _wrongWindows + 1 : 0;
        if (_wrongWindows == 0)
            Warning = ClientProblem.None;
        else if (_wrongWindows == WrongWindowsMin)
            Warning = new ClientProblem(ProblemReason.WrongStepRate, Describe(rate));
    }

    /// <summary>Adds the measured rate to a disconnect for invalid input, if the rate explains it.</summary>
    public ClientProblem Explain(ClientProblem problem)
    {
        if (problem.Reason != ProblemReason.RulesBroken)
            return problem;

        var rate = (_closed.Calls + _open.Calls) / (_closed.Time + _open.Time).TotalSeconds;
        return double.IsFinite(rate) && rate > Right + 0.5 ? problem with { Text = $"{problem.Text} {Describe(rate)}" } : problem;
    }

    private static string Describe(double rate)
    {
        var effect = rate > Right
            ? "which servers treat as cheating"
            : string.Create(CultureInfo.InvariantCulture, $"so the player moves at {rate / Right:0.0#} times the normal speed");
        return string.Create(CultureInfo.InvariantCulture,
            $"The game calls Step {rate:0} times a second instead of {Right}, {effect}. Call Update once per frame instead; it works at any frame rate.");
    }
}
