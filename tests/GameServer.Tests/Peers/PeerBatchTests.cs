using System.Threading.Channels;
using Google.Protobuf;
using Grpc.Core;
using PlanetarySurvival.GameServer.Peers;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Tests.Peers;

public sealed class PeerBatchTests
{
    private static readonly int Version = LinkVersions.Supported.Range.Max;

    [Theory]
    [InlineData(new[] { 1, 200, 3000 }, 1)]
    [InlineData(new[] { 1, 2, 100_000, 3, 4 }, 3)]
    [InlineData(new[] { 65_532, 65_533, 40_000, 40_001 }, 4)]
    public async Task The_frames_of_a_tick_share_a_message_if_they_fit(int[] sizes, int messages)
    {
        var received = Channel.CreateUnbounded<byte[]>();
        var link = new PeerLink("peer", Guid.NewGuid(), new BufferPool(), (_, frame) => received.Writer.TryWrite(frame[1..].ToArray()))
        {
            Version = Version,
        };
        var frames = Array.ConvertAll(sizes, size => Enumerable.Repeat((byte)size, size).ToArray());
        Assert.All(frames, frame => Assert.True(link.TrySend(frame)));
        var echo = new Echo();

        var running = link.RunAsync(echo, echo, default);
        await Wait.UntilAsync(() => received.Reader.Count == frames.Length, "all frames");
        link.Break();
        await running;

        Assert.Equal(frames, await received.Reader.ReadAllAsync().Take(frames.Length).ToArrayAsync());
        Assert.Equal((messages, 0), (echo.Messages, link.OutboundBytes));
    }

    [Theory]
    [InlineData("0401")]
    [InlineData("040000")]
    [InlineData("04030001FF")]
    [InlineData("04010004")]
    public async Task A_malformed_batch_ends_the_link(string hex)
    {
        var frames = 0;
        var link = new PeerLink("peer", Guid.NewGuid(), new BufferPool(), (_, _) => ++frames > 0) { Version = Version };
        var echo = new Echo();
        await echo.WriteAsync(new Wire.PeerFrame { Payload = ByteString.CopyFrom(Convert.FromHexString(hex)) });

        await link.RunAsync(echo, echo, default).WaitAsync(Wait.Limit);

        Assert.Equal((true, 0), (link.IsBroken, frames));
    }

    private sealed class Echo : IAsyncStreamReader<Wire.PeerFrame>, IAsyncStreamWriter<Wire.PeerFrame>
    {
        private readonly Channel<byte[]> _messages = Channel.CreateUnbounded<byte[]>();

        public int Messages { get; private set; }

        public Wire.PeerFrame Current { get; private set; } = new();

        public WriteOptions? WriteOptions { get; set; }

        public Task WriteAsync(Wire.PeerFrame message) => WriteAsync(message, default);

        public Task WriteAsync(Wire.PeerFrame message, CancellationToken cancellationToken) =>
            _messages.Writer.WriteAsync(message.ToByteArray(), cancellationToken).AsTask();

        public async Task<bool> MoveNext(CancellationToken cancellationToken)
        {
            Current = Wire.PeerFrame.Parser.ParseFrom(await _messages.Reader.ReadAsync(cancellationToken));
            Messages++;
            return true;
        }
    }
}
