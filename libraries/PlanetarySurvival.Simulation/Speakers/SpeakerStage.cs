using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Snapshots;

namespace PlanetarySurvival.Simulation.Speakers;

/// <summary>
/// Relays the frames of a game's streams from speakers to listeners. The speaker's server applies mutes, and the listener's applies blocks.
/// </summary>
internal sealed class SpeakerStage(TickContext context, ChatStage chat) : IFrameReceiver, IStreamFrames
{
    private const string MutedNotice = "You are muted, so nobody hears you.";
    private const uint TicksPerNotice = 60 * ProtocolLimits.TickRate;

    private readonly StreamSpeakers[] _streams = Array.ConvertAll(context.BuiltGame?.Streams ?? [], stream => new StreamSpeakers(stream));
    private readonly long[] _dropped = new long[Enum.GetValues<FrameDrop>().Length];

    public StreamForwarding Forwarding { get; } = new(context);

    /// <summary>Any thread may ask.</summary>
    public long Dropped(FrameDrop reason) => _dropped[(int)reason];

    public void Register(FrameRouter frames) => frames.On<StreamBatch>((_, in _, entries) => OnBatch(entries));

    /// <summary>Takes the frames of an input run.</summary>
    public void Take(Player player, ReadOnlySpan<byte> frames)
    {
        var reader = new WireReader(frames);
        while (SpokenFrame.TryRead(ref reader, out var frame))
        {
            if (Relay(player, frame) is { } reason)
                _dropped[(int)reason]++;
        }
    }

    public void Step()
    {
        foreach (var speakers in _streams)
            speakers.Step(context.Tick);
        Forwarding.Flush();
    }

    public int Write(Player player, StreamBudget budget, Span<byte> buffer)
    {
        var client = player.Client!;
        if (_streams is [] || !HasStreams(client))
            return 0;

        var listener = client.Listener;
        if (listener.IsChoiceDue(_streams, context.Tick))
            listener.Choose(_streams, player, FilterOf(client), budget, context.Tick);
        return listener.Write(buffer, player, budget, context.Tick);
    }

    private bool HasStreams(Client client) =>
        context.Game is not null && client.KnowsGame && (client.Extensions & ProtocolExtensions.Streams) > 0;

    private ChatFilter? FilterOf(Client client) => chat.Filters.IsReady(client) ? chat.Filters.Of(client.Id) : null;

    private StreamSpeakers? SpeakersOf(byte stream)
    {
        foreach (var speakers in _streams)
        {
            if (speakers.Stream.Number == stream)
                return speakers;
        }

        return null;
    }

    private FrameDrop? Relay(Player player, in SpokenFrame frame)
    {
        if (!HasStreams(player.Client!) || SpeakersOf(frame.Stream) is not { Stream: var stream } speakers)
            return FrameDrop.UnknownStream;
        if (frame.Bytes.Length > stream.FrameBytesMax)
            return FrameDrop.TooLarge;

        var speaker = speakers.Of(player.Id, context.Tick);
        if (speaker.Has(frame.Number))
            return null;
        if (!speaker.Allowance.TryTake(frame.Bytes.Length, context.Now / 1e6))
            return FrameDrop.TooFrequent;
        if (stream.Kind == StreamKind.Voice && FilterOf(player.Client!) is not { IsMuted: false } and var filter)
        {
            if (filter is not null)
                TellMuted(player);
            return FrameDrop.Muted;
        }

        Add(speakers, speaker, frame, player.Place);
        return Forwarding.TryAdd(player.Region, stream, speaker, frame) ? null : FrameDrop.LinkBusy;
    }

    private void TellMuted(Player player)
    {
        var state = player.Client!.Chat;
        if (context.Tick < state.MutedNoticeTick)
            return;

        state.MutedNoticeTick = context.Tick + TicksPerNotice;
        chat.Tell(player, MutedNotice);
    }

    // During an update of the game, a neighbour may have other streams.
    private void OnBatch(ReadOnlySpan<byte> entries)
    {
        var reader = new WireReader(entries);
        while (reader.Remaining > 0 && (reader.Player(), reader.Place()) is var (player, place) &&
            SpokenFrame.TryRead(ref reader, out var frame))
        {
            if (SpeakersOf(frame.Stream) is not { } speakers || frame.Bytes.Length > speakers.Stream.FrameBytesMax)
                _dropped[(int)FrameDrop.UnknownStream]++;
            else if (speakers.Of(player, context.Tick) is var speaker && !speaker.Has(frame.Number))
                Add(speakers, speaker, frame, place);
        }
    }

    private void Add(StreamSpeakers speakers, Speaker speaker, in SpokenFrame frame, WorldPosition place)
    {
        if (!speaker.IsSpeaking(context.Tick))
            speakers.BeganTick = context.Tick;
        speaker.Add(frame, place, context.Tick);
    }
}

/// <summary>Why a stream's frame was not relayed: the label <c>reason</c> of <c>stream_frames_dropped_total</c>.</summary>
internal enum FrameDrop
{
    UnknownStream,
    TooLarge,
    TooFrequent,

    /// <summary>Also while it is not known whether the speaker is muted.</summary>
    Muted,

    /// <summary>Only the listeners on the other server miss it.</summary>
    LinkBusy,
}
