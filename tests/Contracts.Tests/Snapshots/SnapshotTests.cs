using System.Numerics;
using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tests.Protocol;

namespace PlanetarySurvival.Contracts.Tests.Snapshots;

public class SnapshotTests
{
    private static readonly Gen<QuantisedPart> Part = Gen.Select(Gen.Short, Gen.Short, Gen.Short, Gen.UInt, (x, y, z, r) => new QuantisedPart(x, y, z, r));

    private static readonly Gen<EntityFrame> Avatar = Gen.Select(
        Place(), Gen.UInt[0, EntityFrame.YawSteps - 1], Gen.Bool, Gen.Select(Part, Part, Part, Gen.ULong[0, QuantisedPose.FingersMask]),
        (place, yaw, ghost, pose) => new EntityFrame(place, yaw, ghost, new QuantisedPose(pose.Item1, pose.Item2, pose.Item3, pose.Item4))
        {
            TeleportCount = (byte)(yaw % 16),
        });

    private static readonly Gen<EntityFrame> Body = Gen.Select(Place(), Gen.UInt, (place, turn) => new EntityFrame(place, turn, false, default));

    [Fact]
    public void A_snapshot_comes_back_as_it_was()
    {
        var others = new List<(int Slot, EntityTraits Traits, EntityFrame Frame)>();
        Assert.True(Samples.TryReadSnapshot(Samples.Messages["Snapshot"], out var own, others));
        Assert.Equal(Samples.Snapshot, own);
        Assert.Equal([(0, Samples.Others[0], Samples.Frames[0]), (1, default, default), (4, Samples.Others[1], Samples.Frames[1])], others);

        others.Clear();
        Assert.True(Samples.TryReadSnapshot(Samples.Messages["SnapshotChange"], out own, others));
        Assert.Equal(Samples.SnapshotAfter, own);
        Assert.Equal([(0, Samples.Others[0], Samples.FramesAfter[0]), (4, Samples.Others[1], Samples.FramesAfter[1])], others);

        others.Clear();
        Assert.True(Samples.TryReadSnapshot(Samples.Messages["SnapshotGoesOn"], out own, others));
        Assert.Equal(Samples.SnapshotLater, own);
        Assert.Equal([(0, Samples.Others[0], Samples.FramesLater[0]), (4, Samples.Others[1], Samples.FramesLater[1])], others);
    }

    [Fact]
    public void A_structure_appears_with_its_owner()
    {
        var (storage, buffer) = (new EntityTraits(EntityKind.Box, 9, new Item(32), 60, 40, 40, new PlayerId(ulong.MaxValue)), new byte[EntityCode.BytesMax]);
        var writer = new BitWriter(buffer);
        EntityCode.WriteWhole(ref writer, storage, Samples.Frames[1]);
        var reader = new BitReader(buffer.AsSpan(0, writer.Finish()));

        Assert.Equal(Samples.Frames[1], EntityCode.ReadWhole(ref reader, out var traits));
        Assert.Equal(storage, traits);
    }

    [Fact]
    public void The_own_state_comes_back_to_the_bit_whatever_it_differs_from()
    {
        var region = Gen.Select(Gen.Int[0, 2], Gen.Int[-9, 9], (level, x) => new RegionId(level, x, -x, x / 2));
        var metres = Gen.Float[-3000, 3000];
        var vector = Gen.Select(metres, metres, metres, (x, y, z) => new Vector3(x, y, z));
        var body = Gen.Select(
            vector, vector, Gen.Byte[0, 7], Gen.Byte, Gen.UShort,
            (p, v, flags, cooldown, fuel) => new PlayerBody(p, v, (BodyFlags)flags, cooldown, fuel));
        var gains = Gen.Select(Gen.UInt.Array[Inventory.ItemCount], Gen.Byte, Gen.UInt, Gen.ULong, (units, one, experience, technologies) =>
        {
            var inventory = Samples.Snapshot.Inventory;
            for (var i = 0; i < Inventory.ItemCount; i++)
                inventory[i] = one % 4 == 0 || one % Inventory.ItemCount == i ? units[i] : inventory[i];
            return (Inventory: inventory, Progress: one % 8 == 0 ? default : new Progress(experience, technologies));
        });
        Gen.Select(Gen.UInt[64, uint.MaxValue], region, Gen.ULong, Gen.UInt, body, Gen.UInt[0, 63], gains).Sample((tick, id, epoch, safe, at, age, gained) =>
        {
            var own = new Snapshot(tick, id, epoch, ~epoch, uint.MaxValue, safe, at, gained.Inventory, gained.Progress)
            {
                TeleportCount = epoch % 17 == 16 ? null : (byte)(epoch % 17),
            };
            var known = age == 0 ? default : Samples.Snapshot with { Region = id, RegionEpoch = epoch, PlayerEpoch = ~epoch, Tick = tick - age };
            var buffer = new byte[ProtocolLimits.DatagramBytesMax];
            var length = new SnapshotWriter(buffer, own, known).Finish();

            var reader = new SnapshotReader(buffer.AsSpan(0, length));
            Assert.Equal(known.Tick, reader.KnownTick);
            Assert.Equal(own, reader.Own(known));
            Assert.True(reader.Complete);
        });
    }

    [Fact]
    public void An_entity_comes_back_whatever_it_differs_from()
    {
        Gen.Select(Avatar, Avatar, Avatar).Sample((earlier, then, now) => AssertSame(EntityKind.Avatar, earlier, then, now));
        Gen.Select(Body, Body, Body).Sample((earlier, then, now) => AssertSame(EntityKind.Box, earlier, then, now));

        static void AssertSame(EntityKind kind, EntityFrame earlier, EntityFrame then, EntityFrame now)
        {
            var buffer = new byte[EntityCode.BytesMax];
            var writer = new BitWriter(buffer);
            EntityCode.WriteChange(ref writer, kind, then, earlier, now);
            var reader = new BitReader(buffer.AsSpan(0, writer.Finish()));
            Assert.Equal(now, EntityCode.ReadChange(ref reader, kind, then, earlier));
            Assert.True(reader.Complete);
        }
    }

    [Fact]
    public void What_goes_on_as_it_went_takes_next_to_nothing()
    {
        // A box that flies straight and turns by 3 degrees in 7 ticks, and by 3 more in the next 7.
        var frames = new[] { 0f, 3f, 6f }.Select((degrees, step) => new EntityFrame(
            new GridPlace(1000 + 170 * step, 4_000_000 - 90 * step, 7), SmallestThree.Pack(Turned(30 + degrees)), false, default)).ToArray();
        var writer = new BitWriter(new byte[EntityCode.BytesMax]);
        EntityCode.WriteChange(ref writer, EntityKind.Box, frames[1], frames[0], frames[2]);
        Assert.InRange(writer.Bits, 9, 20);

        static Rotation Turned(float degrees)
        {
            var (sine, cosine) = MathF.SinCos(degrees * MathF.PI / 360);
            return new Rotation(sine * 0.6f, sine * 0.8f, 0, cosine);
        }
    }

    [Fact]
    public void A_snapshot_that_cannot_be_is_refused()
    {
        AssertRefused(Samples.Snapshot with { Tick = 0 });
        AssertRefused(Samples.Snapshot with { Region = default });
        AssertRefused(Samples.Snapshot with { AppliedInput = 9, SafeInput = 10 });
        AssertRefused(Samples.Snapshot with { Body = Samples.Snapshot.Body with { Position = new Vector3(0, float.NaN, 0) } });
        AssertRefused(Samples.Snapshot with { Body = Samples.Snapshot.Body with { Velocity = new Vector3(float.PositiveInfinity, 0, 0) } });

        static void AssertRefused(Snapshot snapshot)
        {
            var buffer = new byte[ProtocolLimits.DatagramBytesMax];
            var length = new SnapshotWriter(buffer, snapshot, default).Finish();
            Assert.False(Samples.TryRead("Snapshot", buffer.AsSpan(0, length)));
        }
    }

    private static Gen<GridPlace> Place() => Gen.Select(Gen.Int, Gen.Int, Gen.Int, (x, y, z) => new GridPlace(x, y, z));
}
