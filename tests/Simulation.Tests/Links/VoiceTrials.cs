using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Rules;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>The experiments of the benchmark <c>voice</c> that run in simulated time, so that tests can hold their figures too.</summary>
internal static class VoiceTrials
{
    public const int Voice = 1, Body = 2;
    public const double FrameSeconds = 0.02;

    public static GameDefinition Game { get; } = new(new InlineGame(game => game
        .Stream(Voice, bytesPerSecond: 2000, metres: 30, nearest: 4)
        .Stream(Body, bytesPerSecond: 1000, metres: 30, nearest: 4, StreamKind.Tracking, framesPerSecond: 10)));

    public static Talker Join(LinkRig rig, double x, double z, NetworkConditions? link = null, int seed = 1) =>
        new(rig, rig.Join(GameRig.Beside(x, z), link ?? RoundTrip(40), seed));

    /// <summary>The median seconds from a frame's end to its playing across a border, and the share of frames played.</summary>
    public static (double Seconds, double Played) Latency(int seed, NetworkConditions link, int seconds)
    {
        using var rig = new LinkRig(Game, servers: 2);
        Join(rig, 2, Z, link, seed).Speak(Voice);
        var listener = Join(rig, -2, Z, link, seed + 100);
        rig.Run(3);
        listener.Listen(seconds);
        var delays = listener.Heard.Select(frame => frame.PlayedAt - frame.SpokenAt).Order().ToArray();
        return (delays[delays.Length / 2], delays.Length * FrameSeconds / seconds);
    }

    /// <summary>
    /// One of two players keeps crossing a border, on links without loss. Returns the most frames that one crossing has cost: those that
    /// were not played, or the gaps if they are more.
    /// </summary>
    public static int MissedInCrossings(int seed, bool doesSpeakerCross, double roundTrip, int crossings)
    {
        using var rig = new LinkRig(Game, servers: 2);
        var link = RoundTrip(roundTrip) with { Jitter = TimeSpan.FromMilliseconds(3) };
        var speaker = Join(rig, 3, Z, link, seed).Speak(Voice);
        var listener = Join(rig, 3, Z + 3, link, seed + 100);
        var walker = (doesSpeakerCross ? speaker : listener).Player;
        rig.Run(4);
        walker.Commute(metres: 8);
        return Enumerable.Range(0, crossings).Max(_ =>
        {
            var (server, gaps) = (walker.Client.Server, listener.Gaps);
            listener.Heard.RemoveRange(0, listener.Heard.Count - 1);
            rig.RunUntil(() => walker.Client.Server != server);
            rig.Run(0.5);
            var spoken = (int)Math.Round((listener.Heard[^1].SpokenAt - listener.Heard[0].SpokenAt) / FrameSeconds) + 1;
            return Math.Max(spoken - listener.Heard.Count, listener.Gaps - gaps);
        });
    }

    /// <summary>The mean input lag in seconds of a player among four who wave, and how many voices it plays on average.</summary>
    public static (double Seconds, double Voices) NarrowLag(int seed, bool doOthersSpeak, bool doesItSpeak, int seconds)
    {
        using var rig = new LinkRig(Game);
        for (var i = 1; i <= 4; i++)
            Join(rig, X + i, Z + 1, seed: seed + i).Speak(doOthersSpeak ? [Voice] : []);
        var listener = Join(rig, X, Z, NetworkConditions.Named("narrow"), seed).Speak(doesItSpeak ? [Voice] : []);
        rig.Run(5);
        listener.Player.Lags.Clear();
        listener.Listen(seconds);
        return (listener.Player.Lags.Average(), listener.Heard.Count * FrameSeconds / seconds);
    }
}
