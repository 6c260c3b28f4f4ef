using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Client.Snapshots;

/// <summary>Who has each channel on one connection.</summary>
internal sealed class SpeakerChannels
{
    private readonly (PlayerId Speaker, uint Tick)[] _named = new (PlayerId, uint)[HeardFrame.Channels];

    /// <summary>None if the frame's snapshot was overtaken by one that may have given the channel to another speaker.</summary>
    public PlayerId SpeakerOf(in HeardFrame frame, uint tick)
    {
        ref var named = ref _named[frame.Channel];
        if (tick < named.Tick)
            return frame.Speaker;

        named = frame.Speaker.IsNone ? named : (frame.Speaker, tick);
        return named.Speaker;
    }
}
