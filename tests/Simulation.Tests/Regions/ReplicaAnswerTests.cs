using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Regions;

public sealed class ReplicaAnswerTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_delayed_acknowledgement_does_not_follow_that_of_a_newer_epoch_of_its_space(bool isMerge)
    {
        var world = new GameRig(game: null).Replica.World;
        var protocol = new BackupProtocol(world);
        var whole = RegionId.At(GameRig.Beside(5000, 5000), 0);
        var elsewhere = RegionId.At(GameRig.Beside(-5000, 5000), 0);
        var (older, newer) = isMerge ? (whole.Child(0), whole) : (whole, whole.Child(0));
        foreach (var region in (RegionId[])[older, elsewhere])
        {
            protocol.OnReplica("owner", Frame(region, epoch: 1, isCopy: true));
            protocol.OnReplica("owner", Frame(region, epoch: 1, isCopy: false));
        }

        world.Output.Clear();
        protocol.OnReplica("owner", Frame(newer, epoch: 2, isCopy: true));
        world.Tick = 300;
        protocol.Flush();

        Assert.Equal([newer.Packed, elsewhere.Packed], world.Output.Entries.Select(entry => BitConverter.ToUInt64(world.Output.Bytes(entry)[1..])));
    }

    // The copy of an empty region is acknowledged at once, and a routine frame later.
    private static byte[] Frame(RegionId region, ulong epoch, bool isCopy)
    {
        var bytes = new byte[RegionLog.HeaderSize + 1];
        var writer = new WireWriter(bytes);
        writer.Byte((byte)PeerFrameKind.Replica);
        writer.Byte(isCopy ? (byte)1 : (byte)0);
        writer.UInt64(region.Packed);
        writer.UInt64(epoch);
        writer.UInt64(1);
        writer.UInt32(isCopy ? 1u : 0u);
        if (isCopy)
            writer.Byte((byte)LogEntryKind.Complete);
        return bytes[..writer.Length];
    }
}
