using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Chat;

/// <summary>Sends a reliable message to the primary server.</summary>
internal delegate void SendToPrimary(ReadOnlySpan<byte> message);

/// <summary>
/// The client's side of numbered chat. On each new server it repeats its own recent lines and asks for a replay of the others', and it drops duplicates.
/// </summary>
internal sealed class ChatChannel(SendToPrimary send, Random random)
{
    /// <summary>Room for a server's longest replay and the lines that follow it.</summary>
    private const int HeardMax = 256;
    private const int SaidMax = 32;
    private const int StreamsBeforePruning = 256;

    // The servers' rate limit.
    private const int Burst = 5;
    private static readonly TimeSpan PerLine = TimeSpan.FromSeconds(0.5);

    // Lines from this long before the previous server's last snapshot may not have got through.
    private static readonly TimeSpan Overlap = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ReplayMax = TimeSpan.FromSeconds(30);

    private readonly uint _stream = (uint)random.Next();
    private readonly List<(NumberedSay Say, TimeSpan At)> _said = [];
    private readonly Dictionary<(PlayerId Player, uint Stream), (uint Number, TimeSpan At)> _newest = [];
    private readonly Queue<ChatLine> _heard = [];
    private uint _lastSaid;
    private bool _mustResume;
    private TimeSpan _saidUntil;
    private TimeSpan _snapshotAt;
    private TimeSpan? _replayNotBefore;

    /// <summary>Sends a line, or keeps it for the server that is taking over. False if it exceeds the rate limit.</summary>
    public bool Say(string text, TimeSpan now)
    {
        var saidUntil = Later(_saidUntil, now) + PerLine;
        if (saidUntil - now > Burst * PerLine)
            return false;

        _saidUntil = saidUntil;
        if (_said.Count == SaidMax)
            _said.RemoveAt(0);
        _said.Add((new NumberedSay(_stream, ++_lastSaid, PlayerText.Clean(text)), now));
        if (!_mustResume)
            Send(_said[^1].Say);
        return true;
    }

    /// <summary>A server has welcomed the client or taken over.</summary>
    public void Follow() => _mustResume = true;

    /// <summary>The player has logged in or was teleported, so what was said before belongs to another place.</summary>
    public void Restart()
    {
        _replayNotBefore = null;
        _said.Clear();
    }

    /// <summary>A snapshot came from the primary. Resuming waits for it, because only a snapshot shows a teleport.</summary>
    public void OnSnapshot(TimeSpan now)
    {
        var from = Later(_snapshotAt - Overlap, now - ReplayMax);
        _snapshotAt = now;
        _replayNotBefore ??= now;
        if (!_mustResume)
            return;

        _mustResume = false;
        Span<byte> message = stackalloc byte[ChatResume.Size];
        new ChatResume((ushort)(now - Later(from, _replayNotBefore.Value)).TotalMilliseconds).Write(message);
        send(message);
        foreach (var (say, at) in _said)
        {
            if (at >= from)
                Send(say);
        }
    }

    /// <summary>Takes a line from any server.</summary>
    public void Hear(in NumberedLine line, TimeSpan now)
    {
        var stream = (line.Line.Player, line.Stream);
        if (line.Number <= _newest.GetValueOrDefault(stream).Number)
            return;

        if (_newest.Count >= StreamsBeforePruning && !_newest.ContainsKey(stream))
            Prune(now);
        _newest[stream] = (line.Number, now);
        Keep(line.Line);
    }

    /// <summary>Takes a line without an id from the primary: a notice, or one that it sent before the resume arrived.</summary>
    public void Hear(in ChatLine line, TimeSpan now)
    {
        if (!line.Player.IsNone)
            _replayNotBefore = now;
        Keep(line);
    }

    public bool TryTakeHeard(out ChatLine line) => _heard.TryDequeue(out line);

    private static TimeSpan Later(TimeSpan a, TimeSpan b) => a > b ? a : b;

    private void Send(in NumberedSay say)
    {
        Span<byte> message = stackalloc byte[NumberedSay.SizeMax];
        send(message[..say.Write(message)]);
    }

    private void Keep(in ChatLine line)
    {
        if (_heard.Count < HeardMax)
            _heard.Enqueue(line);
    }

    private void Prune(TimeSpan now)
    {
        foreach (var (stream, newest) in _newest)
        {
            if (now - newest.At > 3 * ReplayMax)
                _newest.Remove(stream);
        }
    }
}
