using System.Numerics;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>How often a viewer should hear of an entity: a number of ticks that is 1 for what must not lag, and larger for what matters less.</summary>
internal static class Urgency
{
    /// <summary>What does not move is repeated this often, so that the client goes on having a state to differ from.</summary>
    public const float RestTicks = 24;

    /// <summary>So many players are in focus: five, and one who is about to be among them.</summary>
    private const int FocusPlayers = 6;

    private const float FocusMetres = 32;

    /// <summary>Of each other group, so many within reach are in focus.</summary>
    private const int FocusThings = 4;

    // Within reach of both players' hands.
    private const float NearMetres = 3;

    // A headset shows a little more than this to each side, and a head turns by a third of it between two looks.
    private const float ConeCosine = 0.35f;
    private const float BehindFactor = 3;

    /// <summary>Whether an entity gets its updates before all others.</summary>
    /// <param name="viewer">The client's eyes.</param>
    /// <param name="entity">The entity.</param>
    /// <param name="rank">The number of nearer entities in its group.</param>
    public static bool IsInFocus(in Viewer viewer, in SceneEntity entity, int rank)
    {
        var (count, metres) = entity.Group == EntityGroup.Players ? (FocusPlayers, FocusMetres) : (FocusThings, NearMetres);
        return rank < count && !entity.IsAtRest && viewer.To(entity.Place).Length() <= metres;
    }

    /// <summary>Ticks between two updates, before the way to the client is considered.</summary>
    public static float Ticks(in Viewer viewer, in SceneEntity entity)
    {
        if (entity.IsAtRest)
            return RestTicks;

        var offset = viewer.To(entity.Place);
        var metres = offset.Length();
        if (metres <= NearMetres)
            return 1;

        // What is twice as far moves half as much in the picture, and so does what is half as fast; a hand waves even where the feet stand.
        var ticks = MathF.Sqrt(metres / NearMetres) * (entity.Kind == EntityKind.Avatar ? 1 : 1.5f) / (0.8f + 0.05f * entity.Speed);
        return Vector3.Dot(offset, viewer.Gaze) < ConeCosine * metres ? ticks * BehindFactor : ticks;
    }
}
