using System.Net;

namespace PlanetarySurvival.Gossip.Membership;

/// <summary>
/// One member's part in the protocol: SWIM with the additions of Lifeguard (see <see cref="GossipRules"/> for the papers). Time and messages come
/// in by methods, what is to be sent waits in <see cref="Outbox"/>; chance is a seed.
/// </summary>
internal sealed partial class GossipNode
{
    private readonly GossipRules _rules;
    private readonly Dice _dice;
    private readonly KnownMember _self;
    private readonly Dictionary<Guid, KnownMember> _members = [];
    private readonly List<KnownMember> _round = [];
    private readonly List<Relay> _relays = [];
    private readonly List<KnownMember> _news = [];
    private int _roundIndex;
    private int _present = 1;
    private uint _lastNumber;
    private Probe? _probe;
    private Comparison? _comparison;

    // The clock of this process's own running: see GossipRules.CallInterval. All times here are by it.
    private TimeSpan _lastCall;
    private TimeSpan _now;
    private TimeSpan _probeDue;
    private TimeSpan _newsDue;
    private TimeSpan _compareDue;
    private TimeSpan _comparePause;
    private bool _isIdle;

    public GossipNode(GossipMember self, GossipRules rules, ulong seed, TimeSpan now)
    {
        _rules = rules;
        _comparePause = rules.Period;
        _dice = new Dice(seed);
        _lastCall = now;
        _self = new KnownMember(new GossipRecord(self, GossipState.Alive, 0, []), TimeSpan.Zero);
        _members.Add(self.Incarnation, _self);
    }

    /// <summary>Where to find somebody when nobody is known, or when the mesh fell apart.</summary>
    public IReadOnlyList<IPEndPoint> Seeds { get; set; } = [];

    /// <summary>What is to be sent now; whoever sends it clears it.</summary>
    public List<(IPEndPoint To, byte[] Message)> Outbox { get; } = [];

    /// <summary>Everybody that is known, this member included.</summary>
    public IReadOnlyCollection<KnownMember> Members => _members.Values;

    /// <summary>Grows whenever a state changes.</summary>
    public long Revision { get; private set; }

    /// <summary>0 is well; up to <see cref="GossipRules.HealthMax"/> the member thinks that it is itself who is slow (LHA-Probe).</summary>
    public int Health { get; private set; }

    /// <summary>Whether others say that this member has left although it has not: another process is told to be at its address.</summary>
    public bool IsDisplaced { get; private set; }

    /// <summary>From the last <see cref="Tick"/> to the next, unless a message arrives. Longer while no answer is awaited and there is no news.</summary>
    public TimeSpan NextTickAfter =>
        _isIdle ? TimeSpan.FromTicks(Math.Max(Math.Min(_probeDue.Ticks, _compareDue.Ticks) - _now.Ticks, _rules.CallInterval.Ticks)) : _rules.CallInterval;

    /// <summary>Does what is due. To be called after messages were received, and after <see cref="NextTickAfter"/> at the latest.</summary>
    public void Tick(TimeSpan now)
    {
        Advance(now);
        AskProxies();
        AdmitSilence();

        if (_now >= _probeDue)
        {
            JudgeProbe();
            BeginProbe();
        }

        if (_now >= _newsDue)
        {
            _newsDue = _now + _rules.NewsInterval;
            if (JudgeMembers())
                TellNews();
        }

        if (_now >= _compareDue)
            Compare();

        var limit = _rules.Retellings(_members.Count);
        _isIdle = _probe is null or { IsAnswered: true } && _relays.Count == 0 &&
            !_members.Values.Any(member => member.Told < limit || member.Record.State == GossipState.Suspect);
    }

    /// <summary>Takes in a message. False if it is none.</summary>
    public bool Receive(ReadOnlySpan<byte> bytes, TimeSpan now)
    {
        Advance(now);
        if (!GossipMessage.TryRead(bytes, out var message))
            return false;

        // For the process that had this address before, or an echo.
        if ((message.To != Guid.Empty && message.To != _self.Record.Id) || message.Sender.Id == _self.Record.Id)
            return true;

        var before = Revision;
        foreach (var record in message.Records)
            Hear(record);

        if (_members.TryGetValue(message.Sender.Id, out var sender) && _self.Record.State != GossipState.Left)
            Answer(message, sender, isNews: Revision != before);
        return true;
    }

    /// <summary>Says goodbye to some, who tell the others. After this the member only stays silent.</summary>
    public void Leave()
    {
        Change(_self, _self.Record with { State = GossipState.Left });
        foreach (var member in Pick(GossipLimits.FarewellsMax, member => !member.Record.IsOver))
            Send(member, GossipMessageKind.News);
    }

    private void Advance(TimeSpan now)
    {
        var passed = now - _lastCall;
        _lastCall = now;
        _now += _isIdle || passed < 2 * _rules.CallInterval ? passed : 2 * _rules.CallInterval;
        _isIdle = false;
    }

    private void Answer(GossipMessage message, KnownMember sender, bool isNews)
    {
        switch (message.Kind)
        {
            case GossipMessageKind.Probe:
                Send(sender, GossipMessageKind.Answer, message.Number, _self.Record.Id);
                break;
            case GossipMessageKind.Answer:
                TakeAnswer(message);
                break;
            case GossipMessageKind.ProbeForMe when _relays.Count < GossipLimits.RelaysMax && _members.TryGetValue(message.Subject, out var subject):
                _relays.Add(new Relay(sender, message.Number, subject, ++_lastNumber, _now + _rules.AnswerTime));
                Send(subject, GossipMessageKind.Probe, _lastNumber);
                break;
            case GossipMessageKind.NoAnswer when _probe is { } probe && probe.Number == message.Number:
                probe.ProxiesHeard++;
                break;
            case GossipMessageKind.Compare:
                SendPage(sender, message.Number, message.Subject);
                break;
            case GossipMessageKind.Page when _comparison is { } comparison && comparison.Number == message.Number:
                TakePage(message, sender, comparison, isNews);
                break;
        }
    }

    private void Hear(GossipRecord heard)
    {
        if (heard.Id == _self.Record.Id)
        {
            Object(heard);
            return;
        }

        if (!_members.TryGetValue(heard.Id, out var known))
        {
            // Who is gone and not known is forgotten already, and would otherwise be remembered for ever, by one after the other.
            if (heard.IsOver || !MakeRoom())
                return;

            known = new KnownMember(heard, _now);
            _members.Add(heard.Id, known);
            // At a random place of the round that is under way (SWIM 4.3).
            if (_round.Count < GossipLimits.MembersMax)
                _round.Insert(_roundIndex + _dice.Next(_round.Count - _roundIndex + 1), known);
            Revision++;
        }
        else if (heard.Beats(known.Record))
        {
            Change(known, heard);
        }
        else if (heard.State == GossipState.Suspect && known.Record.State == GossipState.Suspect && heard.Objections == known.Record.Objections)
        {
            known.Accuse(heard.Accusers);
        }

        // An address has one process, and here that is this one: whoever had it before is gone.
        if (known.Record.State != GossipState.Left && known.Record.Member.Address.Equals(_self.Record.Member.Address))
            Change(known, known.Record with { State = GossipState.Left });
    }

    /// <summary>Somebody speaks about this member: what is wrong is answered with a higher number (SWIM 4.2).</summary>
    private void Object(GossipRecord heard)
    {
        if (!heard.Beats(_self.Record))
            return;

        if (heard.State == GossipState.Left)
        {
            IsDisplaced = true;
            Revision++;
            return;
        }

        // Who has to object was slow (LHA-Probe).
        Change(_self, _self.Record with { Objections = heard.Objections + 1 });
        ChangeHealth(+1);
    }

    private void Change(KnownMember member, GossipRecord record)
    {
        member.Become(record, _now);
        Revision++;
    }

    private void ChangeHealth(int by) => Health = Math.Clamp(Health + by, 0, _rules.HealthMax);

    private bool MakeRoom()
    {
        if (_members.Count < GossipLimits.MembersMax)
            return true;

        var longestGone = _members.Values.Where(member => member.Record.IsOver).MinBy(member => member.Since);
        return longestGone is not null && _members.Remove(longestGone.Record.Id);
    }

    /// <summary>Suspects that did not object in time are dead; the long dead are forgotten. Whether there is news to tell.</summary>
    private bool JudgeMembers()
    {
        var isNews = false;
        var limit = _rules.Retellings(_members.Count);
        var present = 0;
        List<Guid>? forgotten = null;
        foreach (var (id, member) in _members)
        {
            if (!member.Record.IsOver)
                present++;

            var age = _now - member.Since;
            if (member.Record.State == GossipState.Suspect && age >= _rules.SuspicionTime(_present, member.Record.Accusers.Length))
                Change(member, member.Record with { State = GossipState.Dead, Accusers = [] });
            else if (member.Record.IsOver && age >= _rules.ForgetAfter && member != _self)
                (forgotten ??= []).Add(id);

            isNews |= member.Told < limit;
        }

        _present = present;
        foreach (var id in forgotten ?? [])
        {
            _members.Remove(id);
            Revision++;
        }

        return isNews;
    }
}
