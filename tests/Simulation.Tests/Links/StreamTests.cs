using System.Numerics;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Speakers;
using PlanetarySurvival.Simulation.Tests.Rules;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;
using static PlanetarySurvival.Simulation.Tests.Links.VoiceTrials;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Voice and tracking, from the SDK through the transport and the servers to the SDK.</summary>
public sealed class StreamTests : IDisposable
{
    private readonly LinkRig _rig = new(VoiceTrials.Game, servers: 2);

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(5)]
    [InlineData(-5)]
    public void Every_frame_is_played_once_and_in_order_on_either_side_of_a_border(double x)
    {
        var speaker = Join(_rig, 3, Z).Speak(Voice);
        var listener = Join(_rig, x, Z);
        _rig.Run(4);

        Assert.Equal([speaker.Player.Id], listener.Listen(2));
        Assert.InRange(listener.Heard.Count, 99, 101);
        Assert.All(listener.Heard.Zip(listener.Heard.Skip(1)), pair =>
            Assert.Equal(FrameSeconds, pair.Second.SpokenAt - pair.First.SpokenAt, tolerance: 1e-6));
        Assert.Empty(speaker.Heard);
    }

    [Fact]
    public void The_first_frame_after_a_pause_is_played()
    {
        var speaker = Join(_rig, 3, Z);
        var listener = Join(_rig, -3, Z);
        _rig.Run(1);
        foreach (var pause in (double[])[0.2, 1, 5])
        {
            var began = _rig.Now.TotalSeconds;
            speaker.Speak(Voice);
            listener.Listen(0.5);
            speaker.Speak();
            _rig.Run(pause);

            Assert.Equal(began, listener.Heard[0].SpokenAt);
            Assert.InRange(listener.Heard.Count, 24, 26);
        }
    }

    [Fact]
    public void Nobody_hears_from_beyond_the_range()
    {
        Join(_rig, 15, Z).Speak(Voice, Body);
        var (near, far) = (Join(_rig, -14, Z), Join(_rig, -15.5, Z));
        _rig.Run(2);

        Assert.NotEmpty(near.Heard);
        Assert.Empty(far.Heard);
    }

    [Fact]
    public void A_listener_gets_the_nearest_and_keeps_them_while_another_is_about_as_near()
    {
        var listener = Join(_rig, 1, Z);
        PlayerId[] nearest = [.. from x in (double[])[-1, 4, -3, 7] select Join(_rig, x, Z).Speak(Voice).Player.Id];
        _rig.Run(1);
        var fifth = Join(_rig, 1, Z + 6).Speak(Voice).Player;

        // Its distance swings between 5.4 and 6.6 m, around the fourth's 6 m.
        var ahead = (sbyte)40;
        fifth.Play = () =>
        {
            var metres = fifth.Client.Position.DistanceMetres(listener.Player.Client.Position);
            ahead = (sbyte)(metres > 6.5 ? -40 : metres < 5.5 ? 40 : ahead);
            fifth.Client.Step(new PlayerInput(0, ahead, 0, 0, PlayerButtons.None));
        };
        Assert.Equal(nearest, listener.Listen(6));

        fifth.Play = () => fifth.Client.Step(new PlayerInput(0, (sbyte)(fifth.Client.Feet.Z > -3 ? -127 : 0), 0, 0, PlayerButtons.None));
        _rig.Run(2);
        Assert.Equal([.. nearest[..3], fifth.Id], listener.Listen(1));
    }

    [Fact]
    public void A_mute_and_a_block_end_the_voice_but_not_the_tracking()
    {
        var (muted, blocked) = (Join(_rig, 3, Z).Speak(Voice, Body).Player, Join(_rig, 4, Z).Speak(Voice, Body).Player);
        var (blocker, other) = (Join(_rig, -3, Z), Join(_rig, -4, Z));
        var notices = new List<string>();
        muted.Client.Heard += line => notices.Add(line.Text);
        Assert.Equal([muted.Id, blocked.Id], blocker.Listen(2));

        SetDirectives(new() { Muted = [muted.Id], Blocked = new[] { blocked.Id }.ToLookup(_ => blocker.Player.Id) });
        _rig.Run(1);

        Assert.Empty(blocker.Listen(1));
        Assert.Equal([blocked.Id], other.Listen(1));
        Assert.Equal([muted.Id, blocked.Id], blocker.Listen(1, Body));
        Assert.Equal(["You are muted, so nobody hears you."], notices);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Voice_is_silent_while_a_mute_or_block_list_is_unknown(bool isSpeakerKnown)
    {
        var known = Join(_rig, 3, Z);
        _rig.Run(1);
        SetDirectives(null);
        var unknown = Join(_rig, -3, Z);
        var (speaker, listener) = isSpeakerKnown ? (known, unknown) : (unknown, known);
        speaker.Speak(Voice, Body);

        Assert.Empty(listener.Listen(5));
        Assert.Contains(listener.Heard, frame => frame.Stream == Body);

        SetDirectives(new());
        Assert.Equal([speaker.Player.Id], listener.Listen(1.5));
    }

    [Fact]
    public void The_SDK_drops_and_counts_frames_that_are_too_large_or_too_many()
    {
        var client = Join(_rig, 3, Z).Player.Client;

        Assert.False(client.SendStreamFrame(Voice, new byte[81]));
        Assert.InRange(Enumerable.Range(0, 10_000).Count(_ => client.SendStreamFrame(Voice, new byte[40])), 25, 29);
        Assert.InRange(client.Statistics.StreamFramesDropped, 9_972, 9_976);
        Assert.Contains("no stream 3", Assert.Throws<InvalidOperationException>(() => client.SendStreamFrame(3, [1])).Message);
    }

    [Theory]
    [InlineData(Voice, 81, (int)FrameDrop.TooLarge, 0)]
    [InlineData(3, 8, (int)FrameDrop.UnknownStream, 0)]
    [InlineData(Voice, 8, (int)FrameDrop.TooFrequent, 56)]
    [InlineData(Voice, 80, (int)FrameDrop.TooFrequent, 28)]
    public void The_server_drops_and_counts_those_of_a_modified_client(byte stream, int bytes, int reason, int relayedPerSecondMax)
    {
        var player = Join(_rig, 3, Z).Player;
        _rig.Run(1);
        ushort sent = 0;
        _rig.Servers[0].Tampers = message => message[0] == (byte)MessageKind.InputRun ? [.. message, .. Frame(), .. Frame()] : message;
        _rig.Run(3);

        var relayed = sent - _rig.Servers[0].Simulation.Speakers.Dropped((FrameDrop)reason);
        Assert.InRange(relayed, 3 * relayedPerSecondMax, 4 * relayedPerSecondMax);
        Assert.InRange(player.MedianLag(1), 0, 0.1);

        byte[] Frame() => [stream, .. BitConverter.GetBytes(sent++), (byte)bytes, .. new byte[bytes]];
    }

    [Fact]
    public void Nothing_is_added_to_a_link_that_is_behind()
    {
        Join(_rig, 3, Z).Speak(Voice);
        var (here, beyond) = (Join(_rig, 4, Z), Join(_rig, -3, Z));
        _rig.Run(1);
        _rig.Servers[0].Simulation.PeerBacklog(_rig.Servers[1].Name, 100_000);
        _rig.Run(0.5);

        Assert.Empty(beyond.Listen(1));
        Assert.NotEmpty(here.Listen(1));
        Assert.InRange(_rig.Servers[0].Simulation.Speakers.Dropped(FrameDrop.LinkBusy), 120, 130);

        _rig.Servers[0].Simulation.PeerBacklog(_rig.Servers[1].Name, 0);
        Assert.NotEmpty(beyond.Listen(1));
    }

    [Fact]
    public void Streams_stay_within_the_budget_and_give_way_to_the_nearest_players()
    {
        var (silent, speaking) = (Watch(streams: []), Watch(streams: [Voice, Body]));

        Assert.InRange(speaking.Voices, 1, 3);
        Assert.True(speaking.Updates >= 0.97 * silent.Updates, $"{speaking.Updates} updates against {silent.Updates}");
        Assert.InRange(speaking.SnapshotBytes, silent.SnapshotBytes, 10 * 10_000);

        static (int Updates, int Voices, long SnapshotBytes) Watch(int[] streams)
        {
            using var rig = new LinkRig(VoiceTrials.Game, options: new() { SnapshotBytesPerSecondMax = 10_000 });
            for (var i = 1; i <= 4; i++)
                Join(rig, X + i, Z + 1, seed: i).Speak(streams);
            var listener = Join(rig, X, Z);
            rig.Run(5);
            var observer = new SnapshotCount();
            listener.Player.Client.Observer = observer;
            var voices = listener.Listen(10).Length;
            return (observer.AvatarUpdates, voices, observer.Bytes);
        }
    }

    [Fact]
    public void A_client_without_the_extension_plays_on_among_speakers()
    {
        Join(_rig, 3, Z).Speak(Voice);
        var released = new Talker(_rig, _rig.Join(GameRig.Beside(4, Z), RoundTrip(40), isReleased: true));

        Assert.Empty(released.Listen(2));
        Assert.Equal(0, released.Player.Client.Statistics.Malformed);
    }

    [Fact]
    public void The_cookbook_sends_a_whole_body_across_a_border()
    {
        using var rig = new LinkRig(GameDefinition.Of<CookbookGame>(), servers: 2);
        var (dancer, watcher) = (rig.Join(GameRig.Beside(2, Z), RoundTrip(40)), rig.Join(GameRig.Beside(-2, Z), RoundTrip(40)));
        var sent = Enumerable.Range(0, BodyTracking.Joints)
            .Select(i => (Position: new Vector3(-0.3f, 0.2f * i, 0.1f), Rotation: Quaternion.CreateFromYawPitchRoll(i, 0.5f, 0))).ToArray();
        var shown = new (Vector3 Position, Quaternion Rotation)[BodyTracking.Joints];
        rig.Run(1);

        Assert.True(dancer.Client.SendStreamFrame(BodyTracking.Stream, BodyTracking.Encode(sent)));
        rig.RunUntil(() => watcher.Client.TryTakeStreamFrame(out var frame) && BodyTracking.TryDecode(frame.Bytes.Span, shown), seconds: 1);

        Assert.All(sent.Zip(shown), pair => Assert.InRange(
            Vector3.Distance(pair.First.Position, pair.Second.Position) + (pair.First.Rotation - pair.Second.Rotation).Length(), 0, 0.001));
    }

    [Fact]
    public void Voice_on_wifi_is_quick_and_nearly_whole()
    {
        var (seconds, played) = Latency(seed: 7, NetworkConditions.Named("wifi"), seconds: 20);

        Assert.InRange(seconds, 0.05, 0.18);
        Assert.InRange(played, 0.9, 1);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_change_of_server_costs_at_most_three_frames(bool doesSpeakerCross) =>
        Assert.InRange(MissedInCrossings(seed: 7, doesSpeakerCross, roundTrip: 60, crossings: 4), 0, 3);

    [Theory]
    [InlineData(5, 2000, 30, 4, 50, "number 5")]
    [InlineData(1, 9000, 30, 4, 50, "bytesPerSecond 9000: expected 50 to 8000")]
    [InlineData(1, 3000, 30, 4, 10, "bytesPerSecond 3000: expected 10 to 2550")]
    [InlineData(1, 2000, float.NaN, 4, 50, "metres NaN")]
    [InlineData(1, 2000, 30, 17, 50, "nearest 17")]
    [InlineData(1, 2000, 30, 4, 0, "framesPerSecond 0")]
    public void A_wrong_declaration_is_named(int number, int bytes, float metres, int nearest, int frames, string message) =>
        Assert.Contains(message, Assert.Throws<InvalidOperationException>(() =>
            new GameDefinition(new InlineGame(game => game.Stream(number, bytes, metres, nearest, framesPerSecond: frames)))).Message);

    private void SetDirectives(Directives? directives) => Array.ForEach(_rig.Servers, server => server.Directives = directives);

    private sealed class SnapshotCount : Client.Sessions.IClientObserver
    {
        public int AvatarUpdates { get; private set; }

        public long Bytes { get; private set; }

        public void OnMessage(Client.Connections.ServerConnection connection, ReadOnlySpan<byte> message, bool isMalformed) =>
            Bytes += message[0] == (byte)MessageKind.Snapshot ? message.Length : 0;

        public void OnSnapshotRead(Client.Connections.ServerConnection connection, in Contracts.Snapshots.Snapshot snapshot) =>
            AvatarUpdates += connection.World.AvatarsMoved.Length;

        public void OnFollowed(in Contracts.Snapshots.Snapshot first, bool isRenumbered)
        {
        }

        public void OnSnapshotApplied(in Contracts.Snapshots.Snapshot snapshot)
        {
        }
    }
}
