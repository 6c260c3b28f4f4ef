using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Regions;

public sealed class ReplicaAnswerTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_delayed_acknowledgement_does_not_follow_that_of_a_newer_epoch_of_its_space(bool isMerge)
    {
        var world = new GameRig(game: null).Replica;
        var protocol = new ReplicaProtocol(world.Context, world.Regions, world.Terrain);
        var frames = new FrameRouter();
        protocol.Register(frames);
        var whole = RegionId.At(GameRig.Beside(5000, 5000), 0);
        var elsewhere = RegionId.At(GameRig.Beside(-5000, 5000), 0);
        var (older, newer) = isMerge ? (whole.Child(0), whole) : (whole, whole.Child(0));
        foreach (var region in (RegionId[])[older, elsewhere])
        {
            frames.Receive("owner", Frame(region, epoch: 1, isCopy: true));
            frames.Receive("owner", Frame(region, epoch: 1, isCopy: false));
        }

        world.Output.Clear();
        frames.Receive("owner", Frame(newer, epoch: 2, isCopy: true));
        while (world.Context.Tick % 3 != 0)
            world.Context.BeginTick(default, StopPhase.Running);
        protocol.Flush();

        Assert.Equal([newer.Packed, elsewhere.Packed], world.Output.Entries.Select(entry => BitConverter.ToUInt64(world.Output.Bytes(entry)[1..])));
    }

    // The copy of an empty region is acknowledged at once, and a routine frame later.
    private static byte[] Frame(RegionId region, ulong epoch, bool isCopy)
    {
        var fields = PeerFrames.ToBytes(new ReplicaLog(isCopy, region, epoch, Number: 1, Count: isCopy ? 1u : 0u));
        return isCopy ? [.. fields, (byte)LogEntryKind.Complete] : fields;
    }
}
