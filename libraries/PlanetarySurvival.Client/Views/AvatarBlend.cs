using PlanetarySurvival.World.Reach;

namespace PlanetarySurvival.Client.Views;

/// <summary>Hides the jump when an avatar changes tiers or gets a new coarse state: the difference fades within about a second.</summary>
internal struct AvatarBlend
{
    private Glide _body;
    private Glide _head;
    private Glide _left;
    private Glide _right;

    /// <summary>The avatar has changed from one view to another of the same moment; what is shown shall not.</summary>
    public void Begin(in AvatarView before, in AvatarView after)
    {
        _body.Begin(before.Body, after.Body);
        _head.Begin(before.Head, after.Head);
        _left.Begin(before.Left, after.Left);
        _right.Begin(before.Right, after.Right);
    }

    /// <summary>The share of a difference that is left after so many ticks.</summary>
    public static float ShareLeft(double ticks) => (float)Math.Exp(-ticks / FarCourse.FadeTicks);

    /// <param name="view">As the avatar's tier has it.</param>
    /// <param name="left">From <see cref="ShareLeft"/>, for the time since the last call.</param>
    public AvatarView Apply(in AvatarView view, float left) => view with
    {
        Body = _body.Fade(view.Body, left),
        Head = _head.Fade(view.Head, left),
        Left = _left.Fade(view.Left, left),
        Right = _right.Fade(view.Right, left),
    };
}
