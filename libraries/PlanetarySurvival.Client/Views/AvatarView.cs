using System.Numerics;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

/// <summary>A player's avatar as it should be rendered in this frame. All placements are relative to <see cref="GameClient.Origin"/>.</summary>
/// <param name="Id">The player's id.</param>
/// <param name="Body">The point between the feet, upright and facing the body's heading.</param>
/// <param name="Head">The point between the eyes.</param>
/// <param name="Left">The left hand.</param>
/// <param name="Right">The right hand.</param>
/// <param name="Fingers">How far the fingers are bent.</param>
public readonly record struct AvatarView(PlayerId Id, Placement Body, Placement Head, Placement Left, Placement Right, FingerBends Fingers)
{
    /// <summary>Returns the placement of the given hand.</summary>
    public Placement Of(Hand hand) => hand == Hand.Left ? Left : Right;

    /// <summary>From parts that are relative to the body.</summary>
    internal static AvatarView Of(PlayerId id, in Placement body, in QuantisedPose pose) => new(
        id, body, body.Of(Placement.From(pose.Head)), body.Of(Placement.From(pose.Left)), body.Of(Placement.From(pose.Right)), FingerBends.Of(pose.Fingers));

    internal AvatarView MovedBy(Vector3 offset) => this with
    {
        Body = Body with { Position = Body.Position + offset },
        Head = Head with { Position = Head.Position + offset },
        Left = Left with { Position = Left.Position + offset },
        Right = Right with { Position = Right.Position + offset },
    };

    /// <summary>The opposite: parts in the scene as they travel.</summary>
    internal static QuantisedPose PoseOf(in Placement body, in Placement head, in Placement left, in Placement right, in FingerBends fingers) =>
        QuantisedPose.Of(new AvatarPose(body.To(head).ToPose(), body.To(left).ToPose(), body.To(right).ToPose()), fingers.Pack());
}
