using System.Numerics;

namespace PlanetarySurvival.Client.Views;

/// <summary>Hides the jump when an avatar changes tiers or gets a new coarse state: the difference fades within about a second.</summary>
internal struct AvatarBlend
{
    /// <summary>
    /// A longer jump is a teleport, and is shown as one. A runner who turns back is this far from its extrapolated place.
    /// </summary>
    public const float MetresMax = 20;

    /// <summary>Times as slow as a <see cref="Glide"/>, which would carry a player over a few metres much faster than it can run.</summary>
    private const double Slowness = 3;

    private Glide _body;
    private Glide _head;
    private Glide _left;
    private Glide _right;

    /// <summary>The avatar has changed from one view to another of the same moment; what is shown shall not.</summary>
    public void Begin(in AvatarView before, in AvatarView after)
    {
        if (Vector3.Distance(before.Body.Position, after.Body.Position) > MetresMax)
        {
            this = default;
            return;
        }

        _body.Begin(before.Body, after.Body);
        _head.Begin(before.Head, after.Head);
        _left.Begin(before.Left, after.Left);
        _right.Begin(before.Right, after.Right);
    }

    /// <summary>The share of a difference that is left after so many ticks.</summary>
    public static float ShareLeft(double ticks) => Glide.Left(ticks / Slowness);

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
