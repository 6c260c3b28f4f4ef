using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Speakers;

namespace PlanetarySurvival.Native.Tests;

public sealed class StreamTests : IDisposable
{
    private readonly Scene _scene = new(Scene.Generated("Cookbook.manifest.json"), Option.NoTerrain | Option.Scenery);
    private readonly SimulatedServer _server;

    public StreamTests()
    {
        _server = _scene.Simulate(GameDefinition.Of<Samples.Cookbook.CookbookGame>());
        _scene.Play();
        _scene.Run(ProtocolLimits.TickRate);
    }

    public void Dispose() => _scene.Dispose();

    [Fact]
    public void Frames_are_played_in_order_with_a_gap_for_a_lost_one()
    {
        var played = new List<string>();
        foreach (var number in (byte[])[1, 4, 2])
            Speak(number);
        _scene.RunUntil(() =>
        {
            while (played.Count < 4 && _scene.Client.NextStreamFrame(out var stream, out var speaker, out var frame))
                played.Add($"{stream} {speaker} {Convert.ToHexString(frame)}");
            return played.Count == 4;
        });

        Assert.Equal(["1 77 01FF", "1 77 02FF", "1 77 ", "1 77 04FF"], played);
    }

    [Fact]
    public void A_frame_reaches_the_server_unless_it_is_too_large()
    {
        var arrived = Array.Empty<byte>();
        _server.Received = message => arrived = message.EndsWith((byte[])[7, 8, 9]) ? message.ToArray() : arrived;

        Assert.False(_scene.Client.SendStreamFrame(BodyTracking.Voice, new byte[81]));
        Assert.True(_scene.Client.SendStreamFrame(BodyTracking.Voice, [7, 8, 9]));
        _scene.RunUntil(() => arrived.Length > 0);

        Assert.Equal(1, _scene.Client.StreamFramesDropped);
        Assert.Contains("no stream 3", Assert.Throws<PlanetaryException>(() => _scene.Client.SendStreamFrame(3, [1])).Message);
    }

    // As a neighbouring server does for a player who stands beside this one.
    private void Speak(byte number)
    {
        var bytes = new byte[64];
        var writer = new WireWriter(bytes);
        var place = _server.Simulation.Players[Scene.Player].Place;
        writer.Put(StreamBatch.Kind).Put(new PlayerId(77)).Put(place);
        new SpokenFrame(BodyTracking.Voice, number, (byte[])[number, 0xFF]).Write(ref writer);
        _server.Simulation.Context.Frames.Receive("neighbour", bytes.AsSpan(0, writer.Length));
    }
}
