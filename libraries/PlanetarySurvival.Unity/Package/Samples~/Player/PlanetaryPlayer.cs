using PlanetarySurvival.Engine;
using UnityEngine;
#if !ENABLE_LEGACY_INPUT_MANAGER
using UnityEngine.InputSystem;
#endif

/// <summary>For the camera. It logs in, draws the world, walks and turns with the arrow keys, and digs on a click.</summary>
public sealed class PlanetaryPlayer : PlanetaryHost
{
    private const float DegreesPerSecond = 90;

    private void Update()
    {
        ReadInput(out var turn, out var forward, out var digs);
        Turn(DegreesPerSecond * turn * Time.unscaledDeltaTime);
        if (!Advance(new Controls { Forward = forward, Look = (Upright * Vector3.forward).ToPlanetary() }, out var player))
            return;

        // The view has the host's own rotation, which no step of the simulation delays.
        transform.SetPositionAndRotation(player.Avatar.Poses.Head.Position.ToUnity(), Upright);
        if (digs)
            Dig(transform.position, transform.forward - transform.up, Hand.Right);
    }

    // Each input system throws or is missing unless the project's Active Input Handling includes it.
    private static void ReadInput(out float turn, out float forward, out bool digs)
    {
#if ENABLE_LEGACY_INPUT_MANAGER
        turn = Axis(Input.GetKey(KeyCode.LeftArrow), Input.GetKey(KeyCode.RightArrow));
        forward = Axis(Input.GetKey(KeyCode.DownArrow), Input.GetKey(KeyCode.UpArrow));
        digs = Input.GetMouseButtonDown(0);
#else
        var keys = Keyboard.current;
        turn = keys == null ? 0 : Axis(keys.leftArrowKey.isPressed, keys.rightArrowKey.isPressed);
        forward = keys == null ? 0 : Axis(keys.downArrowKey.isPressed, keys.upArrowKey.isPressed);
        digs = Mouse.current != null && Mouse.current.leftButton.wasPressedThisFrame;
#endif
    }

    private static float Axis(bool negative, bool positive) => (positive ? 1 : 0) - (negative ? 1 : 0);
}
