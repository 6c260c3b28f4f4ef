using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>A player's head, hands and fingers: what the client says, as far as a person could do it.</summary>
internal sealed class Stance(QuantisedPose pose)
{
    private AvatarPose _unpacked = pose.ToPose();
    private uint _takenInput;
    private uint _takenTick;

    /// <summary>What others see and what tools are held by, relative to the body.</summary>
    public QuantisedPose Pose { get; private set; } = pose;

    /// <summary>Another client, or the same anew, begins to count where it wants.</summary>
    public void Restart() => _takenInput = 0;

    /// <summary>
    /// Takes over the pose of an input. If a person could not hold it, says why; then it is clamped, or all stays as it was.
    /// </summary>
    public Refusal? Take(
        in QuantisedPose claim, uint input, in PlayerBody body, ushort yaw, VoxelField field, WorldPosition origin, uint tick)
    {
        if (claim == Pose)
            return null;

        // Packets come in bursts, so that the client's own count says better than ours how long a movement took.
        var ticks = (int)Math.Min(Math.Max(input - (long)_takenInput, tick - _takenTick), int.MaxValue);
        var claimed = claim.ToPose();
        var pose = PoseRules.WithHandsInReach(PoseRules.WithHeadInReach(claimed));
        if (PoseRules.Check(pose) != ReachAnswer.Plausible)
            return Refusal.PoseImpossible;

        // Movement keeps the space above the feet free.
        var isInRock = PoseRules.CheckPlace(pose, body, yaw, field, origin) != ReachAnswer.Plausible;
        if (isInRock)
            pose = PoseRules.WithHeadInReach(pose, leanMetres: 0);
        if (isInRock && PoseRules.CheckPlace(pose, body, yaw, field, origin) != ReachAnswer.Plausible)
            return Refusal.PoseInRock;
        if (PoseRules.CheckMotion(_unpacked, pose, ticks) != ReachAnswer.Plausible)
            return Refusal.PoseTooFast;

        (_takenInput, _takenTick) = (input, tick);
        if (pose == claimed)
        {
            Pose = claim;
            _unpacked = claimed;
            return null;
        }

        Pose = QuantisedPose.Of(pose, claim.Fingers);
        _unpacked = Pose.ToPose();
        return isInRock ? Refusal.PoseInRock : Refusal.PoseImpossible;
    }
}
