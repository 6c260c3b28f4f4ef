using System.Numerics;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Client.Tests.Sessions;

/// <summary>A broken or hostile server: it can end the game, and no more.</summary>
/// <summary>These run alone, since one measures the memory of the whole process.</summary>
[CollectionDefinition(nameof(GarbageTests), DisableParallelization = true)]
[Collection(nameof(GarbageTests))]
public sealed class GarbageTests
{
    private const int Seed = 9133;

    [Fact]
    public async Task Spoilt_messages_neither_throw_nor_fill_the_memory()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        server.Dig(stage.Client.Position, 1);
        stage.Client.Dig(stage.Client.Feet, 1);
        stage.Run(60);

        // Not offers: their hosts would be looked up.
        var samples = server.Sent.Where(sent => sent.Key != MessageKind.StandbyOffer && sent.Value.Length < 1100).Select(sent => sent.Value).ToArray();
        Assert.True(samples.Length >= 3, "Snapshot, welcome and answer are there to be spoilt.");
        var random = new Random(Seed);
        var before = GC.GetTotalMemory(forceFullCollection: true);
        for (var tick = 0; tick < 900; tick++)
        {
            for (var i = 0; i < 8 && server.Peer is not null; i++)
                server.SendRaw(Spoil(samples[random.Next(samples.Length)], random), Delivery.Unreliable);
            stage.Run(1);
            stage.Client.Frame();
        }

        Assert.InRange(GC.GetTotalMemory(forceFullCollection: true) - before, long.MinValue, 64 << 20);
        Assert.True(stage.Client.Statistics.Malformed > 1000);
    }

    [Fact]
    public async Task Numbers_at_their_ends_are_borne()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Run(30);
        var player = server.Acting!;
        foreach (var applied in new[] { uint.MaxValue, uint.MaxValue - 1, 1u << 31, 1u })
        {
            var body = player.Body with { Position = new Vector3(float.MaxValue, -float.MaxValue, 1e30f), Velocity = new Vector3(float.MaxValue) };
            var own = new Snapshot(uint.MaxValue - 1, player.Region, player.RegionEpoch, ulong.MaxValue, applied, applied, body, default);
            var buffer = new byte[ProtocolLimits.DatagramBytesMax];
            var length = new SnapshotWriter(buffer, own, default).Finish();
            server.SendRaw(buffer[..length]);
            stage.Run(30);
            stage.Client.Frame();
            Assert.NotEqual(new PlayerId(0), stage.Client.Player);
        }
    }

    private static byte[] Spoil(byte[] sample, Random random)
    {
        var spoilt = (byte[])sample.Clone();
        switch (random.Next(4))
        {
            case 0:
                return spoilt[..random.Next(1, spoilt.Length)];
            case 1:
                random.NextBytes(spoilt.AsSpan(1));
                return spoilt;
            case 2:
                return [.. spoilt, (byte)random.Next(256)];
            default:
                for (var i = 0; i < 3; i++)
                    spoilt[random.Next(1, spoilt.Length)] ^= (byte)(1 << random.Next(8));
                return spoilt;
        }
    }
}
