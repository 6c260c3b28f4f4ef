using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Tests.Protocol;

namespace PlanetarySurvival.Contracts.Tests.Snapshots;

public class FarEntryTests
{
    private static readonly Gen<GridPlace> Places =
        Gen.Int[-1_000_000_000, 1_000_000_000].Array[3].Select(n => new GridPlace(n[0], n[1], n[2]));

    private static readonly Gen<int[]> Offsets = Gen.Int[-200 * GridPlace.StepsPerMetre, 200 * GridPlace.StepsPerMetre].Array[3];

    [Fact]
    public void A_receiver_within_200_metres_gets_place_and_yaw_to_half_a_step() =>
        Gen.Select(Places, Offsets, Gen.UInt[0, EntityFrame.YawSteps - 1]).Sample((place, offset, yaw) =>
        {
            var receiver = new GridPlace(place.X + offset[0], place.Y + offset[1], place.Z + offset[2]);

            var read = CoarseCode.Unpack(CoarseCode.Pack(new EntityFrame(place, yaw, false, QuantisedPose.Standing)), receiver);

            Assert.InRange(read.Place.MetresTo(place), 0, 0.045);
            Assert.InRange((read.Turn - yaw + 16) % EntityFrame.YawSteps, 0u, 32u);
        });

    [Fact]
    public void A_crouch_and_a_raised_hand_can_be_seen()
    {
        var standing = QuantisedPose.Standing;
        var pose = standing with { Head = standing.Head with { Y = 500 }, Left = standing.Left with { X = -250, Y = 700, Z = 200 } };

        var read = CoarseCode.Unpack(CoarseCode.Pack(new EntityFrame(default, 0, false, pose)), default).Pose;

        Assert.Equal((500, -250, 715, 200), (read.Head.Y, read.Left.X, read.Left.Y, read.Left.Z));
        Assert.Equal((125, 415, 75), (read.Right.X, read.Right.Y, read.Right.Z));
    }

    [Fact]
    public void The_example_of_the_protocol_page_holds() => Assert.Equal("4a96a04400001c40", $"{CoarseCode.Pack(Samples.Frames[0]):x16}");

    [Fact]
    public void Entries_follow_the_slots_and_a_cut_snapshot_is_not_complete()
    {
        FarEntry[] entries =
            [new(8191, FarChange.Appears, ulong.MaxValue, 1), new(0, FarChange.Moves, 0, 2), new(1, FarChange.Vanishes, 0, 0)];
        var buffer = new byte[256];
        var writer = new SnapshotWriter(buffer, Samples.Snapshot, default);
        writer.Vanish(3);
        foreach (var entry in entries)
            writer.Far(entry);
        var length = writer.Finish();

        Assert.Equal(entries, Read(buffer.AsSpan(0, length)));
        Assert.Null(Read(buffer.AsSpan(0, length - 3)));
    }

    private static List<FarEntry>? Read(ReadOnlySpan<byte> snapshot)
    {
        var reader = new SnapshotReader(snapshot);
        reader.Own(default);
        Assert.True(reader.TryNext(out _, out _, out _));
        var entries = new List<FarEntry>();
        while (reader.TryNextFar(out var entry))
            entries.Add(entry);
        return reader.Complete ? entries : null;
    }
}
