using System.Numerics;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>How promptly and actively a client steers its player. Only the player's present server knows it.</summary>
internal sealed class Attendance
{
    /// <summary>More than the tracking noise of a headset that lies on a table.</summary>
    private const float HeadMetresMin = 0.1f;

    /// <summary>The ground stops the fastest body in 1.5 s.</summary>
    private const int SlideSteps = 2 * ProtocolLimits.TickRate;

    /// <summary>One tick in so many is forgiven, or the stalls of a client that is pushed all the time would add up for ever.</summary>
    private const int TicksPerForgiven = 8;

    private Vector3 _head;
    private int _slideStepsLeft;

    /// <summary>Ticks less inputs since an input last left it on the ground or in water, and not knocked back.</summary>
    public int TicksBehind { get; set; }

    /// <summary>Whether a push is pending, or may still be moving it.</summary>
    public bool IsKnockedBack => _slideStepsLeft > 0;

    /// <summary>When the player last moved, acted or spoke.</summary>
    public uint ActiveTick { get; set; }

    public void NotePush() => _slideStepsLeft = SlideSteps;

    /// <summary>Notes a step of its body, with or without an input.</summary>
    public void NoteStep(BodyFlags after)
    {
        if (IsKnockedBack && IsSupported(after))
            _slideStepsLeft--;
    }

    public void NoteInput(in PlayerInput input, BodyFlags after, uint tick)
    {
        TicksBehind = IsKnockedBack ? Math.Clamp(TicksBehind - (tick % TicksPerForgiven == 0 ? 2 : 1), 0, Mobility.GraceInputs)
            : IsSupported(after) ? 0
            : Math.Max(TicksBehind - 1, 0);
        if (input is not { Right: 0, Forward: 0, Buttons: PlayerButtons.None or PlayerButtons.Run, Action.Kind: PlayerActionKind.None })
            ActiveTick = tick;
    }

    public void NoteHead(Vector3 head, uint tick)
    {
        if (Vector3.Distance(head, _head) < HeadMetresMin)
            return;

        _head = head;
        ActiveTick = tick;
    }

    private static bool IsSupported(BodyFlags flags) => (flags & (BodyFlags.OnGround | BodyFlags.InWater)) != 0;
}
