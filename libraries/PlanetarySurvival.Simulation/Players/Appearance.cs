using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>Where a player stands and how it holds itself, now or as somebody saw it.</summary>
/// <param name="Place">Between the feet.</param>
/// <param name="Yaw">1/65536 turn.</param>
/// <param name="Pose">As it was tracked.</param>
/// <param name="TeleportCount">See <see cref="TeleportCounter"/>.</param>
internal readonly record struct Appearance(WorldPosition Place, ushort Yaw, QuantisedPose Pose, byte TeleportCount)
{
    /// <summary>
    /// False for a player without a headset. Its head only turns, at the exact place of the standing pose or straight above the feet.
    /// </summary>
    public bool IsTracked => QuantisedPose.Standing.Head is var standing &&
        !(Pose.Head.X == 0 && Pose.Head.Y == standing.Y && (Pose.Head.Z == 0 || Pose.Head.Z == standing.Z));

    public static Appearance Of(Player player) => new(player.Place, player.Yaw, player.Pose, player.TeleportCount);

    public static Appearance Of(WorldPosition place, in EntityFrame frame) =>
        new(place, (ushort)(frame.Turn * (65536 / EntityFrame.YawSteps)), frame.Pose, frame.TeleportCount);

    /// <summary>Of a walker, or of a player of whom only the place is known.</summary>
    public static Appearance Standing(WorldPosition place) => new(place, 0, QuantisedPose.Standing, 0);
}
