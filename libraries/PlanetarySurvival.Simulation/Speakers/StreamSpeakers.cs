using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Speakers;

/// <summary>The speakers of one stream that this server knows. Nothing changes it while snapshots are built.</summary>
internal sealed class StreamSpeakers(GameStream stream)
{
    /// <summary>A silent speaker is forgotten after this time, in which its allowance has recovered.</summary>
    private const uint KeptTicks = 3 * ProtocolLimits.TickRate;

    private readonly Dictionary<PlayerId, Speaker> _known = [];
    private readonly List<Speaker> _speaking = [];

    public GameStream Stream { get; } = stream;

    /// <summary>What one speaker takes of a listener's bandwidth, in bits a tick.</summary>
    public float SpeakerBits { get; } =
        8f * (stream.BytesPerSecond + HeardFrame.HeaderSize * stream.FramesPerSecond) / ProtocolLimits.TickRate;

    /// <summary>As of the last <see cref="Step"/>.</summary>
    public ReadOnlySpan<Speaker> Speaking => CollectionsMarshal.AsSpan(_speaking);

    /// <summary>The last tick after which somebody began to speak.</summary>
    public uint BeganTick { get; set; }

    public Speaker Of(PlayerId player, uint tick)
    {
        var speaker = CollectionsMarshal.GetValueRefOrAddDefault(_known, player, out _) ??= new Speaker(player, Stream);
        speaker.SeenTick = tick;
        return speaker;
    }

    public void Step(uint tick)
    {
        _speaking.Clear();
        foreach (var speaker in _known.Values)
        {
            if (speaker.IsSpeaking(tick))
                _speaking.Add(speaker);
            else if (tick - speaker.SeenTick > KeptTicks)
                _known.Remove(speaker.Player);
        }
    }
}
