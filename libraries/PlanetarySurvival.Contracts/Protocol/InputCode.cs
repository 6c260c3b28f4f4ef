using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// The bit stream of an <see cref="InputRun"/>: each input without its action, as a delta against the one before. A head turns smoothly,
/// so yaw and pitch are expected to change as much as they did last.
/// </summary>
internal struct InputCode
{
    /// <summary>An upper bound on the bytes that one input adds, the stream's last byte included.</summary>
    public const int BytesMax = 12;

    private PlayerInput _last;
    private short _yawStep;
    private short _pitchStep;
    private bool _hasLast;

    public void Write(ref BitWriter bits, in PlayerInput input)
    {
        var buttons = input.Buttons & ~PlayerButtons.Act;
        var hasSameControls = (input.Right, input.Forward, buttons) == (_last.Right, _last.Forward, _last.Buttons);
        bits.Bit(!hasSameControls);
        if (!hasSameControls)
        {
            EntityCode.Rest.Write(ref bits, count: 2, (sbyte)(input.Right - _last.Right), (sbyte)(input.Forward - _last.Forward));
            bits.Bit(buttons != _last.Buttons);
            if (buttons != _last.Buttons)
                bits.Write((byte)buttons, 8);
        }

        int yaw = (short)(input.Yaw - _last.Yaw - _yawStep), pitch = (short)(input.Pitch - _last.Pitch - _pitchStep);
        bits.Bit((yaw | pitch) != 0);
        if ((yaw | pitch) != 0)
            EntityCode.Turns.Write(ref bits, count: 2, yaw, pitch);
        Follow(input with { Buttons = buttons });
    }

    public PlayerInput Read(ref BitReader bits)
    {
        Span<int> change = stackalloc int[2];
        var input = _last with { Yaw = (ushort)(_last.Yaw + _yawStep), Pitch = (short)(_last.Pitch + _pitchStep) };
        if (bits.Bit())
        {
            EntityCode.Rest.Read(ref bits, change);
            var buttons = bits.Bit() ? (PlayerButtons)bits.Read(8) & ~PlayerButtons.Act : input.Buttons;
            input = input with { Right = (sbyte)(input.Right + change[0]), Forward = (sbyte)(input.Forward + change[1]) };
            input = input with { Buttons = buttons };
        }

        if (bits.Bit())
        {
            EntityCode.Turns.Read(ref bits, change);
            input = input with { Yaw = (ushort)(input.Yaw + change[0]), Pitch = (short)(input.Pitch + change[1]) };
        }

        Follow(input);
        return input;
    }

    private void Follow(in PlayerInput input)
    {
        if (_hasLast)
        {
            _yawStep = (short)(input.Yaw - _last.Yaw);
            _pitchStep = (short)(input.Pitch - _last.Pitch);
        }

        _last = input;
        _hasLast = true;
    }
}
