using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A player's head, hands and fingers: what the client says, as far as a person could do it.</summary>
internal sealed class Stance(QuantisedPose pose)
{
    private QuantisedPose _claimed = pose;
    private uint _claimedInput;
    private uint _takenInput;
    private uint _takenTick;

    /// <summary>What others see and what tools are held by, relative to the body.</summary>
    public QuantisedPose Pose { get; private set; } = pose;

    /// <summary>A packet brought a pose. One that was overtaken on the way changes nothing.</summary>
    /// <param name="pose">Relative to the body.</param>
    /// <param name="input">The newest input of the packet.</param>
    public void Claim(in QuantisedPose pose, uint input)
    {
        if (input >= _claimedInput)
            (_claimed, _claimedInput) = (pose, input);
    }

    /// <summary>Another client, or the same anew, begins to count where it wants.</summary>
    public void Restart() => (_claimedInput, _takenInput) = (0, 0);

    /// <summary>Takes over the newest pose. If a person could not hold it, says why; then it is clamped, or all stays as it was.</summary>
    public Refusal? Take(in PlayerBody body, ushort yaw, VoxelField field, WorldPosition origin, uint tick)
    {
        if (_claimed == Pose)
            return null;

        // Packets come in bursts, so that the client's own count says better than ours how long a movement took.
        var ticks = (int)Math.Min(Math.Max(_claimedInput - (long)_takenInput, tick - _takenTick), int.MaxValue);
        var claimed = _claimed.ToPose();
        var pose = PoseRules.WithHandsInReach(PoseRules.WithHeadInReach(claimed));
        if (PoseRules.Check(pose) != ReachAnswer.Plausible)
            return Refusal.PoseImpossible;

        // Movement keeps the space above the feet free.
        var isInRock = PoseRules.CheckPlace(pose, body, yaw, field, origin) != ReachAnswer.Plausible;
        if (isInRock)
            pose = PoseRules.WithHeadInReach(pose, leanMetres: 0);
        if (isInRock && PoseRules.CheckPlace(pose, body, yaw, field, origin) != ReachAnswer.Plausible)
            return Refusal.PoseInRock;
        if (PoseRules.CheckMotion(Pose.ToPose(), pose, ticks) != ReachAnswer.Plausible)
            return Refusal.PoseTooFast;

        (_takenInput, _takenTick) = (_claimedInput, tick);
        if (pose == claimed)
        {
            Pose = _claimed;
            return null;
        }

        Pose = QuantisedPose.Of(pose, _claimed.Fingers);
        return isInRock ? Refusal.PoseInRock : Refusal.PoseImpossible;
    }
}
