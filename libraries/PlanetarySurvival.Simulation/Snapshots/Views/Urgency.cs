using System.Numerics;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// The ticks between two updates of an entity that a viewer does not notice. A budget may lengthen them, but never shortens them.
/// </summary>
internal static class Urgency
{
    /// <summary>What does not move is repeated this often, so that the client goes on having a state to differ from.</summary>
    public const float RestTicks = 24;

    /// <summary>The interval of the focus and of what is fast or swerves, unless it is near, and of a calm view's snapshots.</summary>
    public const byte CalmTicks = 2;

    /// <summary>So many players are in focus: five, and one who is about to be among them.</summary>
    private const int FocusPlayers = 6;

    /// <summary>Of each other group, so many that are near are in focus.</summary>
    private const int FocusThings = 4;

    /// <summary>5 m, and what two players close in before the rate has followed. It counts from the eyes to the other's feet.</summary>
    private const float NearMetres = 7;

    /// <summary>The distance for each tick of an interval. A hand then moves by about a headset's pixel between two updates.</summary>
    private const float MetresPerTick = 5;

    /// <summary>What is faster gets more updates in proportion. Nothing gets fewer: a hand waves even where the feet stand.</summary>
    private const float WalkMetresPerSecond = 4;

    /// <summary>More than a player's run or jetpack.</summary>
    private const float FastMetresPerSecond = 10;

    // A headset shows a little more than this to each side, and a head turns by a third of it between two looks.
    private const float ConeCosine = 0.35f;
    private const float BehindFactor = 3;

    /// <summary>Whether an entity gets its updates before all others.</summary>
    /// <param name="viewer">The client's eyes.</param>
    /// <param name="entity">The entity.</param>
    /// <param name="rank">The number of nearer entities in its group.</param>
    public static bool IsInFocus(in Viewer viewer, in SceneEntity entity, int rank) => !entity.IsAtRest &&
        (entity.Group == EntityGroup.Players ? rank < FocusPlayers : rank < FocusThings && viewer.To(entity.Place).Length() <= NearMetres);

    /// <summary>For a viewer who looks where it does.</summary>
    /// <param name="viewer">The client's eyes.</param>
    /// <param name="entity">The entity.</param>
    /// <param name="faced">The same for a viewer who faces the entity.</param>
    public static float Ticks(in Viewer viewer, in SceneEntity entity, out float faced)
    {
        faced = entity.IsAtRest ? RestTicks : 1;
        var offset = viewer.To(entity.Place);
        var metres = offset.Length();
        if (entity.IsAtRest || metres <= NearMetres)
            return faced;

        // What is twice as far moves half as much in the picture.
        var pace = Math.Max(entity.Speed / WalkMetresPerSecond, 1);
        faced = Math.Max(Math.Min(metres / MetresPerTick, RestTicks) / pace, CalmTicks);
        var ticks = entity.Speed >= FastMetresPerSecond || entity.IsSwerving ? CalmTicks : faced;
        return Vector3.Dot(offset, viewer.Gaze) < ConeCosine * metres ? Math.Clamp(RestTicks / pace, ticks, ticks * BehindFactor) : ticks;
    }
}
