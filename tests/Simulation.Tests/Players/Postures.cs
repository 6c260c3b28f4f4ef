using System.Numerics;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Simulation.Tests.Players;

/// <summary>Tracked poses for tests.</summary>
internal static class Postures
{
    /// <summary>The hands are at the chest, unless the right one is given.</summary>
    public static QuantisedPose With(float eyes = 1.6f, float aside = 0, float forward = 0, Vector3? right = null)
    {
        var head = new TrackedPose(new Vector3(aside, eyes, forward), Rotation.None);
        var hand = head with { Position = head.Position - 0.3f * Vector3.UnitY };
        return QuantisedPose.Of(new AvatarPose(head, hand, hand with { Position = right ?? hand.Position }), 0);
    }
}
