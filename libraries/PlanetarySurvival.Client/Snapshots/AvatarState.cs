using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Snapshots;

/// <summary>Another player as it was in one tick of the server.</summary>
/// <param name="Id">Who.</param>
/// <param name="Tick">Of the server, when it was so.</param>
/// <param name="Place">Between the feet, to 2 mm.</param>
/// <param name="Yaw">1/65536 turn, to a 4096th.</param>
/// <param name="Pose">Head, hands and fingers relative to the body; see <see cref="QuantisedPose.ToPose"/>.</param>
/// <param name="IsGhost">Another server simulates it.</param>
internal readonly record struct AvatarState(PlayerId Id, uint Tick, WorldPosition Place, ushort Yaw, QuantisedPose Pose, bool IsGhost)
{
    /// <summary>It was teleported since the previous state on this connection.</summary>
    public bool IsAfterTeleport { get; init; }

    public static AvatarState Of(in EntityTraits traits, uint tick, in EntityFrame frame) =>
        new(new PlayerId(traits.Id), tick, frame.Place.ToWorld(), (ushort)(frame.Turn * (65536 / EntityFrame.YawSteps)), frame.Pose, frame.IsGhost);
}
