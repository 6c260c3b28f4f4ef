using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Client.Streams;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Frames of 20 ms, whose bytes are their numbers. A gap is played as -1.</summary>
public sealed class JitterBufferTests
{
    private readonly JitterBuffer _buffer = new(VoiceTrials.Game.StreamOf(VoiceTrials.Voice)!);

    [Fact]
    public void Reordered_and_repeated_frames_are_played_once_and_evenly_also_when_the_numbers_wrap()
    {
        var random = new Random(1);
        var arrivals = Enumerable.Range(0, 400).Select(i => (Number: 65_400 + i / 2, At: 10 * (i & ~1) + (i < 2 ? 40 : random.Next(45))));

        var played = Play([.. arrivals]).Where(frame => frame.Number >= 0).ToArray();

        Assert.Equal(Enumerable.Range(65_400, 200), played.Select(frame => frame.Number));
        Assert.All(played.Zip(played.Skip(1)), pair => Assert.InRange(pair.Second.At - pair.First.At, 19, 21));
    }

    [Fact]
    public void A_pause_begins_with_five_gaps_and_then_is_silent() =>
        Assert.Equal([0, 1, -1, -1, -1, -1, -1], Play([(0, 0), (1, 20)]).Select(frame => frame.Number));

    [Fact]
    public void The_frames_of_a_stall_are_dropped_and_the_delay_stays()
    {
        var played = Play([.. Enumerable.Range(0, 200).Select(i => (i, i is >= 100 and < 115 ? 2300 : 20 * i))]);

        Assert.Contains(played, frame => frame.Number == 115);
        Assert.All(played.Where(frame => frame.Number >= 0), frame => Assert.InRange(frame.At - 20 * frame.Number, 20, 50));
    }

    [Theory]
    [InlineData(0, 200)]
    [InlineData(200, 0)]
    public void The_delay_follows_a_change_of_the_route(int before, int after)
    {
        var played = Play([.. Enumerable.Range(0, 400).Select(i => (i, 20 * i + (i < 100 ? before : after)))]);

        var last = played.Where(frame => frame.Number >= 300).ToArray();
        Assert.Equal(100, last.Length);
        Assert.All(last, frame => Assert.InRange(frame.At - 20 * frame.Number - after, 20, 50));
    }

    [Theory]
    [InlineData(9_000)]
    [InlineData(40_000)]
    public void A_speaker_who_has_logged_in_again_is_heard_from_its_first_frame(int first) =>
        Assert.Equal(
            [20_000, first, first + 1], Play([(20_000, 0), (first, 1000), (first + 1, 1020)]).Select(one => one.Number).Except([-1]));

    [Fact]
    public void A_late_frame_of_a_former_login_is_not_played_among_those_of_the_next() =>
        Assert.Equal([9_000, 9_001], Play([(9_000, 0), (20_000, 10), (9_001, 20)]).Select(frame => frame.Number).Except([-1]));

    [Fact]
    public void A_frame_that_was_overtaken_is_not_taken_for_the_next_speaker_of_its_channel()
    {
        var channels = new SpeakerChannels();
        var (first, second) = (new PlayerId(1), new PlayerId(2));

        Assert.Equal(
            [first, second, default, first, second],
            [Hear(first, tick: 10), Hear(second, tick: 30), Hear(default, tick: 20), Hear(first, tick: 11), Hear(default, tick: 40)]);

        PlayerId Hear(PlayerId named, uint tick) => channels.SpeakerOf(new HeardFrame(0, named, 0, [1]), tick);
    }

    /// <summary>Times are in milliseconds.</summary>
    private List<(int Number, int At)> Play((int Number, int At)[] arrivals)
    {
        var played = new List<(int, int)>();
        var byTime = arrivals.ToLookup(arrival => arrival.At, arrival => arrival.Number);
        for (var now = 0; now < byTime.Max(same => same.Key) + 1000; now++)
        {
            foreach (var number in byTime[now])
                _buffer.Add((ushort)number, BitConverter.GetBytes(number), TimeSpan.FromMilliseconds(now));
            while (_buffer.TryTake(TimeSpan.FromMilliseconds(now), out var frame))
                played.Add((frame.IsEmpty ? -1 : BitConverter.ToInt32(frame.Span), now));
        }

        return played;
    }
}
