using PlanetarySurvival.Client;
using PlanetarySurvival.Simulation.Directing;

namespace PlanetarySurvival.Simulator;

/// <summary>Lets the bots speak on all of the game's streams, mutes and blocks some of them, and checks who hears what.</summary>
internal sealed class Conversations
{
    /// <summary>A player's own state, by which its place is known here, can be seconds older than a frame.</summary>
    private const double StrayMetresMax = 20;

    private readonly WholeMesh _mesh;
    private readonly GameStream[] _streams;
    private readonly PlayerId _muted;
    private readonly HashSet<(PlayerId Listener, PlayerId Speaker)> _blocks = [];
    private readonly List<(PlayerId Speaker, int Stream, WorldPosition Place)> _spoken = [];
    private readonly Dictionary<(PlayerId Speaker, int Stream), long> _dueAt = [];
    private readonly Dictionary<(GameClient Listener, PlayerId Speaker, int Stream), (int Frame, long At)> _heard = [];

    public Conversations(WholeMesh mesh, MeshSimulator game)
    {
        _mesh = mesh;
        _streams = game.Game.Streams;
        _muted = AnyBot();
        for (var i = 0; i < game.Bots.Count; i++)
            _blocks.Add((AnyBot(), AnyBot()));

        PlayerId AnyBot() => MeshSimulator.IdOfBot(mesh.Time.Pick(game.Bots.Count));
    }

    public Directives Filters => new() { Muted = [_muted], Blocked = _blocks.ToLookup(block => block.Listener, block => block.Speaker) };

    public void Step(SimulatedPlayer player)
    {
        while (player.Client.TryTakeStreamFrame(out var frame))
        {
            if (!frame.IsGap)
                Check(player, frame);
        }

        // During the faults, each bot pauses for one second in three.
        var now = _mesh.Time.Now;
        if (player.Last.Tick == 0 || (_mesh.IsInStorm && ((ulong)now / Timeline.Second + player.Id.Value) % 3 == 0))
            return;

        foreach (var stream in _streams)
        {
            var dueAt = Math.Max(_dueAt.GetValueOrDefault((player.Id, stream.Number)), now - Script.TickLength);
            if (dueAt > now)
                continue;

            var bytes = new byte[stream.BytesPerSecond / stream.FramesPerSecond];
            BitConverter.TryWriteBytes(bytes, _spoken.Count);
            _spoken.Add((player.Id, stream.Number, player.Place));
            _dueAt[(player.Id, stream.Number)] = dueAt + Timeline.Second / stream.FramesPerSecond;
            player.Client.SendStreamFrame(stream.Number, bytes);
        }
    }

    /// <summary>After the faults, everybody hears as many of those nearby as the game allows.</summary>
    public IEnumerable<string> Troubles() =>
        from listener in _mesh.Players
        where listener.Bot is not null
        from stream in _streams
        let near = _mesh.Players.Where(speaker => speaker.Bot is not null && speaker != listener &&
            MayHear(listener.Id, speaker.Id, stream) && speaker.Place.DistanceMetres(listener.Place) < stream.Metres)
        let heard = near.Count(speaker =>
            _heard.TryGetValue((listener.Client, speaker.Id, stream.Number), out var last) &&
            _mesh.Time.Now - last.At < Timeline.Second / 2)
        where heard < Math.Min(near.Count(), stream.Nearest)
        select $"{listener.Name} hears {heard} of {near.Count()} speakers on stream {stream.Number}";

    private bool MayHear(PlayerId listener, PlayerId speaker, GameStream stream) =>
        stream.Kind == StreamKind.Tracking || (speaker != _muted && !_blocks.Contains((listener, speaker)));

    private void Check(SimulatedPlayer listener, in StreamFrame frame)
    {
        var index = BitConverter.ToInt32(frame.Bytes.Span);
        var (speaker, number, place) = _spoken[index];
        var stream = _mesh.Game!.Game.StreamOf(number)!;
        var key = (listener.Client, speaker, number);
        var fault = (speaker, number) != (frame.Speaker, frame.Stream) || speaker == listener.Id ? "under a wrong name"
            : !MayHear(listener.Id, speaker, stream) ? "in spite of a mute or block"
            : listener.Last.Tick > 0 && place.DistanceMetres(listener.Place) > stream.Metres + StrayMetresMax ? "from beyond the range"
            : _heard.TryGetValue(key, out var last) && last.Frame >= index ? "twice or out of order"
            : null;
        if (fault is not null)
            _mesh.Observer.Fail($"{listener.Name} hears player {speaker} on stream {number} {fault}");
        _heard[key] = (index, _mesh.Time.Now);
        _mesh.Count("frames heard");
    }
}
