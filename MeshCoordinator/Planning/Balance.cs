using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// What makes one distribution of the regions better than another, in players: a region weighs as much as it has players, and a little for
/// itself. Load counts by its square, so that the fullest server matters most, and neighbours on one server count against it. A move is planned
/// only if the sum falls by more than the move costs: with the same players it never goes back, and there is an end.
/// </summary>
internal static class Balance
{
    /// <summary>What a region without players weighs.</summary>
    public const double EmptyRegion = 2;

    /// <summary>What it is worth that two regions that share a face are on one server.</summary>
    public const double SharedFace = 0.2;

    /// <summary>The same for each player in either: some go from one to the other, and need not be handed over.</summary>
    public const double PlayerBesideFace = 0.15;

    /// <summary>
    /// What it is worth that a server gets its first region: more than all else, so that every ready one has one if there are enough. It is divided by the
    /// region's players, so that a new server's first takeover, which is its slowest, holds up as few as possible.
    /// </summary>
    public const double FirstRegion = 1e9;

    /// <summary>The gain of moving a region off a crowd's server. It is divided by the region's players, so small ones go first.</summary>
    public const double RoomForCrowd = 1e6;

    /// <summary>What any move costs.</summary>
    public const double Move = 0.4;

    /// <summary>What a move costs for each player who has to come along.</summary>
    public const double MovedPlayer = 0.25;

    /// <summary>What it costs to bring the region's state to a server that is not its backup yet.</summary>
    public const double Copy = 0.4;

    /// <summary>A server that is busier than this is relieved whatever it carries.</summary>
    public const double StrainMax = 0.85;

    /// <summary>A server is given nothing that would make it busier than this, unless who gives is busier still.</summary>
    public const double StrainOfTargetMax = 0.7;

    public static double Weight(uint players) => EmptyRegion + players;

    /// <summary>What it is worth that two neighbours with these players together are on one server.</summary>
    public static double Together(uint players) => SharedFace + PlayerBesideFace * players;

    /// <summary>What another region on a server costs.</summary>
    public static double Added(ServerShare server, double weight) => weight * (2 * server.Load + weight) / server.FairLoad;

    /// <summary>What it saves to take a region from a server.</summary>
    public static double Removed(ServerShare server, double weight) => weight * (2 * server.Load - weight) / server.FairLoad;

    /// <summary>What the players and the network notice of a move.</summary>
    public static double CostOfMove(RegionRecord region, uint players, ServerShare target) =>
        Move + MovedPlayer * players + (region.Backup == target.Server.Holder ? 0 : Copy);

    /// <summary>
    /// What it saves to relieve a server that is too busy, by how busy both are afterwards. The target would be too busy to give the region back for
    /// the sake of its load: <see cref="MayTake"/>.
    /// </summary>
    public static double Relieved(ServerShare source, ServerShare target, double weight) => 2 * weight * (source.Strain - target.StrainWith(weight));

    /// <summary>Whether a server may be given a region of another one.</summary>
    public static bool MayTake(ServerShare target, ServerShare source, uint players) =>
        target is { IsReady: true, IsFull: false, Moves: 0 } && target.HasRoomFor(players) &&
        (target.Crowds == 0 || PlanRules.IsCrowd(players) || (source.Crowds > 0 && source.Strain > StrainMax)) &&
        StrainAfter(target, source, Weight(players)) <= Math.Max(StrainOfTargetMax, source.Strain);

    // What an almost empty server needs says nothing about a crowd's cost, but the server that carries it does.
    private static double StrainAfter(ServerShare target, ServerShare source, double weight) =>
        source.Crowds > 1 ? target.Strain + source.Strain * weight / source.Load : target.StrainWith(weight);
}
