using System.Numerics;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Reach;

/// <summary>
/// Stops a tracked head or hand before whatever is solid, as seen from the body. Movement keeps the body's capsule free, so only what
/// reaches beyond it is tested. Positions are in body space.
/// </summary>
internal readonly struct FreePose(BodyFrame frame, Obstacles obstacles)
{
    /// <summary>Room for a camera's near plane.</summary>
    private const float HeadMarginMetres = 0.1f;

    private const float HandMarginMetres = 0.05f;

    /// <summary>The nearest point of the line between the centres of the capsule's caps.</summary>
    public static Vector3 CoreNear(Vector3 point) =>
        new(0, Math.Clamp(point.Y, (float)PlayerSize.FootMetres, (float)PlayerSize.HeadMetres), 0);

    /// <summary>It rises first and then leans, so that a low ceiling does not shorten a lean.</summary>
    public Vector3 Head(Vector3 tracked)
    {
        if (IsInBody(tracked, HeadMarginMetres))
            return tracked;

        var upright = Towards(CoreNear(tracked), new Vector3(0, tracked.Y, 0), HeadMarginMetres);
        return Towards(upright, tracked with { Y = upright.Y }, HeadMarginMetres);
    }

    /// <summary>It reaches out from the body, or from a free head that leans round a corner.</summary>
    public Vector3 Hand(Vector3 tracked, Vector3 head)
    {
        var fromBody = IsInBody(tracked, HandMarginMetres) ? tracked : Towards(CoreNear(tracked), tracked, HandMarginMetres);
        if (fromBody == tracked)
            return tracked;

        var fromHead = Towards(head, tracked, HandMarginMetres);
        return Distance(fromHead, tracked) < Distance(fromBody, tracked) ? fromHead : fromBody;
    }

    private static bool IsInBody(Vector3 point, float marginMetres) =>
        Distance(CoreNear(point), point) <= PlayerSize.RadiusMetres - marginMetres;

    private static double Distance(Vector3 one, Vector3 other) => DoubleVector.From(one - other).Length;

    private Vector3 Towards(Vector3 from, Vector3 to, float marginMetres) =>
        obstacles.FreeShare(frame.Place(from), frame.Place(to), marginMetres) is < 1 and var share
            ? (DoubleVector.From(from) + DoubleVector.From(to - from) * share).ToSingle()
            : to;
}
