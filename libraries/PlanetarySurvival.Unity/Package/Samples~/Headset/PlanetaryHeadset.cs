using System.Collections.Generic;
using PlanetarySurvival.Engine;
using UnityEngine;
using UnityEngine.XR;
using Hand = PlanetarySurvival.Engine.Hand;

/// <summary>
/// For an XR origin whose tracking origin is the floor. The left stick walks, the right one turns, A jumps, and each trigger digs. It needs
/// the sample Player. Unity's XR devices work with either input system.
/// </summary>
public sealed class PlanetaryHeadset : PlanetaryHost
{
    private const float SnapDegrees = 30;

    private static readonly Matrix4x4 HandShape = Matrix4x4.TRS(Vector3.zero, Quaternion.Euler(90, 0, 0), 0.06f * Vector3.one);

    private readonly List<XRInputSubsystem> _tracking = new List<XRInputSubsystem>();

    // In the play area. A device that is not tracked keeps its last pose.
    private Poses _poses;
    private bool _wasRecentred;
    private bool _wasTurning;
    private bool _wasLeftDigging;
    private bool _wasRightDigging;

    protected override Option Options => Option.Standalone;

    protected override void OnEnable()
    {
        base.OnEnable();
        _poses.Head = new Placement { Position = new Vec3(0, 1.7f, 0), Rotation = Quaternion.identity.ToPlanetary() };
        _poses.Left.Placement = _poses.Head;
        _poses.Right.Placement = _poses.Head;
        SubsystemManager.GetSubsystems(_tracking);
        foreach (var subsystem in _tracking)
            subsystem.trackingOriginUpdated += OnRecentred;
    }

    protected override void OnDisable()
    {
        foreach (var subsystem in _tracking)
            subsystem.trackingOriginUpdated -= OnRecentred;
        base.OnDisable();
    }

    private void Update()
    {
        var left = InputDevices.GetDeviceAtXRNode(XRNode.LeftHand);
        var right = InputDevices.GetDeviceAtXRNode(XRNode.RightHand);
        TrackHead();
        Track(left, ref _poses.Left.Placement);
        Track(right, ref _poses.Right.Placement);

        var turn = Stick(right).x;
        if (Begins(Mathf.Abs(turn) > (_wasTurning ? 0.3f : 0.7f), ref _wasTurning))
            Turn(SnapDegrees * Mathf.Sign(turn));

        var walk = Stick(left);
        var controls = new Controls
        {
            Right = walk.x,
            Forward = walk.y,
            Look = (Upright * _poses.Head.Rotation.ToUnity() * Vector3.forward).ToPlanetary(),
            Buttons = IsOn(right, CommonUsages.primaryButton) ? ButtonKind.Jump : ButtonKind.None,
        };
        Client.TrackInPlayArea(Upright.ToPlanetary(), _poses);
        if (!Advance(controls, out var player))
            return;

        transform.SetPositionAndRotation(player.PlayArea.Position.ToUnity(), player.PlayArea.Rotation.ToUnity());
        Use(Hand.Left, left, _poses.Left.Placement, ref _wasLeftDigging);
        Use(Hand.Right, right, _poses.Right.Placement, ref _wasRightDigging);
    }

    private void OnRecentred(XRInputSubsystem subsystem) => _wasRecentred = true;

    private void TrackHead()
    {
        var yaw = _poses.Head.Rotation.ToUnity().eulerAngles.y;
        Track(InputDevices.GetDeviceAtXRNode(XRNode.Head), ref _poses.Head);
        if (!_wasRecentred)
            return;

        // The client keeps the view's place, and this turn keeps its direction.
        _wasRecentred = false;
        Client.ResetPlayArea();
        Turn(yaw - _poses.Head.Rotation.ToUnity().eulerAngles.y);
    }

    private void Use(Hand hand, InputDevice controller, Placement placement, ref bool wasDigging)
    {
        var inScene = transform.localToWorldMatrix * placement.ToMatrix();
        Scenery.DrawCapsule(inScene * HandShape);
        if (Begins(IsOn(controller, CommonUsages.triggerButton), ref wasDigging))
            Dig(inScene.MultiplyPoint3x4(Vector3.zero), inScene.MultiplyVector(Vector3.forward), hand);
    }

    private static void Track(InputDevice device, ref Placement placement)
    {
        if (IsOn(device, CommonUsages.isTracked)
            && device.TryGetFeatureValue(CommonUsages.devicePosition, out var position)
            && device.TryGetFeatureValue(CommonUsages.deviceRotation, out var rotation))
            placement = new Placement { Position = position.ToPlanetary(), Rotation = rotation.ToPlanetary() };
    }

    private static Vector2 Stick(InputDevice device) =>
        device.TryGetFeatureValue(CommonUsages.primary2DAxis, out var stick) ? stick : Vector2.zero;

    private static bool IsOn(InputDevice device, InputFeatureUsage<bool> usage) => device.TryGetFeatureValue(usage, out var isOn) && isOn;

    private static bool Begins(bool isOn, ref bool wasOn)
    {
        var begins = isOn && !wasOn;
        wasOn = isOn;
        return begins;
    }
}
