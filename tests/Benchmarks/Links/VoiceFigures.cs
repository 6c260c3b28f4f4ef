using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Tests.Crowds;
using PlanetarySurvival.Simulation.Tests.Links;

namespace PlanetarySurvival.Benchmarks.Links;

/// <summary>What voice costs and how quick it is, without the codec. Each figure of a link is the worst of several seeds.</summary>
internal static class VoiceFigures
{
    private const int Players = 300, Speakers = 30;

    /// <summary>The crowds with and without speakers take turns so many times. The median ratio counts.</summary>
    private const int Rounds = 41;

    public static int Run(int seeds)
    {
        var wifi = Each(seed => VoiceTrials.Latency(seed, NetworkConditions.Named("wifi"), seconds: 60));
        var silent = Each(seed => VoiceTrials.NarrowLag(seed, doOthersSpeak: false, doesItSpeak: false, seconds: 120));
        var listens = Each(seed => VoiceTrials.NarrowLag(seed, doOthersSpeak: true, doesItSpeak: false, seconds: 120));
        var speaks = Each(seed => VoiceTrials.NarrowLag(seed, doOthersSpeak: true, doesItSpeak: true, seconds: 120));
        var crowd = Crowds();
        return Figure.Print(
        [
            new("from a frame's end to its playing on wifi, median, ms", 1000 * wifi.Max(run => run.Seconds), Max: 180),
            new("  frames played, %", 100 * wifi.Min(run => run.Played)),
            new("frames missed when the speaker changes server", Missed(doesSpeakerCross: true), Max: 3),
            new("  when the listener does", Missed(doesSpeakerCross: false), Max: 3),
            new("input lag on narrow among four speakers, over that without", OverSilent(listens), Max: 1.1),
            new("  voices played", listens.Min(run => run.Voices)),
            new("  the lag if it speaks too", OverSilent(speaks)),
            new($"the tick with {Players} players and {Speakers} speakers, over none", crowd.TickRatio, Max: 1.15),
            new("  voices that each player is sent", crowd.Voices, Min: 2),
        ]);

        T[] Each<T>(Func<int, T> trial) => [.. Enumerable.Range(1, seeds).AsParallel().AsOrdered().Select(trial)];

        double OverSilent((double Seconds, double Voices)[] runs) => runs.Zip(silent).Max(pair => pair.First.Seconds / pair.Second.Seconds);

        int Missed(bool doesSpeakerCross) => new[] { 20, 60, 150 }
            .Max(roundTrip => Each(seed => VoiceTrials.MissedInCrossings(seed, doesSpeakerCross, roundTrip, crossings: 10)).Max());
    }

    private static (double TickRatio, double Voices) Crowds()
    {
        var (silent, speaking) = (Crowd(speakers: 0), Crowd(Speakers));
        var ratio = Enumerable.Range(0, Rounds).Select(_ => Busy(speaking) / Busy(silent)).Order().ElementAt(Rounds / 2);

        // Nothing else in a snapshot has the bytes of a frame.
        var frames = 0;
        speaking.Walkers.ForEach(walker => walker.Sent = message => frames += message.AsSpan().Count(Walker.Frame));
        speaking.Run(ProtocolLimits.TickRate);
        return (ratio, frames * VoiceTrials.FrameSeconds / Players);
    }

    private static CrowdRig Crowd(int speakers)
    {
        var rig = new CrowdRig(servers: 2, new SimulationOptions { PlayersPerServerMax = Players }, game: VoiceTrials.Game);
        rig.Gather(Players, Square.Inland, hasFarTier: true, watchers: 0);
        rig.Walkers[..speakers].ForEach(walker => walker.Speaks = true);
        rig.Run(10 * ProtocolLimits.TickRate);
        return rig;
    }

    private static double Busy(CrowdRig rig)
    {
        Array.Clear(rig.BusyTicks);
        rig.Run(ProtocolLimits.TickRate);
        return rig.BusyTicks.Max();
    }
}
