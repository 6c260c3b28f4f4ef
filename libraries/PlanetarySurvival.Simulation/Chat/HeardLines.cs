using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>
/// The chat lines that each player was sent recently, as evidence for its reports. They outlast a connection, and follow the player to its
/// next server. They are only in memory, so a crash loses them.
/// When a listener has too many, those of the most talkative speakers go first.
/// </summary>
internal sealed class HeardLines(TickContext context, PlayerRoster players) : IFrameReceiver
{
    public const int LinesMax = 2048;

    /// <summary>How many of the newest lines a report includes from all speakers.</summary>
    public const int ContextLines = 100;

    /// <summary>What thinning leaves at most. The rate limit lets one speaker say fewer in the time that lines are kept.</summary>
    private const int ThinnedLines = 1536;

    private const long KeptMilliseconds = 600_000;
    private const uint TicksPerSweep = 60 * ProtocolLimits.TickRate;

    /// <summary>The lines of a migrating crowd must not delay its region's log.</summary>
    private const int BytesPerTickMax = 32 * 1024;

    private readonly Dictionary<PlayerId, Listener> _listeners = [];
    private readonly Queue<PlayerId> _unsent = [];
    private readonly Dictionary<PlayerId, int> _linesBySpeaker = [];
    private int _bytesOwed;

    private long Now => context.TimeOfDay.ToUnixTimeMilliseconds();

    public void Register(FrameRouter frames) => frames.On<HeardLineList>(OnHeardLineList);

    /// <summary>The player's lines, each once, oldest first.</summary>
    public List<HeardLine> Of(PlayerId player) => _listeners.TryGetValue(player, out var listener) ? Recent(listener.Lines) : [];

    /// <summary>All of them that a reported player has said, and the newest of the others.</summary>
    public HeardLine[] ForReport(PlayerId reporter, PlayerId reported)
    {
        var lines = Of(reporter);
        return [.. lines.Where((line, i) => line.Speaker == reported || i >= lines.Count - ContextLines)];
    }

    public void Add(PlayerId player, in NumberedLine line)
    {
        // Listeners hear the same lines, and must not all be thinned in one tick.
        var lines = ListenerOf(player).Lines;
        if (lines.Count >= LinesMax - (int)(player.Value % 256))
            Thin(lines);
        lines.Add(new HeardLine(Now, line.Stream, line.Number, line.Line.Player, line.Line.Text));
    }

    /// <summary>The player has gone to another server.</summary>
    public void Follow(PlayerId player, string server)
    {
        ListenerOf(player).NextServer = server;
        _unsent.Enqueue(player);
    }

    private void OnHeardLineList(string from, in HeardLineList frame)
    {
        var (player, lines) = frame;
        var listener = ListenerOf(player);
        var known = Recent(listener.Lines);
        listener.Lines = Recent([.. known, .. lines]);

        // The player may have moved on already. Only news is passed on, so that two servers cannot send the lines back and forth.
        if (!listener.Lines.SequenceEqual(known))
            _unsent.Enqueue(player);
    }

    public void Step()
    {
        _bytesOwed = Math.Max(0, _bytesOwed - BytesPerTickMax);
        while (_bytesOwed < BytesPerTickMax && _unsent.TryDequeue(out var player))
            _bytesOwed += Send(player);
        if (context.Tick % TicksPerSweep != 0)
            return;

        foreach (var (player, listener) in _listeners)
        {
            if (Now - listener.ChangedAt > KeptMilliseconds)
                _listeners.Remove(player);
        }
    }

    private int Send(PlayerId player)
    {
        if (players.Contains(player) || _listeners.GetValueOrDefault(player) is not { Lines.Count: > 0, NextServer: { } server } ||
            !context.Peers.ContainsKey(server))
            return 0;

        return context.Output.Send(server, new HeardLineList(player, Of(player)), Deadline.None);
    }

    // Two servers may both have sent a line, at different times. Its id tells, unless it has none.
    private List<HeardLine> Recent(IEnumerable<HeardLine> all)
    {
        List<HeardLine> lines =
        [
            .. all.Where(line => IsRecent(line)).OrderBy(line => line.UnixMilliseconds)
                .DistinctBy(line => line.Number == 0 ? line : line with { UnixMilliseconds = 0 }),
        ];
        if (lines.Count > LinesMax)
            Thin(lines);
        return lines;
    }

    private bool IsRecent(in HeardLine line) => Math.Abs((double)Now - line.UnixMilliseconds) <= KeptMilliseconds;

    // Each speaker keeps its newest lines, up to the largest share with which all fit.
    private void Thin(List<HeardLine> lines)
    {
        Span<int> speakersWithMoreThan = stackalloc int[ThinnedLines];
        _linesBySpeaker.Clear();
        foreach (var line in lines)
        {
            if (IsRecent(line) && LinesOf(line.Speaker)++ is < ThinnedLines and var before)
                speakersWithMoreThan[before]++;
        }

        var share = 1;
        for (var total = speakersWithMoreThan[0]; share < ThinnedLines && (total += speakersWithMoreThan[share]) <= ThinnedLines;)
            share++;

        var kept = 0;
        for (var i = 0; i < lines.Count; i++)
        {
            if (IsRecent(lines[i]) && LinesOf(lines[i].Speaker)-- <= share)
                lines[kept++] = lines[i];
        }

        lines.RemoveRange(kept, lines.Count - kept);
        lines.RemoveRange(0, Math.Max(0, kept - ThinnedLines));
    }

    private ref int LinesOf(PlayerId speaker) => ref CollectionsMarshal.GetValueRefOrAddDefault(_linesBySpeaker, speaker, out _);

    private Listener ListenerOf(PlayerId player)
    {
        var listener = _listeners.GetOrAdd(player);
        listener.ChangedAt = Now;
        return listener;
    }

    private sealed class Listener
    {
        public List<HeardLine> Lines { get; set; } = [];

        /// <summary>Where the player went when it last left this server.</summary>
        public string? NextServer { get; set; }

        public long ChangedAt { get; set; }
    }
}
