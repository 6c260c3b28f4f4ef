using System.Numerics;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Reach;

namespace PlanetarySurvival.Client;

// What a game calls in each frame.
public sealed partial class GameClient
{
    /// <summary>
    /// Advances the client to the present, at any frame rate: processes received messages, runs the 90 Hz steps that are due, updates
    /// <see cref="Me"/>, <see cref="Others"/> and <see cref="Bodies"/>, and raises events. Call it once per rendered frame, instead of
    /// <see cref="Step"/> and <see cref="Frame"/>. After a hitch it catches up at most a quarter of a second.
    /// </summary>
    /// <param name="input">The controls in this frame. If no step is due, its buttons count for the next step.</param>
    public void Update(in PlayerInput input)
    {
        Receive();
        Advance(input, Ticks(_clock.Now));
    }

    /// <summary>
    /// Like <see cref="Update(in PlayerInput)"/>, but advances by the time between the frames on the display. Motion is then even, also if
    /// the calls are not.
    /// </summary>
    /// <param name="input">The controls in this frame.</param>
    /// <param name="displayTime">
    /// When this frame will be shown, on any clock that runs in real time, such as OpenXR's predicted display time. Only its differences
    /// count. If it stops, jumps or runs at another speed, the client follows its own clock.
    /// </param>
    public void Update(in PlayerInput input, TimeSpan displayTime)
    {
        Receive();
        Advance(input, _display.Map(displayTime.TotalSeconds, _clock.Now.TotalSeconds) * ProtocolLimits.TickRate);
    }

    /// <summary>
    /// Runs one tick (1/90 s): processes received messages, records and predicts the input if the player may move, sends, and raises
    /// events. It is for games with their own 90 Hz loop; any other rate sets <see cref="Warning"/>. Other games call
    /// <see cref="Update(in PlayerInput)"/>.
    /// </summary>
    /// <returns>False if the player cannot move now and the input was discarded.</returns>
    public bool Step(in PlayerInput input)
    {
        Receive();
        if (State is ClientState.Playing or ClientState.Waiting)
            _stepRate.Count(_clock.Now);
        var made = Make(input);
        Send(_poses.EndFrame(share: 1));
        Tell();
        return made;
    }

    /// <summary>
    /// Receives, sends and raises events like <see cref="Step"/>, but without an input. Use it in menus and while leaving.
    /// </summary>
    public void Poll()
    {
        Receive();
        Send(_poses.EndFrame(share: 1));
        Tell();
    }

    /// <summary>Updates <see cref="Me"/>, <see cref="Others"/> and <see cref="Bodies"/> for the next rendered frame.</summary>
    /// <param name="stepPart">
    /// The physics interpolation fraction: how much of the time from the last step to the next has passed, 0 to 1. Pass 1 if the game
    /// renders once per step.
    /// </param>
    public void Frame(float stepPart = 1)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        Place(Ticks(_clock.Peek()), stepPart);
    }

    /// <summary>
    /// Sets <see cref="Pose"/> from the scene placements of the headset and controllers. Call it before
    /// <see cref="Update(in PlayerInput)"/> or <see cref="Step"/>. It never moves the body, and others see the head at most 0.6 m beside
    /// the feet. A head that is tracked into something solid stops before it in <see cref="Me"/>, and takes the hands along. For
    /// room-scale VR, call <c>TrackInPlayArea</c> instead.
    /// </summary>
    public void Track(in Placement head, in Placement left, in Placement right, in FingerBends fingers = default)
    {
        var body = new Placement(Me.Body.Position, Upright.Facing(Position, _yaw));
        _poses.Track(AvatarView.PoseOf(body, head, left, right, fingers), _yaw);
    }

    /// <summary>
    /// Like <see cref="Track"/>, for room-scale VR: the body walks after the head, through the movement axes of the next inputs. The game
    /// puts its play area at <see cref="PlayArea"/> after each <see cref="Update(in PlayerInput)"/>. Steps in the room do not move the play
    /// area, unless an obstacle stops the body or the head.
    /// </summary>
    /// <param name="rotation">
    /// The play area's rotation in the scene, with y pointing away from the planet. A change turns it around the body.
    /// </param>
    /// <param name="head">The headset, relative to the play area, whose floor is at y = 0.</param>
    /// <param name="left">The left controller, relative to the play area.</param>
    /// <param name="right">The right controller, relative to the play area.</param>
    /// <param name="fingers">How far the fingers are bent.</param>
    public void TrackInPlayArea(
        Quaternion rotation, in Placement head, in Placement left, in Placement right, in FingerBends fingers = default) =>
        TrackInPlayArea(_clock.Peek(), rotation, head, left, right, fingers);

    /// <summary>
    /// Announces that the headset was recentred. Call it before the first <c>TrackInPlayArea</c> with poses from the new centre: the
    /// play area then moves so that the head and the body stay where they are. A jump that no head could make is treated so without it.
    /// </summary>
    public void ResetPlayArea() => _room.ExpectJump();

    /// <summary>With the time of the poses, for Play, which gets them through a socket.</summary>
    internal void TrackInPlayArea(
        TimeSpan time, Quaternion rotation, in Placement head, in Placement left, in Placement right, in FingerBends fingers = default)
    {
        _room.Track(rotation, head.Position, time);
        _poses.Track(AvatarView.PoseOf(_room.Body(Upright.Facing(Position, _yaw)), head, left, right, fingers), _yaw);
    }

    private void Advance(in PlayerInput input, double now)
    {
        // Also in a frame without a step, so that the drawn heading changes in each.
        Turn(input.Yaw);
        if (_steps.Add(input, now))
        {
            while (_steps.TryTake(out var step))
                Make(step);

            // Once, however many steps there were, and never without one: servers limit the packet rate.
            Send(_poses.EndFrame(_steps.LastStepShare));
        }
        else
        {
            _poses.EndFrame(share: 1);
        }

        Place(now, _steps.Part);
        Tell();
    }

    private void Turn(ushort yaw)
    {
        _yaw = yaw;
        _poses.Turn(yaw);
    }

    private void Place(double now, float stepPart)
    {
        var passed = Math.Max(0, now - _framedAt);
        _framedAt = Math.Max(_framedAt, now);
        _playback.Advance(_framedAt);
        _surroundings.Place(_playback.Shown, passed, Origin);
        if (!_predicted.IsKnown)
            return;

        _framePart = Math.Clamp(stepPart, 0, 1);
        var body = new Placement(_ownView.Place(Feet, _framePart, passed), Upright.Facing(Position, _yaw));
        var pushBack = PushBack(Pose, WorldPosition.From(Origin, body.Position));
        var area = _room.PlayArea(body.Position, _framePart);
        Me = AvatarView.Of(Player, body, Pose.MovedBy(pushBack));
        PlayArea = area with { Position = area.Position + Vector3.Transform(pushBack, body.Rotation) };
        HeadBlockedMetres = pushBack.Length();
    }

    // Servers are sent the pose that the player sees from.
    private QuantisedPose Confined(in QuantisedPose pose) => _predicted.IsKnown ? pose.MovedBy(PushBack(pose, Position)) : pose;

    /// <summary>The way in body space from the tracked head to where it stops before something solid.</summary>
    private Vector3 PushBack(in QuantisedPose pose, WorldPosition feet)
    {
        var head = pose.Head.ToPose().Position;
        return new FreePose(new BodyFrame(default, _yaw, feet), _surroundings.Obstacles!).Head(head) - head;
    }
}
