using System.Diagnostics;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Play;

/// <summary>
/// Reports each change of server with the gap between snapshots. The SDK counts it as a transfer or a lost session only once it knows whether the previous
/// server lives, so a change is posted again under the same number when that is known.
/// </summary>
internal sealed class ServerChanges(GameClient client, Action<object> post)
{
    private readonly List<Change> _undecided = [];
    private (string Server, long Snapshots, long Transfers, long Lost) _seen = ("", 0, 0, 0);
    private long _heardAt;
    private int _count;
    private bool _isLost;

    public void Update()
    {
        var statistics = client.Statistics;
        if (statistics.Snapshots > _seen.Snapshots && client.Server != "")
        {
            if (_seen.Server != "" && (client.Server != _seen.Server || _isLost))
            {
                _undecided.Add(new Change(++_count, _seen.Server, client.Server, Stopwatch.GetElapsedTime(_heardAt).TotalMilliseconds));
                post(_undecided[^1]);
            }

            (_seen.Server, _seen.Snapshots, _heardAt) = (client.Server, statistics.Snapshots, Stopwatch.GetTimestamp());
        }

        // A living server is recognised at once, and a dead one after some seconds of silence.
        _isLost |= statistics.SessionsLost > _seen.Lost;
        if (statistics.Transfers > _seen.Transfers && _undecided.Count > 0)
        {
            Decide(_undecided[^1], "transfer");
            _seen.Transfers++;
        }

        if (_isLost && _undecided.Count > 0)
        {
            Decide(_undecided[0], _undecided[0].From == _undecided[0].To ? "reconnect" : "failover");
            (_seen.Lost, _isLost) = (statistics.SessionsLost, false);
        }
    }

    private void Decide(Change change, string kind)
    {
        _undecided.Remove(change);
        post(change with { Kind = kind });
    }

    private sealed record Change(int Number, string From, string To, double GapMilliseconds, string Kind = "change", string Type = "change");
}
