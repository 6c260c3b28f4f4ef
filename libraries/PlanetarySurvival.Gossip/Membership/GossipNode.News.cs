using System.Net;

namespace PlanetarySurvival.Gossip.Membership;

/// <content>How news reaches everybody: with every message (SWIM 4.1), in rounds of its own, and by comparing whole lists.</content>
internal sealed partial class GossipNode
{
    private void TellNews()
    {
        foreach (var member in Pick(_rules.NewsFanOut, member => !member.Record.IsOver))
            Send(member, GossipMessageKind.News);
    }

    /// <summary>
    /// Asks somebody for the whole list, page by page. The dead are asked, too, and seeds where nobody is known to be: so two halves that lost each
    /// other find together again.
    /// </summary>
    private void Compare()
    {
        var unknown = Seeds.Where(seed => !_members.Values.Any(member => !member.Record.IsOver && member.Record.Member.Address.Equals(seed))).ToArray();
        var known = _members.Values.Where(member => member != _self && member.Record.State != GossipState.Left).ToArray();
        _compareDue = _now + _comparePause;
        if (unknown.Length + known.Length == 0)
            return;

        _comparison = new Comparison(++_lastNumber, Guid.Empty);
        var choice = _dice.Next(unknown.Length + known.Length);
        if (choice < unknown.Length)
            Send(unknown[choice], Guid.Empty, GossipMessageKind.Compare, _lastNumber, Guid.Empty, []);
        else
            Send(known[choice - unknown.Length], GossipMessageKind.Compare, _lastNumber);
    }

    private void SendPage(KnownMember to, uint number, Guid after)
    {
        var page = new List<KnownMember>();
        var until = GossipMessage.End;
        var room = GossipLimits.MessageBytesMax - GossipMessage.HeaderSize - _self.Record.Size;
        foreach (var member in _members.Values.Where(m => m != _self && m.Record.Id.CompareTo(after) > 0).OrderBy(m => m.Record.Id))
        {
            room -= member.Record.Size;
            if (room < 0)
            {
                until = page[^1].Record.Id;
                break;
            }

            page.Add(member);
        }

        Send(to.Record.Member.Address, to.Record.Id, GossipMessageKind.Page, number, until, page);
    }

    private void TakePage(GossipMessage page, KnownMember from, Comparison comparison, bool isNews)
    {
        // What is known here and not there is news again.
        foreach (var (id, member) in _members)
        {
            var theirs = page.Records.FirstOrDefault(record => record.Id == id);
            if (member != _self && id.CompareTo(comparison.After) > 0 && id.CompareTo(page.Subject) <= 0 &&
                (theirs is null ? !member.Record.IsOver : member.Record.Beats(theirs)))
            {
                member.Told = 0;
                isNews = true;
            }
        }

        // While lists differ they are compared often: at the start, and after a partition.
        _comparePause = isNews ? _rules.Period : TimeSpan.FromTicks(Math.Min(2 * _comparePause.Ticks, _rules.CompareInterval.Ticks));
        _comparison = null;
        if (page.Subject != GossipMessage.End && page.Subject.CompareTo(comparison.After) > 0)
        {
            _comparison = new Comparison(++_lastNumber, page.Subject);
            Send(from, GossipMessageKind.Compare, _lastNumber, page.Subject);
        }
    }

    private void Send(KnownMember to, GossipMessageKind kind, uint number = 0, Guid subject = default, KnownMember? about = null)
    {
        _news.Clear();
        if (about is not null)
            _news.Add(about);

        // Who is in doubt hears of it from everybody who speaks to it, so that it can object (Buddy System).
        var doubted = to.Record.State != GossipState.Alive ? to : null;
        if (doubted is not null)
            _news.Add(doubted);

        // What was told least goes first (SWIM 4.1).
        var fixedCount = _news.Count;
        var limit = _rules.Retellings(_members.Count);
        foreach (var member in _members.Values)
        {
            if (member.Told < limit && member != _self && member != about && member != doubted)
                _news.Add(member);
        }

        _news.Sort(fixedCount, _news.Count - fixedCount, LeastTold);
        Send(to.Record.Member.Address, to.Record.Id, kind, number, subject, _news);
    }

    /// <summary>Sends what this member says about itself, and as many of the others as there is room for.</summary>
    private void Send(IPEndPoint address, Guid to, GossipMessageKind kind, uint number, Guid subject, IEnumerable<KnownMember> others)
    {
        Span<byte> bytes = stackalloc byte[GossipLimits.MessageBytesMax];
        var length = GossipMessage.HeaderSize;
        foreach (var member in others.Prepend(_self))
        {
            if (!member.Record.TryWrite(bytes[length..]))
                break;

            length += member.Record.Size;
            member.Told++;
        }

        GossipMessage.WriteHeader(bytes, kind, to, number, subject);
        Outbox.Add((address, bytes[..length].ToArray()));
    }

    /// <summary>Some members that fit, each as likely as any other.</summary>
    private List<KnownMember> Pick(int count, Func<KnownMember, bool> fits)
    {
        var picked = new List<KnownMember>(count);
        var seen = 0;
        foreach (var member in _members.Values)
        {
            if (member == _self || !fits(member))
                continue;

            var place = _dice.Next(++seen);
            if (picked.Count < count)
                picked.Add(member);
            else if (place < count)
                picked[place] = member;
        }

        return picked;
    }

    private static readonly Comparer<KnownMember> LeastTold = Comparer<KnownMember>.Create((a, b) => a.Told.CompareTo(b.Told));

    /// <summary>A page that was asked for.</summary>
    private sealed record Comparison(uint Number, Guid After);
}
