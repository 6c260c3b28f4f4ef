using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Game;

// Pathfinding for walkers.
public abstract partial class GameContext
{
    /// <summary>How long a walker follows one call of <see cref="WalkTo"/>.</summary>
    public const int WalkSecondsMax = 5;

    /// <summary>The most nodes that one search for a path examines. Nodes are half a metre apart.</summary>
    public const int PathNodesMax = 20_000;

    /// <summary>
    /// Sends a walker to a place: round walls, pits and cliffs, through open doors, and with jumps where it needs them. Call it repeatedly,
    /// from a system. The goal is not stored, so the walker stops after <see cref="WalkSecondsMax"/> seconds without a call, and when it
    /// changes its region or server. <see cref="WalkTowards"/> and <see cref="Stop"/> end it too.
    /// </summary>
    /// <param name="place">Within <see cref="RangeMetresMax"/>. It may move between calls. In the air, it means what is below.</param>
    /// <param name="metresPerSecond">0 to 7. Players walk at 4 and run at 7.</param>
    /// <returns>What is known so far. A search runs after the handler, so a later call has its result.</returns>
    public abstract PathStatus WalkTo(WorldPosition place, double metresPerSecond);
}

/// <summary>How a walker's way to the goal of <see cref="GameContext.WalkTo"/> stands.</summary>
public enum PathStatus
{
    /// <summary>It is not known yet whether there is a way.</summary>
    Searching,

    /// <summary>The walker is on its way.</summary>
    Walking,

    /// <summary>The walker is within a metre of the goal, and stops.</summary>
    Arrived,

    /// <summary>
    /// No way was found within <see cref="GameContext.PathNodesMax"/> nodes, or the walker keeps getting stuck. While the calls go on, the
    /// search is repeated every few seconds, and this stays the answer until one succeeds.
    /// </summary>
    NoWay,

    /// <summary>The goal is beyond <see cref="GameContext.RangeMetresMax"/>. The walker stops.</summary>
    TooFar,
}
