using System.Reflection;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Formats;

/// <summary><c>peer-frames.txt</c> has frames that simulated meshes have sent, one in each line, in hexadecimal.</summary>
public sealed class PeerFrameTests
{
    private readonly FrameRouter _frames = new GameRig(game: null).Owner.Context.Frames;

    [Fact]
    public void Every_frame_has_a_handler_and_keeps_its_recorded_bytes()
    {
        using var text = new StreamReader(GetType().Assembly.GetManifestResourceStream("peer-frames.txt")!);
        var recorded = text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Convert.FromHexString).ToArray();
        var declared = typeof(Simulation).Assembly.GetTypes().Where(type => type.GetInterface(typeof(IPeerFrame<>).Name) is not null);
        var check = GetType().GetMethod(nameof(Check), BindingFlags.NonPublic | BindingFlags.Static)!;

        Assert.Equal(declared.OrderBy(type => type.Name), _frames.Types.OrderBy(type => type.Name));
        Assert.Equal(recorded.Length, _frames.Types.Sum(type => (int)check.MakeGenericMethod(type).Invoke(null, [recorded])!));
    }

    [Fact]
    public void Frames_of_an_unknown_kind_or_a_wrong_length_are_counted()
    {
        var answer = PeerFrames.ToBytes(new ReplicaAnswer(new(0, 0, 4, 0), Epoch: 1, Number: 1, NeedsCopy: false));

        foreach (var frame in (byte[][])[answer, [], [255], answer[..^1], [.. answer, 0]])
            _frames.Receive("replica", frame);

        Assert.Equal(4, _frames.Unreadable);
    }

    [Fact]
    public void A_kind_has_one_handler() =>
        Assert.Contains("both have the kind", Assert.Throws<InvalidOperationException>(() => _frames.On<Hurry>((_, in _) => { })).Message);

    private static int Check<TFrame>(byte[][] recorded)
        where TFrame : struct, IPeerFrame<TFrame>
    {
        var own = Array.FindAll(recorded, bytes => bytes[0] == TFrame.Kind);
        Assert.True(own.Length > 0, $"peer-frames.txt has no {typeof(TFrame).Name}.");
        foreach (var bytes in own)
            Assert.Equal(bytes, (byte[])[.. PeerFrames.ToBytes(PeerFrames.Read<TFrame>(bytes, out var body)!.Value), .. body]);
        return own.Length;
    }
}
