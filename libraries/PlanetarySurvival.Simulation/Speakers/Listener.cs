using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Snapshots;

namespace PlanetarySurvival.Simulation.Speakers;

/// <summary>Which speakers one client gets, and which of their frames it has been sent.</summary>
internal sealed class Listener
{
    /// <summary>Ticks between two choices of the speakers, unless somebody begins to speak.</summary>
    private const uint ChoiceTicks = 16;

    /// <summary>A speaker who has a channel counts as a fifth nearer, so that two at the same distance do not take turns.</summary>
    private const double HeldShare = 0.8;

    /// <summary>A player who comes from another server is sent the frames of this time too. Its client drops those that it has.</summary>
    private const uint CatchUpTicks = 9;

    private const uint WaitTicksMax = (uint)(GameStream.WaitSecondsMax * ProtocolLimits.TickRate);

    private readonly Channel[] _channels = new Channel[HeardFrame.Channels];

    // The channels that have a speaker, in the order in which they get room in a snapshot.
    private readonly byte[] _order = new byte[HeardFrame.Channels];
    private QueueWatch _link = new();
    private int _count;
    private uint _chosenTick;
    private uint _writtenTick;

    public bool IsChoiceDue(ReadOnlySpan<StreamSpeakers> streams, uint tick)
    {
        var isDue = tick - _chosenTick >= ChoiceTicks;
        foreach (var stream in streams)
            isDue |= stream.BeganTick >= _chosenTick;
        return isDue;
    }

    /// <summary>Gives channels to the nearest speakers that the budget carries.</summary>
    /// <param name="streams">In the order in which they get bandwidth.</param>
    /// <param name="player">The listener.</param>
    /// <param name="filter">Its block list; null while that is unknown, which silences all voices.</param>
    /// <param name="budget">Its share for streams.</param>
    /// <param name="tick">The present tick.</param>
    public void Choose(ReadOnlySpan<StreamSpeakers> streams, Player player, ChatFilter? filter, StreamBudget budget, uint tick)
    {
        _chosenTick = tick;
        _count = 0;
        var bits = 0f;
        Span<(double Metres, int Index)> nearest = stackalloc (double, int)[ProtocolLimits.SpeakersMax];
        foreach (var speakers in streams)
        {
            var stream = speakers.Stream;
            var isVoice = stream.Kind == StreamKind.Voice;
            var room = isVoice && filter is null ? 0 : Math.Min(stream.Nearest, (int)((budget.BitsMax - bits) / speakers.SpeakerBits));
            var count = room > 0 ? FindNearest(speakers, player, isVoice ? filter!.Value.Blocked : [], nearest[..room]) : 0;
            Assign(speakers, nearest[..count], tick);
            bits += count * speakers.SpeakerBits;
        }

        budget.Plan(bits, tick);
    }

    /// <summary>Appends the frames that are due to a snapshot, as far as there is room, and returns their length.</summary>
    public int Write(Span<byte> buffer, Player player, StreamBudget budget, uint tick)
    {
        var writer = new WireWriter(buffer);
        var (place, seenTick) = (player.Place, player.Client!.Seen.Tick);
        foreach (var index in _order.AsSpan(0, _link.HasQueue(seenTick, tick) ? 0 : _count))
        {
            ref var channel = ref _channels[index];
            var speaker = channel.Speaker!;
            channel.IsKnown |= channel.Named.Contains(seenTick);
            for (channel.Next = Math.Max(channel.Next, speaker.Oldest); channel.Next < speaker.End; channel.Next++)
            {
                ref readonly var kept = ref speaker[channel.Next];
                if (tick - kept.Tick > WaitTicksMax || kept.Place.DistanceMetres(place) > channel.Metres)
                    continue;

                var name = channel.IsKnown || channel.Named.Tick == tick ? default : speaker.Player;
                var frame = new HeardFrame(index, name, kept.Number, speaker.BytesAt(channel.Next));
                if (frame.Size > writer.Room || !budget.TrySpend(8 * frame.Size))
                    break;

                frame.Write(ref writer);
                channel.Named = name.IsNone ? channel.Named : channel.Named.With(tick);
            }
        }

        _writtenTick = tick;
        return writer.Length;
    }

    private static int IndexOf(ReadOnlySpan<Channel> channels, Speaker? speaker)
    {
        for (var i = 0; i < channels.Length; i++)
        {
            if (channels[i].Speaker == speaker)
                return i;
        }

        return -1;
    }

    private Span<Channel> ChannelsOf(GameStream stream) => _channels.AsSpan(HeardFrame.FirstChannelOf(stream.Number), stream.Nearest);

    /// <summary>Fills a list by insertion, nearest first, and returns its length.</summary>
    private int FindNearest(StreamSpeakers speakers, Player player, IEnumerable<PlayerId> blocked, Span<(double Metres, int Index)> nearest)
    {
        var channels = ChannelsOf(speakers.Stream);
        var (place, count) = (player.Place, 0);
        var speaking = speakers.Speaking;
        for (var index = 0; index < speaking.Length; index++)
        {
            var speaker = speaking[index];
            var metres = speaker.Place.DistanceMetres(place);
            var worst = count < nearest.Length ? double.PositiveInfinity : nearest[^1].Metres;
            if (metres > speakers.Stream.Metres || HeldShare * metres > worst || speaker.Player == player.Id)
                continue;

            // The centimetre settles it among those who stand in the listener's own place.
            metres = IndexOf(channels, speaker) >= 0 ? HeldShare * metres : metres + 0.01;
            if (metres >= worst || blocked.Contains(speaker.Player))
                continue;

            count = Math.Min(count + 1, nearest.Length);
            var at = count - 1;
            for (; at > 0 && nearest[at - 1].Metres > metres; at--)
                nearest[at] = nearest[at - 1];
            nearest[at] = (metres, index);
        }

        return count;
    }

    private void Assign(StreamSpeakers speakers, ReadOnlySpan<(double Metres, int Index)> nearest, uint tick)
    {
        var channels = ChannelsOf(speakers.Stream);
        foreach (ref var channel in channels)
        {
            var isChosen = false;
            foreach (var (_, index) in nearest)
                isChosen |= speakers.Speaking[index] == channel.Speaker;
            channel = isChosen ? channel : default;
        }

        foreach (var (_, index) in nearest)
        {
            var speaker = speakers.Speaking[index];
            var at = IndexOf(channels, speaker);
            if (at < 0)
                channels[at = IndexOf(channels, null)] = new Channel(speaker, speakers.Stream.Metres) { Next = FirstDue(speaker, tick) };
            _order[_count++] = (byte)(HeardFrame.FirstChannelOf(speakers.Stream.Number) + at);
        }
    }

    private long FirstDue(Speaker speaker, uint tick) => speaker.FirstSince(Math.Max(_writtenTick, (long)tick - CatchUpTicks));

    private record struct Channel(Speaker? Speaker, float Metres)
    {
        /// <summary>The position of the speaker's next frame to send.</summary>
        public long Next { get; set; }

        /// <summary>The snapshots that have named the speaker.</summary>
        public SnapshotsSeen Named { get; set; }

        /// <summary>Whether the client has acknowledged one of those.</summary>
        public bool IsKnown { get; set; }
    }
}

internal static class ListenerPart
{
    private static readonly Part<Client, Listener> Part = new(_ => new());

    extension(Client client)
    {
        public Listener Listener => Part.Of(client);
    }
}
