using PlanetarySurvival.Engine;
using UnityEngine;
#if !ENABLE_LEGACY_INPUT_MANAGER
using UnityEngine.InputSystem;
#endif

/// <summary>
/// For the camera. It logs in, draws the world, and walks and turns with the arrow keys. A click harvests, strikes or digs; M mends and X
/// dismantles. B chooses the next piece, which a click then places.
/// </summary>
public sealed class PlanetaryPlayer : PlanetaryHost
{
    private const float DegreesPerSecond = 90;

    // The number of the piece to place; 0 for none.
    private int _piece;

    private enum Command
    {
        None,
        Use,
        NextPiece,
        Mend,
        Dismantle,
    }

    private void Update()
    {
        ReadInput(out var turn, out var forward, out var command);
        Turn(DegreesPerSecond * turn * Time.unscaledDeltaTime);
        if (!Advance(new Controls { Forward = forward, Look = (Upright * Vector3.forward).ToPlanetary() }, out var player))
            return;

        // The view has the host's own rotation, which no step of the simulation delays.
        transform.SetPositionAndRotation(player.Avatar.Poses.Head.Position.ToUnity(), Upright);
        if (command == Command.NextPiece)
            ChooseNextPiece();

        var from = transform.position.ToPlanetary();
        var aim = (transform.forward - 0.4f * transform.up).ToPlanetary();
        if (_piece != 0)
            Build(from, aim, command);
        else if (command == Command.Use || command == Command.Mend || command == Command.Dismantle)
            UseTool(from, aim, command);
    }

    private void ChooseNextPiece()
    {
        do
            _piece = (_piece + 1) % 256;
        while (_piece != 0 && Client.GetText(TextKind.Piece, (ulong)_piece) == null);
    }

    private void Build(Vec3 from, Vec3 aim, Command command)
    {
        if (!Client.TryGetSite(_piece, from, aim, out var site))
            return;

        Batches.DrawPreview(site);
        if (command == Command.Use)
            Client.Act(site.Action);
    }

    private void UseTool(Vec3 from, Vec3 aim, Command command)
    {
        var isHit = Client.PointAt(from, aim, out var target);
        if (isHit && target.Kind == SceneryKind.Piece)
        {
            var kind = command == Command.Use ? ActKind.StrikePiece : command == Command.Mend ? ActKind.MendPiece : ActKind.DismantlePiece;
            Client.Act(new BuiltInAction { Kind = kind, Target = target.Id });
        }
        else if (isHit && command == Command.Use)
        {
            Client.Act(new BuiltInAction { Kind = ActKind.Harvest, Target = target.Id });
        }
        else if (command == Command.Use)
        {
            Dig(transform.position, transform.forward - transform.up, Hand.Right);
        }
    }

    // Each input system throws or is missing unless the project's Active Input Handling includes it.
    private static void ReadInput(out float turn, out float forward, out Command command)
    {
#if ENABLE_LEGACY_INPUT_MANAGER
        turn = Axis(Input.GetKey(KeyCode.LeftArrow), Input.GetKey(KeyCode.RightArrow));
        forward = Axis(Input.GetKey(KeyCode.DownArrow), Input.GetKey(KeyCode.UpArrow));
        command = Input.GetMouseButtonDown(0) ? Command.Use
            : Input.GetKeyDown(KeyCode.B) ? Command.NextPiece
            : Input.GetKeyDown(KeyCode.M) ? Command.Mend
            : Input.GetKeyDown(KeyCode.X) ? Command.Dismantle
            : Command.None;
#else
        var keys = Keyboard.current;
        turn = keys == null ? 0 : Axis(keys.leftArrowKey.isPressed, keys.rightArrowKey.isPressed);
        forward = keys == null ? 0 : Axis(keys.downArrowKey.isPressed, keys.upArrowKey.isPressed);
        command = Mouse.current != null && Mouse.current.leftButton.wasPressedThisFrame ? Command.Use
            : keys == null ? Command.None
            : keys.bKey.wasPressedThisFrame ? Command.NextPiece
            : keys.mKey.wasPressedThisFrame ? Command.Mend
            : keys.xKey.wasPressedThisFrame ? Command.Dismantle
            : Command.None;
#endif
    }

    private static float Axis(bool negative, bool positive) => (positive ? 1 : 0) - (negative ? 1 : 0);
}
