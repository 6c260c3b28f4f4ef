using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Pacing;

/// <summary>A fixed-timestep accumulator: turns frames at any rate into 90 inputs a second. It never runs ahead of the clock.</summary>
internal sealed class FixedSteps
{
    // The rest of a longer hitch is dropped: the player would jump, in a direction chosen afterwards.
    private const double CatchUpTicksMax = ProtocolLimits.TickRate / 4.0;

    private double? _framedAt;
    private double _due;
    private double _frameTicks = 1;
    private PlayerInput _frame;
    private PlayerButtons _unsentButtons;
    private PlayerAction _unsentAction;

    /// <summary>The interpolation fraction after all due steps were taken, 0 to 1.</summary>
    public float Part => (float)_due;

    /// <summary>When the last step was due, as a share of the time from the frame before to this one.</summary>
    public float LastStepShare => (float)Math.Clamp(1 - _due / _frameTicks, 0, 1);

    /// <summary>Adds a frame at a time in ticks. Returns whether a step is due.</summary>
    public bool Add(in PlayerInput input, double now)
    {
        now = Math.Max(now, _framedAt ?? now);
        _frameTicks = _framedAt is { } before ? Math.Min(now - before, CatchUpTicksMax) : 1;
        _due += _frameTicks;
        (_framedAt, _frame) = (now, input);
        _unsentButtons |= input.Buttons;
        if (input.Action.Kind != PlayerActionKind.None)
            _unsentAction = input.Action;
        return _due >= 1;
    }

    /// <summary>Takes the input of the next due step. The first one also carries the buttons and the action of the frames that had no step.</summary>
    public bool TryTake(out PlayerInput input)
    {
        input = _frame with { Buttons = _frame.Buttons | _unsentButtons, Action = _unsentAction };
        if (_due < 1)
            return false;

        _due--;
        (_unsentButtons, _unsentAction) = (PlayerButtons.None, default);
        return true;
    }
}
