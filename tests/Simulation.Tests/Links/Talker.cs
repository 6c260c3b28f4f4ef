using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Lets a player of a <see cref="LinkRig"/> speak and listen. Each frame that it sends holds its own end time.</summary>
internal sealed class Talker
{
    private readonly LinkRig _rig;
    private readonly Dictionary<GameStream, double> _dueAt = [];

    public Talker(LinkRig rig, LinkPlayer player)
    {
        _rig = rig;
        Player = player;
        player.AfterFrame = Step;
    }

    public LinkPlayer Player { get; }

    /// <summary>What it has played, without the gaps.</summary>
    public List<(int Stream, PlayerId Speaker, double SpokenAt, double PlayedAt)> Heard { get; } = [];

    public int Gaps { get; private set; }

    public Talker Speak(params int[] streams)
    {
        _dueAt.Clear();
        foreach (var stream in streams)
            _dueAt[_rig.Game!.StreamOf(stream)!] = _rig.Now.TotalSeconds;
        return this;
    }

    /// <summary>Runs the rig for a while, and returns whom it has heard on a stream in that time.</summary>
    public PlayerId[] Listen(double seconds, int stream = VoiceTrials.Voice)
    {
        Heard.Clear();
        _rig.Run(seconds);
        return [.. Heard.Where(frame => frame.Stream == stream).Select(frame => frame.Speaker).Distinct().OrderBy(id => id.Value)];
    }

    private void Step()
    {
        var now = _rig.Now.TotalSeconds;
        foreach (var stream in _dueAt.Keys)
        {
            for (; _dueAt[stream] <= now; _dueAt[stream] += 1.0 / stream.FramesPerSecond)
            {
                var bytes = new byte[stream.BytesPerSecond / stream.FramesPerSecond];
                BitConverter.TryWriteBytes(bytes, _dueAt[stream]);
                Player.Client.SendStreamFrame(stream.Number, bytes);
            }
        }

        while (Player.Client.TryTakeStreamFrame(out var frame))
            Note(frame, now);
    }

    private void Note(StreamFrame frame, double now)
    {
        if (frame.IsGap)
            Gaps++;
        else
            Heard.Add((frame.Stream, frame.Speaker, BitConverter.ToDouble(frame.Bytes.Span), now));
    }
}
