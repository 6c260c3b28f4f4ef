using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Views;

/// <summary>
/// Walks the body after the headset, by adding to the movement axes of each input. It keeps the body's position within the play area and advances it by
/// what that walk achieved, so the play area stays still in the world.
/// </summary>
internal sealed class RoomScale
{
    // Nodding and looking around do not move the feet.
    private const float SlackMetres = 0.2f;

    // If the body is blocked, a head farther away than this pushes the play area back. Servers allow 0.6 m.
    private const float LeanMetres = 0.5f;

    // The speeds of a full movement axis.
    private const float WalkMetresPerSecond = 4;
    private const float RunMetresPerSecond = 7;

    // Speed per metre of distance. Neither it nor the speed-up asks for more than the body's acceleration, so a free body does exactly as told.
    private const float GainPerSecond = 8;
    private const float SpeedChangePerStep = 0.4f;

    private const float RoundingMetres = 0.0005f;

    // A head that goes farther between two poses has been recentred, or has lost or found its tracking.
    private const float JumpMetresMin = 0.15f;
    private const float HeadMetresPerSecondMax = 5;

    private (Vector3 Head, TimeSpan At) _tracked;
    private bool _expectsJump;

    // All in the play area's space, on its floor.
    private Vector3? _head;
    private Vector3 _feet;
    private Vector3 _velocity;
    private Vector3 _wanted;
    private Vector3 _stepped;

    private Quaternion _rotation = Quaternion.Identity;
    private bool _isSteered;

    /// <summary>Takes the headset's position in the play area. The first one puts the body under it.</summary>
    public void Track(Quaternion rotation, Vector3 head, TimeSpan now)
    {
        if (!float.IsFinite(head.X + head.Z + rotation.LengthSquared()) || rotation.LengthSquared() == 0)
            return;

        var reach = JumpMetresMin + HeadMetresPerSecondMax * Math.Abs((now - _tracked.At).TotalSeconds);
        var hasJumped = _expectsJump || Vector3.Distance(head, _tracked.Head) > reach;
        _tracked = (head, now);
        _expectsJump = false;
        head.Y = 0;
        rotation = Quaternion.Normalize(rotation);
        if (_head is not { } former)
            _feet = head;
        else if (hasJumped)
            Rebase(former, head, Quaternion.Conjugate(rotation) * _rotation);
        _head = head;
        _rotation = rotation;
    }

    /// <summary>The next position of the headset is the same place in the world as the last one.</summary>
    public void ExpectJump() => _expectsJump = true;

    /// <summary>The body's placement in the play area, given its rotation in the world.</summary>
    public Placement Body(Quaternion facing) => new(_feet, Quaternion.Conjugate(_rotation) * facing);

    /// <summary>The play area's placement in the scene, for a body that is drawn at a fraction of the last step.</summary>
    public Placement PlayArea(Vector3 drawnFeet, float part) => new(drawnFeet - Vector3.Transform(_feet - _stepped * (1 - part), _rotation), _rotation);

    /// <summary>Returns the input with the walk towards the head added. In the air it adds nothing, because that would brake a jump.</summary>
    public PlayerInput Steer(in PlayerInput input, WorldPosition place, BodyFlags flags)
    {
        _wanted = Vector3.Zero;
        if (_head is not { } head || (flags & BodyFlags.OnGround) == 0)
        {
            _velocity = Vector3.Zero;
            return input;
        }

        var gap = head - _feet;
        var velocity = Limit((gap - Limit(gap, SlackMetres)) * GainPerSecond, WalkMetresPerSecond);
        _velocity += Limit(velocity - _velocity, SpeedChangePerStep);

        var facing = Body(Upright.Facing(place, input.Yaw)).Rotation;
        var speedPerUnit = ((input.Buttons & PlayerButtons.Run) != 0 ? RunMetresPerSecond : WalkMetresPerSecond) / sbyte.MaxValue;
        var axes = Vector3.Transform(_velocity, Quaternion.Conjugate(facing)) / speedPerUnit;
        axes = new Vector3(MathF.Truncate(axes.X), 0, MathF.Truncate(axes.Z));
        _wanted = Vector3.Transform(axes * (speedPerUnit / ProtocolLimits.TickRate), facing) with { Y = 0 };
        _isSteered = input.Right != 0 || input.Forward != 0;
        return axes == Vector3.Zero ? input : input with { Right = Axis(input.Right + axes.X), Forward = Axis(input.Forward + axes.Z) };
    }

    /// <summary>Takes the metres by which the last input moved the body in the world.</summary>
    public void Step(Vector3 metres)
    {
        var moved = Vector3.Transform(metres, Quaternion.Conjugate(_rotation)) with { Y = 0 };
        var wanted = _wanted.Length();

        // Movement by the stick, and what is left of it, carries the play area along.
        _stepped = wanted == 0 || _isSteered || moved.Length() > wanted + RoundingMetres ? _wanted : moved;
        if (Vector3.Dot(_stepped, _wanted) < 0.9f * wanted * wanted)
        {
            var gap = _head!.Value - _feet - _stepped;
            _stepped += Limit(gap - Limit(gap, LeanMetres), wanted);
        }

        _feet += _stepped;
    }

    /// <summary>A step passed without an input.</summary>
    public void StandStill() => _stepped = Vector3.Zero;

    // Moves the play area's space under the player, so that nothing changes in the world.
    private void Rebase(Vector3 formerHead, Vector3 head, Quaternion turn)
    {
        _feet = head + Turned(_feet - formerHead);
        _velocity = Turned(_velocity);
        _stepped = Turned(_stepped);

        Vector3 Turned(Vector3 vector) => Vector3.Transform(vector, turn) with { Y = 0 };
    }

    private static Vector3 Limit(Vector3 vector, float length) => vector.Length() > length ? Vector3.Normalize(vector) * length : vector;

    private static sbyte Axis(float value) => (sbyte)Math.Clamp(value, -sbyte.MaxValue, sbyte.MaxValue);
}
